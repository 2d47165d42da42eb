/**
 * Design tokens: the single source of colours for antd, ECharts and our own CSS (as CSS variables). `ground` is the page background and
 * `ink` is text. Red is reserved for the emblem and for danger. `ink3` must never be the only way to convey meaning. `tokens.test.ts`
 * checks the contrast.
 */
export const light = {
  ground: '#f7f8f7',
  surface: '#ffffff',
  ink: '#17201d',
  ink2: '#4a5652',
  ink3: '#66736e',
  accent: '#0b6e5b',
  accentInk: '#ffffff',
  accentSoft: '#e3f1ed',
  accentFaint: '#ebf5f2',
  ok: '#2e7d4f',
  wait: '#7a5c14',
  late: '#a84c08',
  bad: '#b3261e',
  emblem: '#c8102e',
  line: '#e2e7e5',
} as const

export type Colours = Record<keyof typeof light, string>

export const dark: Colours = {
  ground: '#0e1513',
  surface: '#151e1b',
  ink: '#eaf1ee',
  ink2: '#b4c2bd',
  ink3: '#93a29c',
  accent: '#4cc3a5',
  accentInk: '#06231c',
  accentSoft: '#17352d',
  accentFaint: '#162e28',
  ok: '#6fce94',
  wait: '#d9b95a',
  late: '#f0a063',
  bad: '#ff8a80',
  emblem: '#c8102e',
  line: '#26332f',
}

/** Overrides for large-text mode, in which meaningful colours have 7:1 contrast on every background. */
export const lightHighContrast: Partial<Colours> = {
  ink2: '#3a4541',
  ink3: '#43504b',
  accent: '#075443',
  ok: '#1c5a38',
  wait: '#5a430c',
  late: '#7a3606',
  bad: '#8c1c16',
  line: '#9aa8a3',
}

export const darkHighContrast: Partial<Colours> = {
  ink2: '#ccd8d3',
  ink3: '#b4c2bd',
  accent: '#63d3b6',
  ok: '#86dca6',
  wait: '#e6ca74',
  late: '#f6b482',
  bad: '#ffa59d',
  line: '#5b6c66',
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
