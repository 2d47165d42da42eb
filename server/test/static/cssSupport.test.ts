import { expect, test } from 'vitest'
import { findUnsupportedCss } from './cssSupport.ts'

test.each([
  ['li:has(b) { color: red; }', ':has'],
  ['li:nth-child(2 of .open) { color: red; }', ':nth-child(of)'],
  ['a { & b { color: red; } }', ''],
  ['details::details-content { color: red; }', '::details-content'],
  ['a { rotate: 90deg; }', 'rotate'],
  ['a { grid-template-columns: subgrid; }', 'grid-template-columns: subgrid'],
  ['a { display: flex; align-items: start; }', 'align-items: start'],
  ["a::after { content: '›' / ''; }", 'content: /'],
  ['a { color: color-mix(in srgb, var(--ink), white); }', 'color-mix()'],
  ['a { height: calc(100dvh - 1px); }', 'dvh'],
  ['a { height: 100vh; height: calc(100dvh - var(--bar)); }', 'dvh'],
  ['a { --tall: 100vh; --tall: 100dvh; }', 'dvh'],
  ['@container (width < 480px) { a { color: red; } }', '@container'],
  ['@layer base;', '@layer'],
  ['@media (scripting: none) { a { color: red; } }', '@media (scripting)'],
  ['@supports not (rotate: 0deg) { a { rotate: 90deg; } }', 'rotate'],
  ['a { height: 100vh; height: 100dvh; }', ''],
  ['a { align-items: start; display: grid; }', ''],
  ['@supports selector(:has(*)) { li:has(b) { color: red; } }', ''],
  ["/* li:has(b) { */ a::after { content: ':has(;'; cursor: pointer; }", ''],
])('in %s the oldest browsers lack "%s"', (css, parts) => {
  expect(
    findUnsupportedCss(css)
      .map(({ part }) => part)
      .join(),
  ).toBe(parts)
})

test('a finding names its line and the first browsers with the feature', () => {
  expect(findUnsupportedCss('/* One\n * two */\na {\n  rotate: 90deg;\n}\n')).toEqual([{ part: 'rotate', line: 4, where: 'chrome 104' }])
})
