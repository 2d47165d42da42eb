/** Membership and branch procedures that have their own entry points and labels. */
import { dynamicKey, type TranslationKey } from '../../i18n.ts'
import type { Answers } from '#procedures'

const kinds = ['election', 'standing', 'disposition', 'dues-relief', 'transfer'] as const

/** Returns the translation key of the button that starts a case, or undefined if the generic label applies. */
export const startCaseLabelKey = (code: string): TranslationKey | undefined =>
  kinds.some((kind) => kind === code) ? dynamicKey(`shared.beginKind.${code}`) : undefined

/** Returns whether the procedure concerns one member, whose name is shown before a decision. */
export const isAboutMember = (code: string): boolean =>
  code === 'transfer-in' || (code !== 'election' && startCaseLabelKey(code) !== undefined)

/** Returns the name of the member or person in a case's opening form. */
export const subjectNameIn = (answers: Answers = {}): string =>
  ((answers['member'] ?? answers['person']) as { name?: string } | undefined)?.name ?? ''
