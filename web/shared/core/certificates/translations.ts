/** Words of certificates come with their pages, not with the first visit. */
import type { z } from 'zod'
import type { Certificate } from '#contract/core/certificates'
import { showDay } from '../../dates.ts'
import { addWords, type Language, word } from '../../i18n.ts'
import en from './i18n/certificates.en.json'
import zh from './i18n/certificates.zh.json'

addWords({ certificates: zh }, { certificates: en })

/** Who issued it, until when it is valid, and what was done with it since. */
export const factsOf = ({ office, state, validUntil, changes }: z.output<typeof Certificate>, language: Language): [string, string][] => [
  [word('certificates.office'), office],
  ...(state === 'TAKEN_BACK' ? [] : [untilInWords(validUntil, language)]),
  ...changes.map(({ state: change, on, reason }, n): [string, string] => [
    word(`certificates.changed.${change}`, { n: n + 1 }),
    `${showDay(on, language)} · ${reason === '' ? word('certificates.erased') : reason}`,
  ]),
]

/** @param last its last day, or a moment of it */
export const untilInWords = (last: string | null, language: Language): [string, string] => [
  word('certificates.until'),
  last === null ? word('certificates.forGood') : word('certificates.untilDay', { day: showDay(last, language) }),
]
