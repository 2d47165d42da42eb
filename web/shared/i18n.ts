/** UI translations. Chinese is the default. English is complete and is loaded only when selected. */
import { useSyncExternalStore } from 'react'
import type { Words as Word } from '#contract/vocabulary'
import { saveLocal, loadLocal } from './device.ts'

export type Language = 'zh' | 'en'
/** Translations by namespace: `shared` and the app's own. */
export type Translations = Record<string, object>

/** The dotted paths of the texts in a JSON object, without the plural suffixes `_one` and `_other`. */
type Paths<T> = T extends readonly string[]
  ? `${number}`
  : {
      [K in keyof T & string]: T[K] extends string ? (K extends `${infer Base}_${'one' | 'other'}` ? Base : K) : `${K}.${Paths<T[K]>}`
    }[keyof T & string]

declare global {
  /** Every translation key. A file that adds texts extends this interface with `KeysOf<{ namespace: typeof zh }>`. */
  interface TranslationKeys {}
  type KeysOf<Texts> = Record<Paths<Texts>, true>
}
export type TranslationKey = keyof TranslationKeys

/** Marks a key that is built from a run-time string, such as a code from the server. An unknown key is shown as it is. */
export const dynamicKey = (key: `${string}.${string}`): TranslationKey => key as TranslationKey

const listeners = new Set<() => void>()
let language: Language = loadLocal('language') === 'en' ? 'en' : 'zh'
let fetchEnglish: () => Promise<Translations> = () => Promise.resolve({})
/** Texts by full key, such as `screen.title`. */
const texts = { zh: new Map<string, string>(), en: new Map<string, string>() }
let hasEnglish = false
/** The installation's display name; undefined while it uses the product's. */
let appName: string | undefined

function registerTexts(lang: Language, translations: object, prefix = ''): void {
  for (const [key, value] of Object.entries(translations) as [string, string | object][])
    if (typeof value === 'string') texts[lang].set(prefix + key, value)
    else registerTexts(lang, value, `${prefix}${key}.`)
}

export const currentLanguage = (): Language => language

/** Initialises an app's translations. Call it once, before the first render. */
export async function initTranslations(zh: Translations, english: () => Promise<Translations>): Promise<void> {
  fetchEnglish = english
  registerTexts('zh', zh)
  await showLanguage(language)
}

/** Adds translations that are loaded together with their pages. */
export function addTranslations(zh: Translations, en: Translations): void {
  registerTexts('zh', zh)
  registerTexts('en', en)
}

/** Returns a loaded translation in both languages. */
export const localizedTextOf = (key: TranslationKey): Word => ({ zh: texts.zh.get(key) ?? key, en: texts.en.get(key) ?? key })

/** Switches the language and stores the choice on this device. */
export async function setLanguage(to: Language): Promise<void> {
  await showLanguage(to)
  saveLocal('language', to)
}

/** Switches to English if the browser prefers no Chinese and the user has not chosen a language. */
export async function followBrowserLanguage(): Promise<void> {
  if (loadLocal('language') === null && !navigator.language.startsWith('zh')) await setLanguage('en')
}

async function showLanguage(to: Language): Promise<void> {
  if (to === 'en' && !hasEnglish) {
    registerTexts('en', await fetchEnglish())
    hasEnglish = true
  }
  language = to
  document.documentElement.lang = to === 'zh' ? 'zh-CN' : 'en'
  for (const listener of listeners) listener()
}

/** Shows this name in place of the product's: as `shared.name`, and as `{{app}}` in any text. @returns the name that page titles had */
export function setAppName(name: string): string {
  const before = appName ?? document.title.split(' · ').at(-1) ?? ''
  appName = name
  for (const listener of listeners) listener()
  return before
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Returns the current language and re-renders when it changes. */
export const useLanguage = (): Language => useSyncExternalStore(subscribe, currentLanguage)

/**
 * Returns a key's text with its `{{placeholders}}` filled in. `count` selects `key_one` or `key_other` if they exist. Chinese has no
 * singular.
 */
function translateKey(key: string, values: Record<string, unknown>): string {
  if (key === 'shared.name' && appName !== undefined) return appName
  const pluralForm = language === 'en' && values['count'] === 1 ? 'one' : 'other'
  const text = texts[language].get(`${key}_${pluralForm}`) ?? texts[language].get(key) ?? texts.zh.get(key) ?? key
  return text.replaceAll(/\{\{(\w+)\}\}/g, (placeholder, name: string) =>
    name in values ? [values[name]].join('') : name === 'app' ? translateKey('shared.name', {}) : placeholder,
  )
}

/** Translates a key or a `{ zh, en }` label. Use it outside components. */
export const translate = (keyOrText: TranslationKey | Word, values: Record<string, unknown> = {}): string =>
  typeof keyOrText === 'string' ? translateKey(keyOrText, values) : keyOrText[language]

/** Returns the translate function: `t('screen.title')`, `t('screen.fresh', { seconds })`, `t(leaveReasons.words[reason])`. */
export function useT(): typeof translate {
  useSyncExternalStore(subscribe, () => `${language} ${appName ?? ''}`)
  return translate
}

/** Returns a function that picks the user's language from a `{ zh, en }` text. */
export function useLocalize(): (text: { zh: string; en: string }) => string {
  const lang = useLanguage()
  return (text) => text[lang]
}
