/** The theme and large-text mode. Both are stored on the device and applied before the first render. */
import { useSyncExternalStore } from 'react'
import { saveLocal, loadLocal } from './device.ts'

export type Theme = 'light' | 'dark'
export type ThemeChoice = Theme | 'system'

const listeners = new Set<() => void>()
const systemIsDark = () => matchMedia('(prefers-color-scheme: dark)').matches

/** The app's theme for users who have not chosen one. */
let defaultTheme: ThemeChoice = 'system'

const getThemeChoice = (): ThemeChoice => {
  const stored = loadLocal('theme')
  return stored === 'light' || stored === 'dark' ? stored : defaultTheme
}
const getTheme = (): Theme => {
  const chosen = getThemeChoice()
  return chosen === 'system' ? (systemIsDark() ? 'dark' : 'light') : chosen
}
const isLargeText = () => loadLocal('elder') === 'yes'

function applyAppearance(): void {
  const root = document.documentElement
  root.dataset['theme'] = getTheme()
  if (isLargeText()) root.dataset['elder'] = 'yes'
  else delete root.dataset['elder']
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
