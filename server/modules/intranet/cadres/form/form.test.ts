import { describe, expect, test } from 'vitest'
import { findMisplacedFields, fullForm, createPortrait, typicalForm, watermark } from '../../../../test/fixtures/approvalForm.ts'
import { readPdf } from '../../../../test/readers/pdf.ts'
import { getSheet, loadWorkbook } from '../../../../test/readers/workbook.ts'
import { formAsExcel } from './excel.ts'
import { layOutForm } from './layout.ts'
import { formAsLrmx, readLrmx } from './lrmx.ts'
import { formAsPdf } from './pdf.ts'
import { extractFacts } from './toFacts.ts'

const stripSpaces = (text: string) => text.replaceAll(/\s/g, '')

describe('the printable form', () => {
  test('the Excel file has every field in order, uses A4, and never turns text into a formula', async () => {
    const sheet = getSheet(await loadWorkbook(await formAsExcel({ ...typicalForm, reason: '=1+1' }, watermark)))
    const texts = sheet.rows.flat()
    expect(findMisplacedFields(stripSpaces(texts.join('')))).toEqual([])
    expect(texts).toEqual(expect.arrayContaining(['1975.03\n（51岁）', '2021.06--', '=1+1', '48', watermark]))
    // No age is shown for a deceased relative.
    expect(texts).not.toContain('78')
    expect(sheet.pageSetup).toMatchObject({ paperSize: 'a4', fitToWidth: 1 })
  })

  test('the PDF of the fullest form has two pages, every field in order and every career line', async () => {
    const { text, pages } = readPdf(await formAsPdf({ ...fullForm, photo: await createPortrait() }, watermark))
    expect(pages).toBe(2)
    expect(findMisplacedFields(text)).toEqual([])
    for (const expected of [...fullForm.career.map((line) => line.text), fullForm.rewards, watermark])
      expect(text).toContain(stripSpaces(expected))
  })

  test.each([
    ['简历', { career: [...fullForm.career, ...fullForm.career] }],
    ['任免理由', { reason: fullForm.reason.repeat(4) }],
    ['家庭主要成员及重要社会关系', { kin: [...fullForm.kin, ...fullForm.kin] }],
  ])('content that does not fit is rejected with the field name: %s', (field, more) => {
    expect(() => layOutForm({ ...fullForm, ...more }, watermark)).toThrow(
      expect.objectContaining({ code: 'FORM_TOO_FULL', sentence: expect.objectContaining({ zh: expect.stringContaining(field) }) }),
    )
  })
})

describe('.lrmx', () => {
  const read = (xml: string | Buffer) => readLrmx(Buffer.from(xml), '2026-01-05')

  test.each([typicalForm, { ...fullForm, approval: '', administration: '', reason: '<b>甲 & "乙"</b> &amp; 007' }])(
    'round-trips unchanged: $name',
    async (form) => {
      expect(await read(formAsLrmx(form, `${watermark} --> <x>`))).toEqual(form)
    },
  )

  test('drops characters that Excel cannot store, and impossible years', async () => {
    expect((await read('<Person><XingMing>王芳\uFFFF</XingMing></Person>')).name).toBe('王芳')
    const { facts } = extractFacts({ ...typicalForm, assessments: '0000年度考核优秀', rewards: '0000年1月经县委批准获嘉奖' }, '2026-01-05')
    expect(facts.filter(({ kind }) => kind === 'ASSESSMENT' || kind === 'REWARD')).toEqual([])
  })

  test('keeps the photo', async () => {
    const { photo } = await read(formAsLrmx({ ...typicalForm, photo: await createPortrait() }, watermark))
    expect(photo?.toString('hex', 0, 3)).toBe('ffd8ff')
  })

  test('accepts variants from other editors: full dates, other dashes, empty rows, UTF-16 and GBK', async () => {
    const xml = `<Person><XingMing>王芳</XingMing><ChuShengNianYue>19800412</ChuShengNianYue><RuDangShiJian>民盟</RuDangShiJian>
      <JianLi>2002.7—2010.03  县医院医师&#xD;\n2010.03--至今 县卫生健康局副局长</JianLi>
      <JiaTingChengYuan><Item><ChengWei>\n</ChengWei></Item></JiaTingChengYuan></Person>`
    expect(await read(Buffer.from(`\uFEFF${xml}`, 'utf16le'))).toMatchObject({
      bornIn: '1980-04',
      joinedPartyIn: '民盟',
      career: [
        { from: '2002-07', until: '2010-03', text: '县医院医师' },
        { from: '2010-03', until: '', text: '县卫生健康局副局长' },
      ],
      kin: [],
      filledOn: '2026-01-05',
    })
    expect((await read(Buffer.from('<Person><XingMing>\xCD\xF5\xB7\xBC</XingMing></Person>', 'latin1'))).name).toBe('王芳')
  })

  test.each([
    ['an external entity', '<!DOCTYPE p [<!ENTITY x SYSTEM "file:///etc/passwd">]><Person><XingMing>&x;</XingMing></Person>', 'DOCTYPE'],
    ['entity expansion', '<!DOCTYPE p [<!ENTITY a "aa"><!ENTITY b "&a;&a;">]><Person><XingMing>&b;</XingMing></Person>', 'DOCTYPE'],
    ['excessive nesting', `${'<a>'.repeat(50_000)}${'</a>'.repeat(50_000)}`, '文件不完整'],
    ['a truncated file', '<Person><XingMing>王芳</XingMing>', '文件不完整'],
    ['unrelated XML', '<html><p>你好</p></html>', '缺少姓名'],
    ['an oversized career', `<Person><XingMing>甲</XingMing><JianLi>${'2001.01--科员\n'.repeat(5000)}</JianLi></Person>`, '过长'],
    ['two names', '<Person><XingMing>甲</XingMing><XingMing>乙</XingMing></Person>', 'XingMing'],
    ['an SVG photo', `<Person><XingMing>甲</XingMing><ZhaoPian>${btoa('<svg/>')}</ZhaoPian></Person>`, '照片'],
  ])('rejects %s', async (_, xml, expected) => {
    await expect(read(xml)).rejects.toMatchObject({ status: 400, sentence: { zh: expect.stringContaining(expected) } })
  })
})
