/** Checks the WCAG 2.2 contrast of the colour tokens in both themes. */
import { expect, test } from 'vitest'
import { brandColours, contrast } from './brandColours.ts'
import { dark, darkHighContrast, light, lightHighContrast, screenColours, tokensCss, cssVariableName } from './tokens.ts'

test('contrast is computed as WCAG does', () => {
  expect(contrast('#000000', '#ffffff')).toBeCloseTo(21, 5)
  expect(contrast('#777777', '#ffffff')).toBeCloseTo(4.48, 2)
})

test.each([
  ['light', light],
  ['dark', dark],
])('%s: text has at least 4.5:1 contrast on page and surface backgrounds, and main text at least 7:1', (_, colours) => {
  for (const ground of [colours.ground, colours.surface]) {
    for (const name of ['ink', 'ink2', 'ink3', 'accent', 'service', 'ok', 'wait', 'late', 'bad'] as const) {
      expect(contrast(colours[name], ground), `${name} on ${ground}`).toBeGreaterThanOrEqual(4.5)
    }
    expect(contrast(colours.ink, ground)).toBeGreaterThanOrEqual(7)
    expect(contrast(colours.ink2, ground)).toBeGreaterThanOrEqual(7)
  }
  expect(contrast(colours.accentInk, colours.accent)).toBeGreaterThanOrEqual(4.5)
  expect(contrast(colours.ink, colours.accentSoft)).toBeGreaterThanOrEqual(7)
})

test.each([
  ['light', { ...light, ...lightHighContrast }],
  ['dark', { ...dark, ...darkHighContrast }],
])('%s, large-text mode: text has at least 7:1 contrast on every background', (_, colours) => {
  for (const ground of [colours.ground, colours.surface, colours.accentSoft]) {
    for (const name of ['ink', 'ink2', 'ink3', 'accent', 'service', 'ok', 'wait', 'late', 'bad'] as const) {
      expect(contrast(colours[name], ground), `${name} on ${ground}`).toBeGreaterThanOrEqual(7)
    }
  }
  expect(contrast(colours.accentInk, colours.accent)).toBeGreaterThanOrEqual(7)
})

test('every token is a CSS variable in both themes', () => {
  const css = tokensCss()
  for (const [name, value] of [...Object.entries(light), ...Object.entries(dark)])
    expect(css).toContain(`${cssVariableName(name)}:${value};`)
})

test.each(['#ffff00', '#ffffff', '#000000', '#0b6e5b'])('the brand colour %s gives readable text in every variant', (colour) => {
  for (const [theme, { ground, surface }] of [
    ['light', light],
    ['dark', dark],
  ] as const)
    for (const [largeText, minimum] of [
      [false, 4.5],
      [true, 7],
    ] as const) {
      const { brand, accent, accentInk, accentSoft } = brandColours(colour, theme, largeText)
      for (const other of [ground, surface, accentInk, accentSoft]) expect(contrast(accent, other)).toBeGreaterThanOrEqual(minimum)
      expect(contrast(brand, light.gold)).toBeGreaterThanOrEqual(minimum)
    }
})

test.each(Object.entries(screenColours))(
  'big screen, %s: text has 7:1 contrast on panels and 4.5:1 on the strongest tile',
  (_, colours) => {
    for (const name of ['ink', 'ink2', 'accent', 'gold', 'late'] as const)
      for (const ground of [colours.ground, colours.surface]) expect(contrast(colours[name], ground), name).toBeGreaterThanOrEqual(7)
    expect(contrast(colours.ink, colours.shade4)).toBeGreaterThanOrEqual(4.5)
  },
)
