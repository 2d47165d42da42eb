/** Derives readable theme colours from the one brand colour that an operator sets. Colours are `#rrggbb`. */

export const defaultBrandColour = '#c8161d'

const [white, black, darkSurface] = ['#ffffff', '#000000', '#1a1d24']
const channels = (colour: string): number[] => [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16))

/** @param share of `other`, 0–1 */
function mix(colour: string, other: string, share: number): string {
  const mixed = channels(colour).map((value, n) => Math.round(value + ((channels(other)[n] ?? 0) - value) * share))
  return `#${mixed.map((value) => value.toString(16).padStart(2, '0')).join('')}`
}

/** Relative luminance, 0–1. Source: WCAG 2.2. */
function luminance(colour: string): number {
  const [r = 0, g = 0, b = 0] = channels(colour).map((value) =>
    value <= 10 ? value / 255 / 12.92 : ((value / 255 + 0.055) / 1.055) ** 2.4,
  )
  return 0.2126 * r + 0.7152 * g + 0.0722 * b
}

/** Contrast ratio, 1–21. Source: WCAG 2.2. */
export function contrast(a: string, b: string): number {
  const ratio = (luminance(a) + 0.05) / (luminance(b) + 0.05)
  return Math.max(ratio, 1 / ratio)
}

/** Moves a colour towards black or white until it has this contrast with `ground`. */
function withContrast(colour: string, towards: string, ground: string, ratio: number): string {
  let share = 0
  while (share < 1 && contrast(mix(colour, towards, share), ground) < ratio) share += 1 / 32
  return mix(colour, towards, share)
}

type BrandColours = Record<'brand' | 'accent' | 'accentInk' | 'accentSoft' | 'accentFaint', string>

/** Any colour is accepted: it is darkened or lightened until text has 4.5:1 contrast, or 7:1 with large text. */
export function brandColours(colour: string, theme: 'light' | 'dark', largeText: boolean): BrandColours {
  const isDark = theme === 'dark'
  // The ratios are above the minimum, because text also stands on tinted backgrounds.
  const brand = withContrast(colour, black, white, largeText || isDark ? 9 : 5.8)
  const surface = isDark ? darkSurface : white
  return {
    brand,
    accent: isDark ? withContrast(colour, white, surface, largeText ? 8.5 : 6) : brand,
    accentInk: isDark ? black : white,
    accentSoft: mix(surface, brand, isDark ? 0.25 : 0.07),
    accentFaint: mix(surface, brand, isDark ? 0.15 : 0.04),
  }
}
