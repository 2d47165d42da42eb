/**
 * Typo correction (更正笔误): an office corrects a name, text or date in an application. Identity, phone and bank account numbers cannot be
 * corrected.
 *
 * Stored names: `mend` means to correct, `slip` is the field with the typo, `miswritten` is its old value and `mended` is its new value.
 * A `brought` field is filled in by the server, not by the user.
 */
import { type Form, say, type Step } from '../engine/procedure.ts'

/** The correction steps: one before the decision, and one after a certificate is issued. */
export const typoCorrectionSteps: readonly string[] = ['mend', 'mendIssued']

/**
 * Builds the correction form. The server adds the corrected answer to the step, so that it replaces the old one
 * (server/modules/public-services/services/correctTypos.ts).
 */
export function buildTypoCorrectionForm(application: Form): Form {
  const options = Object.entries(application).flatMap(([key, { type, telephone, brought, words, short = words }]) => {
    if (type === 'person') return [[key, say(`${short.zh}的姓名`, `${short.en}: name`)] as const]
    return (type === 'text' || type === 'day') && (telephone ?? brought) === undefined ? [[key, short] as const] : []
  })
  return {
    slip: {
      words: say('哪一项写错了？', 'Which answer is wrong?'),
      short: say('更正项目', 'Corrected field'),
      type: 'one of',
      options: Object.fromEntries(options),
    },
    mended: {
      words: say('更正内容（日期格式：2026-03-10）', 'Correct value (write a date as 2026-03-10)'),
      short: say('更正为', 'New value'),
      type: 'text',
    },
    reason: {
      words: say('凭什么更正？申请人可见', 'What is the evidence? Visible to the applicant'),
      short: say('更正依据', 'Evidence'),
      type: 'text',
    },
    miswritten: { words: say('原内容', 'Old value'), type: 'text', brought: true },
  }
}

export const buildTypoCorrectionStep = (from: readonly string[], by: readonly string[]): Step => ({
  words: say('更正笔误', 'Correct a typo'),
  from,
  by,
  to: 'same',
  form: 'mending',
  anytime: true,
  // Excludes users with the same name as a person in the case.
  judges: true,
  paper: say('更正告知书', 'Correction notice'),
})
