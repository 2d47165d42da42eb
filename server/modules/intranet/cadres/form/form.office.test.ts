/**
 * Tests how LibreOffice prints the Excel and Word forms. Run with `npm run test:office`. Needs Debian's libreoffice-calc, libreoffice-writer, poppler-utils and
 * fonts-noto-cjk.
 */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { hasLibreOffice } from '../../../../test/services/libreOffice.ts'
import { findMisplacedFields, fullForm, createPortrait, typicalForm, watermark } from '../../../../test/fixtures/approvalForm.ts'
import { formAsExcel } from './excel.ts'
import { type Box, layOutForm } from './layout.ts'
import { formAsWord } from './word.ts'

const profile = mkdtempSync(join(tmpdir(), 'office-'))
afterAll(() => rmSync(profile, { recursive: true }))
/** Substitutes Noto Serif, which has the tallest lines, for the 宋体 font on office computers. */
const env = { ...process.env, FONTCONFIG_FILE: join(profile, 'fonts.conf') }
writeFileSync(
  env.FONTCONFIG_FILE,
  '<fontconfig><include>/etc/fonts/fonts.conf</include><alias binding="same"><family>宋体</family><prefer><family>Noto Serif CJK SC</family></prefer></alias></fontconfig>',
)
/** The output is kept here for inspection. */
const folder = 'test-results/office'

const stripSpaces = (text: string) => text.replaceAll(/\s/g, '')

/** Converts a document to PDF, and returns each page's size and its words with their positions. */
function print(name: string, content: Buffer, extension = 'xlsx') {
  mkdirSync(folder, { recursive: true })
  const file = join(folder, name)
  rmSync(`${file}.pdf`, { force: true })
  writeFileSync(`${file}.${extension}`, content)
  execFileSync(
    'soffice',
    [`-env:UserInstallation=file://${profile}`, '--headless', '--convert-to', 'pdf', '--outdir', folder, `${file}.${extension}`],
    { env },
  )
  const html = execFileSync('pdftotext', ['-bbox', `${file}.pdf`, '-'], { encoding: 'utf8' })
  return [...html.matchAll(/<page width="(.+?)" height="(.+?)">(.*?)<\/page>/gs)].map(([, width, height, words = '']) => ({
    size: [Math.round(Number(width)), Math.round(Number(height))],
    words: [...words.matchAll(/xMin="(.+?)" yMin="(.+?)" xMax="(.+?)" yMax="(.+?)">(.*?)</g)].map(
      ([, left, top, right, bottom, text = '']) => ({
        text,
        x: [Number(left), Number(right)] as const,
        y: [Number(top), Number(bottom)] as const,
      }),
    ),
  }))
}

type Word = ReturnType<typeof print>[number]['words'][number]
const middle = ([from, to]: readonly [number, number]) => (from + to) / 2

/**
 * Maps printed coordinates to layout coordinates. LibreOffice scales and centres the sheet, so two centred labels serve as reference
 * points.
 */
function scaleOf(axis: 'x' | 'y', labels: readonly string[], boxes: Box[], words: Word[]) {
  const [a, b] = labels.map((label) => {
    const box = boxes.find(({ text }) => text.includes(label))
    const parts = words.filter(({ text }) => box?.text.split('\n').includes(text))
    if (box === undefined || parts.length !== box.text.split('\n').length) throw new Error(`${label} is not printed once`)
    const printed = parts.reduce((sum, word) => sum + middle(word[axis]), 0) / parts.length
    return { printed, laid: axis === 'x' ? box.x + box.width / 2 : box.y + box.height / 2 }
  })
  if (a === undefined || b === undefined) throw new Error('two labels are needed')
  return (printed: number) => a.laid + ((printed - a.printed) * (b.laid - a.laid)) / (b.printed - a.printed)
}

const referenceLabels = [
  { x: ['民族', '健康状况'], y: ['性别', '拟免职务'] },
  { x: ['奖惩', '政治面貌'], y: ['奖惩', '呈报'] },
] as const

test.skipIf(!hasLibreOffice).each([
  ['usual', typicalForm],
  ['full', fullForm],
])('the %s form prints on two A4 pages, with every field in order and each text inside its cell', async (name, content) => {
  const form = { ...content, photo: await createPortrait() }
  const pages = print(name, await formAsExcel(form, watermark))
  expect(pages.map(({ size }) => size)).toEqual([
    [595, 842],
    [595, 842],
  ])
  let read = ''
  for (const [n, { boxes }] of layOutForm(form, watermark).entries()) {
    const words = pages[n]?.words ?? []
    const [toX, toY] = [scaleOf('x', referenceLabels[n]?.x ?? [], boxes, words), scaleOf('y', referenceLabels[n]?.y ?? [], boxes, words)]
    // Glyphs are one font size tall. The rest of the line height is blank.
    const isWithin = ({ x, y }: Word, box: Box) =>
      toX(x[0]) >= box.x - 1 &&
      toX(x[1]) <= box.x + box.width + 1 &&
      toY(middle(y)) - box.size / 2 >= box.y - 1 &&
      toY(middle(y)) + box.size / 2 <= box.y + box.height + 1
    for (const box of boxes.toSorted((a, b) => a.y - b.y || a.x - b.x)) {
      const inside = words
        .filter((word) => isWithin(word, box))
        .toSorted((a, b) => (Math.abs(middle(a.y) - middle(b.y)) > 3 ? middle(a.y) - middle(b.y) : a.x[0] - b.x[0]))
        .map(({ text }) => text)
        .join('')
      expect.soft(stripSpaces(inside)).toBe(stripSpaces(box.text))
      read += stripSpaces(inside)
    }
  }
  expect(findMisplacedFields(read)).toEqual([])
})

test.skipIf(!hasLibreOffice).each([
  ['typical', typicalForm],
  ['full', fullForm],
])('the %s Word form prints on two A4 pages with its whole career', async (name, form) => {
  const pages = print(`${name}-word`, await formAsWord({ ...form, photo: await createPortrait() }, watermark), 'docx')
  expect(pages.map(({ size }) => size)).toEqual([
    [595, 842],
    [595, 842],
  ])
  const front = pages[0]?.words.map(({ text }) => text).join('')
  expect(front).toContain(stripSpaces(form.career.at(-1)?.text ?? '').slice(-6))
})
