// @vitest-environment happy-dom
import { Editor } from '@tiptap/core'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { documentText, RichDocument } from '#contract/media/document'
import { spellPowers } from '#contract/media/scriptText'
import { chart, createDocx, numbered, paragraph, paragraphOf, ruby, run, superscript } from '../../../../e2e/media/docx.ts'
import { DocumentView } from '../../../../shared/media/document/DocumentView.tsx'
import '../translations.ts'
import { createExtensions } from './extensions.tsx'
import { insertDocx, insertHtml } from './insertContent.ts'
import { readRtfPictures } from './pictures.ts'
import { toDocument } from './toDocument.ts'

const loadFile = async () => new Blob()

/** Pastes HTML or imports a Word file, and returns what a reader gets. */
async function insert(source: string | Buffer, offerTitle = (_title: string) => false) {
  const editor = new Editor({ extensions: createExtensions(loadFile) })
  const target = { editor, organisationId: '', addFile: () => {}, offerTitle }
  const messages = await (typeof source === 'string'
    ? insertHtml(target, source)
    : insertDocx(target, new File([new Uint8Array(source)], 'a.docx')))
  const document = RichDocument.parse(toDocument(editor.getJSON()))
  editor.destroy()
  return {
    messages,
    text: documentText(document),
    get html() {
      return renderToStaticMarkup(createElement(DocumentView, { document, loadFile }))
    },
  }
}

const imported = createDocx([
  paragraphOf(
    run('300', '<w:strike/>') + run('500元，3×10') + run('4', superscript) + run('内部', '<w:vanish/>') + ruby('勐', 'měng'),
    `${run('表')}<w:fldSimple w:instr="SEQ 表">${run('1')}</w:fldSimple>`,
  ),
])
const pasted = `<style><!-- /* Styles */ span.a {display:none; mso-hide:all} --></style><p><span style="text-decoration:line-through">300</span>500元，3×10<sup>4</sup><span
  class=a>内部</span><ruby>勐<rp>(</rp><rt>měng</rt><rp>)</rp></ruby>表<!--[if supportFields]><span
  style='mso-element:field-begin'></span>SEQ 表<![endif]-->1<!--[if supportFields]><span style='mso-element:field-end'></span><![endif]--></p>`

test.each([
  ['imported', imported],
  ['pasted', pasted],
])('%s text reaches the reader as Word shows it', async (_name, source) => {
  const { html, text, messages } = await insert(source)
  expect(html).toContain('<p><s>300</s>500元，3×10<sup>4</sup><ruby>勐<rt>měng</rt></ruby>表1</p>')
  expect(text).toBe('500元，3×10⁴勐表1')
  expect(spellPowers(text)).toContain('3×10的4次方')
  expect(messages).toEqual(['隐藏文字：内部'])
})

test('an imported list keeps its numbers after a paragraph, which keeps its alignment', async () => {
  const body = Array.from('甲乙注丙丁', (text) => paragraph(text, text === '注' ? '<w:jc w:val="right"/>' : numbered))
  const { html, text } = await insert(createDocx(body))
  expect(text).toBe('1. 甲\n2. 乙\n注\n3. 丙\n4. 丁')
  expect(html).toContain('</ol><p data-align="right">注</p><ol start="3">')
})

test('an automatic 第五条 stays as text', async () => {
  const numbering = `<w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:start w:val="5"/><w:numFmt w:val="chineseCounting"/>
    <w:lvlText w:val="第%1条"/></w:lvl></w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>`
  expect((await insert(createDocx([paragraph('值班', numbered)], undefined, { numbering }))).text).toBe('第五条 值班')
})

test('a chart leaves a notice at its place', async () => {
  const { html, messages } = await insert(createDocx([paragraphOf(run('前'), chart, run('后'))]))
  expect(html).toContain('前<mark>【未导入：图表】</mark>后')
  expect(messages).toEqual([expect.stringContaining('1 处')])
})

const centred = (text: string) => paragraph(text, '<w:jc w:val="center"/>')
const inCell = (content: string) => `<w:tbl><w:tr><w:tc>${content}</w:tc></w:tr></w:tbl>`
const letterhead = inCell(paragraph('中共甲县委组织部'.repeat(5)) + ['文件', '甲组〔2026〕9号', '────'].map(centred).join(''))

test.each([
  ['below a letterhead in a table', [letterhead, centred('关于做好防汛'), centred('工作的通知')], ['关于做好防汛工作的通知']],
  ['inside a table', [inCell(centred('关于值班的通知'))], ['关于值班的通知']],
  ['in no column heading', [inCell(centred('计划'))], []],
])('the title is found %s', async (_name, blocks, expected) => {
  const titles: string[] = []
  await insert(createDocx([...blocks, paragraph('各乡镇：')]), (title) => titles.push(title) > 0)
  expect(titles).toEqual(expected)
})

test('text in the colour of its cell or paragraph stays blacked out', async () => {
  const shading = '<w:shd w:val="clear" w:fill="000000"/>'
  const runs = run('举报人') + run('张三', '<w:color w:val="000000"/>')
  const { text } = await insert(
    createDocx([inCell(`<w:tcPr>${shading}</w:tcPr>${paragraphOf(runs)}`), paragraphOf(`<w:pPr>${shading}</w:pPr>`, runs)]),
  )
  expect(text).toBe('举报人██\n举报人██')
})

const item = (marker: string) => `<p style="mso-list:l0 level1"><span style="mso-list:Ignore">${marker}</span>项</p>`

test.each([
  ['a list that starts again', ['3.', '4.', '1.'].map(item).join(''), '3. 项\n4. 项\n1. 项'],
  ['a blacked-out name', '<p>举报人<span style="background:black;mso-highlight:black">张三</span></p>', '举报人██'],
  ['black text on black shading', '<p style="background:black">举报人<span style="color:#000">张三</span></p>', '举报人██'],
  ['a single item', item('3.'), '3. 项'],
  ['a list with letters', '<ol type=A start=2><li>甲</li><li>乙</li></ol>', 'B. 甲\nC. 乙'],
  ['a symbol font', `<p><span style='font-family:"Wingdings 2"'>R</span>同意</p>`, '☑同意'],
  ['a struck-out heading', '<h2><span style="text-decoration:line-through">旧</span>新</h2>', '新'],
  ['a comment', '<p>甲<a class=msocomanchor>[A1]</a></p><div style="mso-element:comment-list"><p>再核</p></div>', '甲'],
  [
    'pinyin as a field',
    String.raw`<p><!--[if supportFields]><i style='mso-element:field-begin'></i>EQ \o\ad(\s\up 9(měng),勐)<i style='mso-element:field-end'></i><![endif]-->腊</p>`,
    '勐腊',
  ],
])('pasting %s gives the text that Word shows', async (_name, html, text) => {
  expect((await insert(html)).text).toBe(text)
})

test('a pasted picture has the crop and rotation that Word shows', () => {
  const rtf = String.raw`{\pict{\*\picprop{\sp{\sn rotation}{\sv 5898240}}}\piccropl500\piccropr0\picwgoal2000\pichgoal900\pngblip 89504e4700}`
  expect(readRtfPictures(rtf)).toMatchObject([{ transform: { crop: { left: 0.25, right: 0 }, rotation: 90 } }])
})
