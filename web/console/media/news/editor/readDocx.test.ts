import { zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { createDocx, numbered, paragraph } from '../../../../e2e/media/docx.ts'
import { maxDocxMegabytes, readDocx } from './readDocx.ts'

const read = (bytes: Uint8Array) => readDocx(new Blob([new Uint8Array(bytes)]))
const compoundFile = (stream: string) => Buffer.concat([Buffer.from('d0cf11e0a1b11ae1', 'hex'), Buffer.from(stream, 'utf16le')])

test('alignment and lists are kept, and numbered paragraphs with text between them keep their numbers', async () => {
  const sections = [
    paragraph('时间', numbered),
    paragraph('周三'),
    paragraph('地点', numbered),
    paragraph('村委会', '<w:jc w:val="right"/>'),
  ]
  expect(await read(createDocx(sections))).toEqual({ html: '<p>1. 时间</p><p>周三</p><p>2. 地点</p><p data-align="right">村委会</p>' })
  expect(await read(createDocx([paragraph('甲', numbered), paragraph('乙', numbered)]))).toEqual({
    html: '<ol><li>甲</li><li>乙</li></ol>',
  })
})

test.each([
  ['a .doc or .wps file', 'legacy', () => compoundFile('WordDocument')],
  ['a file with a password', 'encrypted', () => compoundFile('EncryptedPackage')],
  ['a truncated file', 'damaged', () => createDocx([paragraph('甲')]).subarray(0, 600)],
  ['an empty file', 'damaged', () => Buffer.alloc(0)],
  ['a spreadsheet', 'other', () => zipSync({ 'xl/workbook.xml': new Uint8Array(1) })],
  ['an RTF file', 'other', () => Buffer.from(String.raw`{\rtf1 a}`)],
  ['a large file', 'tooLarge', () => Buffer.alloc(maxDocxMegabytes * 1_000_000 + 1)],
  [
    'a small file that unpacks to a large one',
    'tooLarge',
    () => zipSync({ 'word/document.xml': new Uint8Array(41_000_000) }, { level: 1 }),
  ],
])('%s is reported as %s', async (_name, problem, create) => {
  expect(await read(create())).toEqual({ problem })
})
