/** The theme and large-text mode. Both are stored on the device and applied before the first render. */
import { useSyncExternalStore } from 'react'
import { saveLocal, loadLocal } from './device.ts'

export type Theme = 'light' | 'dark'
export type ThemeChoice = Theme | 'system'

const listeners = new Set<() => void>()
const systemIsDark = () => matchMedia('(prefers-color-scheme: dark)').matches

/** The app's theme for users who have not chosen one. */
let unchosen: ThemeChoice = 'system'

const choice = (): ThemeChoice => {
  const remembered = loadLocal('theme')
  return remembered === 'light' || remembered === 'dark' ? remembered : unchosen
}
const theme = (): Theme => {
  const chosen = choice()
  return chosen === 'system' ? (systemIsDark() ? 'dark' : 'light') : chosen
}
const elder = () => loadLocal('elder') === 'yes'

function apply(): void {
  const root = document.documentElement
  root.dataset['theme'] = theme()
  if (elder()) root.dataset['elder'] = 'yes'
  else delete root.dataset['elder']
  for (const listener of listeners) listener()
}

/**
 * Applies the stored appearance. Call it before the first render.
 * @param ifUnchosen the theme for users who have not chosen one
 */
export function startLooks(ifUnchosen: ThemeChoice = 'system'): void {
  unchosen = ifUnchosen
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', apply)
  apply()
}

export function chooseTheme(to: ThemeChoice): void {
  saveLocal('theme', to === 'system' ? null : to)
  apply()
}

export function chooseElder(on: boolean): void {
  saveLocal('elder', on ? 'yes' : null)
  apply()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Returns the active theme. */
export const useTheme = (): Theme => useSyncExternalStore(subscribe, theme)
/** Returns the theme setting. `system` follows the device. */
export const useThemeChoice = (): ThemeChoice => useSyncExternalStore(subscribe, choice)
/** Returns whether large-text mode is on. */
export const useLargeText = (): boolean => useSyncExternalStore(subscribe, elder)
