import { expect, test } from 'vitest'
import { RichDocument } from '#contract/media/document'
import { toDocument } from './toDocument.ts'

test("the editor's own attributes, unsafe links, invisible text and values out of range do not keep a draft from being saved", () => {
  const text = { type: 'text', text: '甲', marks: [{ type: 'link', attrs: { href: 'javascript:1', target: '_blank' } }, { type: 'bold' }] }
  const paragraph = { type: 'paragraph', attrs: { textAlign: 'left' }, content: [text, { type: 'text', text: '\u200b' }] }
  const cell = { type: 'tableCell', attrs: { colspan: 999, rowspan: 1, colwidth: [80] }, content: [paragraph] }
  const table = { type: 'table', content: [{ type: 'tableRow', content: [cell] }] }
  const stored = RichDocument.parse(toDocument({ type: 'doc', content: [table, { type: 'paragraph', attrs: { textAlign: null } }] }))
  const content = [{ type: 'paragraph', content: [{ type: 'text', text: '甲', marks: [{ type: 'bold' }] }] }]
  expect(stored.content).toEqual([
    { type: 'table', content: [{ type: 'tableRow', content: [{ type: 'tableCell', attrs: { colspan: 100 }, content }] }] },
  ])
})
