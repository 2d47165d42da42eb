/** Shows the name of an area, an office or a party organisation in the user's language. */
import type { PlaceNameForm } from '#contract/directory/placeNames'
import { currentLanguage } from '../../i18n.ts'

type Translator = (name: string, form?: PlaceNameForm) => string

let toEnglish: Translator = (name) => name

/** See englishPlaceNames.ts. */
export function setPlaceTranslator(translator: Translator): void {
  toEnglish = translator
}

/** 金平县 → Jinping County. The calling component must use `useT` or `useLanguage`, so that it follows a change of language. */
export const placeName = (name = '', form?: PlaceNameForm): string => (currentLanguage() === 'en' ? toEnglish(name, form) : name)

/** Runs `render` without translation. Exported files keep the registered names, because different names can have the same pinyin. */
export function withOriginalPlaceNames<Result>(render: () => Result): Result {
  const translator = toEnglish
  toEnglish = (name) => name
  try {
    return render()
  } finally {
    toEnglish = translator
  }
}
