import { expect, test } from 'vitest'
import { type RichDocument, textToDocument } from '#contract/media/document'
import { compareDocuments } from './compareDocuments.ts'

const linkTo = (href: string): RichDocument => ({
  type: 'doc',
  content: [{ type: 'paragraph', content: [{ type: 'text', text: '报名', marks: [{ type: 'link', attrs: { href } }] }] }],
})

test('a changed paragraph is compared by character, and the others are counted', () => {
  expect(compareDocuments(textToDocument('甲\n乙\n每公斤两元\n丙'), textToDocument('甲\n乙\n每公斤三元\n丙'))).toMatchObject([
    { unchangedBlocks: 2 },
    { parts: [{ value: '每公斤' }, { value: '两', removed: true }, { value: '三', added: true }, { value: '元' }] },
    { unchangedBlocks: 1 },
  ])
})

test('a changed link address is shown although the text is the same', () => {
  expect(compareDocuments(linkTo('https://a.cn'), linkTo('https://b.cn'))).toMatchObject([
    { parts: [{}, { value: 'a', removed: true }, { value: 'b', added: true }, {}] },
  ])
})
