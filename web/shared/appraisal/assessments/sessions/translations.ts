/** Words and styles of sessions come with their pages. */
import type { z } from 'zod'
import type { SeatedSession } from '#contract/appraisal/sessions'
import { addTranslations } from '../../../i18n.ts'
import en from '../i18n/sessions.en.json'
import zh from '../i18n/sessions.zh.json'
import './sessions.css'

addTranslations({ sessions: zh }, { sessions: en })

export type Seated = z.output<typeof SeatedSession>
export type At = Record<'organisationId' | 'sessionId', string>

export const isLive = ({ state }: Pick<Seated, 'state'>): boolean => state === 'HOLDING' || state === 'INTERRUPTED'

/** How often a page asks what the others have done. */
export const followMilliseconds = 2000

export const tones = {
  WAITING: 'calm',
  HOLDING: 'accent',
  INTERRUPTED: 'late',
  SCORING: 'wait',
  CALIBRATING: 'wait',
  SETTLED: 'ok',
} as const

declare global {
  interface TranslationKeys extends KeysOf<{ sessions: typeof zh }> {}
}
