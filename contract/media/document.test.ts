import { expect, test } from 'vitest'
import { documentAssetIds, documentFiles, documentLimits, documentText, type RichBlock, RichDocument, textToDocument } from './document.ts'

const id = '0190a000-0000-7000-8000-000000000001'
const paragraph = (text: string): RichBlock => ({ type: 'paragraph', content: [{ type: 'text', text }] })
const messagesOf = (...content: unknown[]) => RichDocument.safeParse({ type: 'doc', content }).error?.issues.map(({ message }) => message)
const linkTo = (href: string) => ({ type: 'paragraph', content: [{ type: 'text', text: 'a', marks: [{ type: 'link', attrs: { href } }] }] })

test.each([
  ['a script link', linkTo('javascript:alert(1)')],
  ['a data link', linkTo('data:text/html,https://a.cn')],
  ['raw HTML', { type: 'html', text: '<script></script>' }],
  ['a picture with an address', { type: 'image', attrs: { fileId: id, name: 'a.png', src: 'https://a.cn/a.png' } }],
  ['a style', { type: 'paragraph', attrs: { style: 'color: red' } }],
  ['a cell outside a table', { type: 'tableCell', content: [paragraph('a')] }],
])('a document with %s is refused', (_name, block) => {
  expect(messagesOf(linkTo('https://a.cn/b?c=1'))).toBeUndefined()
  expect(messagesOf(block)).toBeDefined()
})

test('a document beyond a limit is refused with the remedy', () => {
  const quoted = (levels: number): RichBlock => (levels === 0 ? paragraph('a') : { type: 'blockquote', content: [quoted(levels - 1)] })
  expect(messagesOf(quoted(documentLimits.depth - 2))).toBeUndefined()
  expect(messagesOf(quoted(documentLimits.depth - 1))).toEqual([expect.stringContaining('remove a level')])
  expect(messagesOf(paragraph('长'.repeat(documentLimits.characters + 1)))).toEqual([expect.stringContaining('split the article')])
  expect(messagesOf(...Array.from({ length: documentLimits.nodes }, () => paragraph('a')))).toEqual([expect.stringContaining('Too many')])
})

test('text, files and assets are found inside tables, each file once', () => {
  const image: RichBlock = { type: 'image', attrs: { fileId: id, name: 'a.png', caption: '路线' } }
  const cells = [[paragraph('一组')], [image, { type: 'media', attrs: { assetId: id, title: '广播' } }]] satisfies RichBlock[][]
  const row = { type: 'tableRow' as const, content: cells.map((content) => ({ type: 'tableCell' as const, content })) }
  const document: RichDocument = { type: 'doc', content: [{ type: 'table', content: [row] }, image] }
  expect(documentText(document)).toBe('一组\t路线\n路线')
  expect(documentFiles(document)).toEqual([{ fileId: id, name: 'a.png', kind: 'image' }])
  expect(documentAssetIds(document)).toEqual([id])
})

test('plain text becomes a valid document with its addresses as links', () => {
  const document = RichDocument.parse(textToDocument('见 https://a.cn/b。\r\n\r\n<b>完</b>'))
  expect(document.content).toMatchObject([
    { content: [{}, { marks: [{ attrs: { href: 'https://a.cn/b' } }] }, {}] },
    paragraph('<b>完</b>'),
  ])
  expect(RichDocument.safeParse(textToDocument('')).success).toBe(true)
})
