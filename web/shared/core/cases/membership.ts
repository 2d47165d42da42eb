/** The kinds of cases of a member's and a branch's life, which have ways to them and words of their own. */
import { dynamicKey, type TranslationKey } from '../../i18n.ts'
import type { Answers } from '#procedures'

const kinds = ['election', 'standing', 'disposition', 'dues-relief', 'transfer'] as const

/** Key of the words on the button that begins one; undefined where "add one" has to do. */
export const beginWords = (code: string): TranslationKey | undefined =>
  kinds.some((kind) => kind === code) ? dynamicKey(`shared.beginKind.${code}`) : undefined

/** Is it about one member, whose name is read before anything is decided? */
export const isAboutMember = (code: string): boolean => code === 'transfer-in' || (code !== 'election' && beginWords(code) !== undefined)

/** Whom the opening of such a case names. */
export const nameIn = (answers: Answers = {}): string =>
  ((answers['member'] ?? answers['person']) as { name?: string } | undefined)?.name ?? ''
