/** Number formats, fonts, comments and pictures of one workbook, as .xlsx and as the .xls that LibreOffice saves. */
import { execFileSync } from 'node:child_process'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import sharp from 'sharp'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { buildWorkbook, type Rows } from '../../../../test/fixtures/workbook.ts'
import { hasLibreOffice } from '../../../../test/services/libreOffice.ts'
import { readWorkbook } from './read.ts'
import { applyMapping, proposeMapping } from './tables.ts'

const numbers = [
  [0.005, '0.0%', '0.5%'],
  [2 / 3, '# ?/?', '2/3'],
  [46_204, 'm"月"d"日"', '7月1日'],
  [46_224, '[DBNum1][$-804]yyyy"年"m"月"d"日"', '二〇二六年七月二十一日'],
  [1.5, '[h]:mm', '36:00'],
  [5, '0.00"元"', '5.00元'],
  [46_204.5, 'yyyy"年"m"月"', '2026年7月'],
] as const
/** Together longer than an .xls record, with one and with two bytes for a character. */
const longTexts = ['a'.repeat(9000), '党'.repeat(9000), '末']

let folder: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'yigongli-formats-'))
  const table = (values: Rows[number]): Rows => [['名称', '内容'], ...values.map((value) => ['甲', value])]
  const fonts = table([
    {
      richText: [
        { text: '300', font: { strikethrough: true } },
        { text: '500元', font: { size: 11 } },
      ],
    },
    { richText: [{ text: '3×10' }, { text: '4', font: { vertAlign: 'superscript' } }] },
    { value: '已取消', style: { font: { strikethrough: true } } },
    { value: '待定', comment: { text: '以文件为准' } },
    '如图',
  ])
  const png = await sharp({ create: { width: 4, height: 4, channels: 3, background: 'red' } })
    .png()
    .toBuffer()
  const book = await buildWorkbook({
    数字: table(numbers.map(([value, numFmt]) => ({ value, style: { numFmt } }))),
    长文: table(longTexts),
    字体: {
      rows: fonts,
      images: [{ data: png, type: 'png', anchor: { from: { row: 5, col: 1, rowOff: 10, colOff: 30 } }, width: 4, height: 4 }],
    },
  })
  await writeFile(join(folder, 'a.xlsx'), book)
  if (hasLibreOffice)
    execFileSync('soffice', [`-env:UserInstallation=${pathToFileURL(folder).href}`, '--headless', '--convert-to', 'xls', 'a.xlsx'], {
      cwd: folder,
      stdio: 'ignore',
    })
}, 180_000)
afterAll(() => rm(folder, { recursive: true, force: true }))

describe.each(hasLibreOffice ? ['a.xlsx', 'a.xls'] : ['a.xlsx'])('%s', (file) => {
  async function read(name: string, asShown = true) {
    const fields = [
      { key: 'name', heading: { zh: '名称', en: 'Name' } },
      { key: 'text', heading: { zh: '内容', en: 'Text' }, asShown },
    ]
    const workbook = await readWorkbook(await readFile(join(folder, file)), file, { withShown: true })
    const mapped = applyMapping(workbook, fields, proposeMapping(workbook, fields))
    const rows = mapped.rows.filter(({ sheet }) => sheet === name)
    return { workbook, rows, texts: rows.map(({ cells }) => cells.text), notices: mapped.notices.map(({ message }) => message.zh) }
  }

  test('a free-text field gets the displayed text, and other fields get the value', async () => {
    expect((await read('数字')).texts).toEqual(numbers.map((number) => number[2]))
    const { texts, workbook } = await read('数字', false)
    expect(texts.slice(0, 3)).toEqual(['0.005', '0.666666666666667', '2026-07-01'])
    expect(workbook.sheets[0]?.rows.at(-1)?.times).toEqual({ 1: '12:00:00' })
  })

  test('long texts are read whole', async () => {
    expect((await read('长文')).texts).toEqual(longTexts)
  })

  test('struck-out text, comments and pictures give a warning at their row', async () => {
    const { rows, texts, notices } = await read('字体')
    expect(texts).toEqual(['500元', '3×10⁴', '已取消', '待定', '如图'])
    const warnings = rows.map(({ problems = [] }) => problems.map(({ message }) => /words|void|comment|picture/.exec(message.en)?.[0]))
    expect(warnings).toEqual([['words'], [], ['void'], ['comment'], ['picture']])
    expect(notices).toEqual(['工作表“字体”中的批注未导入：B5。', '工作表“字体”中的图片或文本框未导入：B6。'])
  })
})
