import { expect, test } from 'vitest'
import { light } from '../../tokens.ts'
import { tileMapElements } from './tileMapOptions.ts'

test.each([
  ['zh', 46_853.5, '46,853.50', '4.7万'],
  ['zh', 8170, '8,170.00', '8170'],
  ['zh', 2_300_000, '≈2,300,000', '≈230万'],
  ['en', 46_853.5, '46,853.50', '46.9K'],
  ['zh', 46_853, '46,853', '46,853'],
  ['en', null, 'No data', 'No data'],
] as const)('in %s, a tile shows %s (%s) as %s, and in full in its tooltip', (language, value, text, shown) => {
  const data = { kind: 'MAP' as const, categories: [{ name: '昆明' }], omitted: 0, summed: [] }
  const series = [{ name: '党费', format: 'money' as const, values: [value], texts: [text] }]
  const style = { colours: light, language, fontSize: 14, fontFamily: 'serif' }
  const [tile] = tileMapElements({ ...data, series }, { top: 0, width: 300, height: 300 }, style)
  const [shape, , figure] = (tile as { children: { style: { text: string }; tooltip: { formatter: () => string } }[] }).children
  expect([figure?.style.text, shape?.tooltip.formatter()]).toEqual([shown, `昆明  ${text}`])
})
