/** The theme and large-text mode. Both are stored on the device and applied before the first render. */
import { useSyncExternalStore } from 'react'
import { brandColours, defaultBrandColour } from './brandColours.ts'
import { saveLocal, loadLocal } from './device.ts'
import { type Colours, cssVariableName, dark, darkHighContrast, light, lightHighContrast, screenColours } from './tokens.ts'

export type Theme = 'light' | 'dark'
export type ThemeChoice = Theme | 'system'

const listeners = new Set<() => void>()
const systemIsDark = () => matchMedia('(prefers-color-scheme: dark)').matches

/** The app's theme for users who have not chosen one. */
let defaultTheme: ThemeChoice = 'system'

let brandColour = defaultBrandColour
let colours: Colours = light

const getThemeChoice = (): ThemeChoice => {
  const stored = loadLocal('theme')
  return stored === 'light' || stored === 'dark' ? stored : defaultTheme
}
const getTheme = (): Theme => {
  const chosen = getThemeChoice()
  return chosen === 'system' ? (systemIsDark() ? 'dark' : 'light') : chosen
}
export const isLargeText = (): boolean => loadLocal('elder') === 'yes'

function applyAppearance(): void {
  const root = document.documentElement
  root.dataset['theme'] = getTheme()
  if (isLargeText()) root.dataset['elder'] = 'yes'
  else delete root.dataset['elder']
  const brand = brandColours(brandColour, getTheme(), isLargeText())
  const [base, highContrast] = getTheme() === 'dark' ? [dark, darkHighContrast] : [light, lightHighContrast]
  colours = { ...base, ...(isLargeText() && highContrast), ...brand }
  // The big screen keeps its own colours.
  if (location.pathname.startsWith('/screen')) colours = { ...colours, ...screenColours[getTheme()] }
  else for (const [name, value] of Object.entries(brand)) root.style.setProperty(cssVariableName(name), value)
  for (const listener of listeners) listener()
}

/**
 * Applies the stored appearance. Call it before the first render.
 * @param ifUnchosen the theme for users who have not chosen one
 */
export function initAppearance(ifUnchosen: ThemeChoice = 'system'): void {
  defaultTheme = ifUnchosen
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', applyAppearance)
  applyAppearance()
}

export function chooseTheme(to: ThemeChoice): void {
  saveLocal('theme', to === 'system' ? null : to)
  applyAppearance()
}

export function setLargeText(on: boolean): void {
  saveLocal('elder', on ? 'yes' : null)
  applyAppearance()
}

/** @param colour `#rrggbb`, or null for the default */
export function setBrandColour(colour: string | null): void {
  if (brandColour === (colour ?? defaultBrandColour)) return
  brandColour = colour ?? defaultBrandColour
  applyAppearance()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Returns the active theme. */
export const useTheme = (): Theme => useSyncExternalStore(subscribe, getTheme)
/** Returns the theme setting. `system` follows the device. */
export const useThemeChoice = (): ThemeChoice => useSyncExternalStore(subscribe, getThemeChoice)
/** Returns whether large-text mode is on. */
export const useLargeText = (): boolean => useSyncExternalStore(subscribe, isLargeText)
/** Returns the active colours, for libraries that cannot read CSS variables. */
export const useColours = (): Colours => useSyncExternalStore(subscribe, () => colours)
