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
  /** Public services, links and the focus. */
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

/** The big screen: deep navy, cyan (`accent`) and gold data, and one alarm colour. Shades fill map tiles; `glow` is decoration. */
const screenDark = {
  ground: '#04102b',
  surface: '#0a1f47',
  ink: '#f0f7ff',
  ink2: '#bdd5f2',
  ink3: '#93b0d6',
  line: '#1c3f78',
  accent: '#4fe0ff',
  accentInk: '#04102b',
  accentSoft: '#0e2f61',
  accentFaint: '#0a1f47',
  gold: '#ffd479',
  ok: '#4fe0ff',
  wait: '#ffd479',
  late: '#ff9c8f',
  bad: '#ff9c8f',
  glow: '#1fa8ff40',
  shade0: '#0a1c40',
  shade1: '#0b2a5a',
  shade2: '#0b3873',
  shade3: '#0a488c',
  shade4: '#075aa3',
}

/** For a bright lobby. */
const screenLight: typeof screenDark = {
  ground: '#eef4fc',
  surface: '#ffffff',
  ink: '#0a1f47',
  ink2: '#2c4468',
  ink3: '#4a6083',
  line: '#bfd3ec',
  accent: '#08508f',
  accentInk: '#ffffff',
  accentSoft: '#dcebfb',
  accentFaint: '#eef4fc',
  gold: '#704a00',
  ok: '#08508f',
  wait: '#704a00',
  late: '#9e1b1b',
  bad: '#9e1b1b',
  glow: '#1fa8ff20',
  shade0: '#f3f8fe',
  shade1: '#e0eefc',
  shade2: '#c9e2fa',
  shade3: '#aed4f7',
  shade4: '#90c4f3',
}

export const screenColours = { dark: screenDark, light: screenLight }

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
  `:root[data-elder]{${declarations(lightHighContrast)}}:root[data-theme='dark'][data-elder]{${declarations(darkHighContrast)}}` +
  Object.entries(screenColours)
    .map(([theme, colours]) => `:root.screen[data-theme='${theme}']{${declarations(colours)}}`)
    .join('')
