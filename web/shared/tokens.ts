/**
 * Design tokens: the single source of colours for antd, ECharts and our own CSS (as CSS variables). `ground` is the page background and
 * `ink` is text. `brand` fills headers and carries white text; `accent` is the brand colour made readable as text. Red is also the brand,
 * so a state always has an icon or a word. `tokens.test.ts` checks the contrast.
 */
import { brandColours, defaultBrandColour } from './brandColours.ts'

export const light = {
  ...brandColours(defaultBrandColour, 'light', false),
  ground: '#f5f6f8',
  surface: '#ffffff',
  ink: '#1c2027',
  ink2: '#4a515c',
  ink3: '#626a76',
  /** Decoration on `brand`. */
  gold: '#ffe2a3',
  /** Public services and links. */
  service: '#1a66cc',
  serviceSoft: '#eaf2fd',
  ok: '#23763f',
  wait: '#835a00',
  late: '#ad4800',
  bad: '#9e1b1b',
  line: '#e5e7eb',
}

export type Colours = typeof light

export const dark: Colours = {
  ...brandColours(defaultBrandColour, 'dark', false),
  ground: '#111318',
  surface: '#1a1d24',
  ink: '#eceef2',
  ink2: '#b9bfca',
  ink3: '#9aa1ae',
  gold: '#ffe2a3',
  service: '#7db4ff',
  serviceSoft: '#172740',
  ok: '#6fce94',
  wait: '#d9b95a',
  late: '#f0a063',
  bad: '#ff8a80',
  line: '#2c313b',
}

/** Overrides for large-text mode, in which meaningful colours have 7:1 contrast on every background. */
export const lightHighContrast: Partial<Colours> = {
  ...brandColours(defaultBrandColour, 'light', true),
  ink2: '#3a404a',
  ink3: '#434a55',
  service: '#10468f',
  ok: '#1a5634',
  wait: '#5a430c',
  late: '#7a3606',
  bad: '#8c1c16',
  line: '#9ca3af',
}

export const darkHighContrast: Partial<Colours> = {
  ...brandColours(defaultBrandColour, 'dark', true),
  ink2: '#d0d5dd',
  ink3: '#b9bfca',
  service: '#9cc6ff',
  ok: '#86dca6',
  wait: '#e6ca74',
  late: '#f6b482',
  bad: '#ffa59d',
  line: '#626a76',
}

/** Names of the CSS variables: `accentInk` → `--accent-ink`, `ink2` → `--ink-2`. */
export function cssVariableName(name: string): string {
  return `--${name.replaceAll(/([A-Z])/g, (letter) => `-${letter.toLowerCase()}`).replaceAll(/(\d)/g, '-$1')}`
}

const declarations = (colours: Partial<Colours>) =>
  Object.entries(colours)
    .map(([name, value]) => `${cssVariableName(name)}:${value};`)
    .join('')

/** The style sheet that the build puts in place of `tokens.css`. */
export const tokensCss = (): string =>
  `:root{color-scheme:light;${declarations(light)}}:root[data-theme='dark']{color-scheme:dark;${declarations(dark)}}` +
  `:root[data-elder]{${declarations(lightHighContrast)}}:root[data-theme='dark'][data-elder]{${declarations(darkHighContrast)}}`
