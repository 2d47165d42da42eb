/** Words of certificates come with their pages, not with the first visit. */
import type { z } from 'zod'
import type { Certificate } from '#contract/core/certificates'
import { formatDate } from '../../dates.ts'
import { addTranslations, type Language, translate } from '../../i18n.ts'
import en from './i18n/certificates.en.json'
import zh from './i18n/certificates.zh.json'

addTranslations({ certificates: zh }, { certificates: en })

/** Who issued it, until when it is valid, and what was done with it since. */
export const factsOf = ({ office, state, validUntil, changes }: z.output<typeof Certificate>, language: Language): [string, string][] => [
  [translate('certificates.office'), office],
  ...(state === 'TAKEN_BACK' ? [] : [untilInWords(validUntil, language)]),
  ...changes.map(({ state: change, on, reason }, n): [string, string] => [
    translate(`certificates.changed.${change}`, { n: n + 1 }),
    `${formatDate(on, language)} · ${reason === '' ? translate('certificates.erased') : reason}`,
  ]),
]

/** @param last its last day, or a moment of it */
export const untilInWords = (last: string | null, language: Language): [string, string] => [
  translate('certificates.until'),
  last === null ? translate('certificates.forGood') : translate('certificates.untilDay', { day: formatDate(last, language) }),
]

declare global {
  interface TranslationKeys extends KeysOf<{ certificates: typeof zh }> {}
}
