import { buffer } from 'node:stream/consumers'
import { expect, test } from 'vitest'
import { loadPdfkit } from '#platform'
import { readPdf } from '../../../test/readers/pdf.ts'
import { fonts, openFont } from './fonts.ts'

test('documents share the decoded tables of a font', async () => {
  const { regular } = await fonts()
  const readGlyphOffsets = () => (openFont(regular) as unknown as { loca: { offsets: number[] } }).loca.offsets
  expect(new Set([readGlyphOffsets(), readGlyphOffsets()]).size).toBe(1)
})

test('two characters with one glyph each keep their code in their own document', async () => {
  for (const character of ['\u2F08', '人']) {
    const pdf = new (loadPdfkit())()
    pdf
      .font(openFont((await fonts()).regular))
      .text(character)
      .end()
    expect(readPdf(await buffer(pdf)).text.trim()).toBe(character)
  }
})

test('powers and subscripts that the font lacks are printed with ordinary digits', async () => {
  expect((await fonts()).spelt('10⁴ 10¹⁵ CO₂')).toBe('10⁴ 10^(15) CO2')
})
