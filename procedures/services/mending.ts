/** 更正笔误: an office puts right a name, a text or a day that was miswritten in an application. Numbers of people, telephones and accounts stay as they are. */
import { type Form, say, type Step } from '../engine/procedure.ts'

/** The steps that do it: until the decision, and once a certificate was given. */
export const mendingSteps: readonly string[] = ['mend', 'mendIssued']

/** Its form. The mended answer itself is brought with it, so that it holds from then on (server/modules/public-services/services/correctTypos.ts). */
export function mendingOf(application: Form): Form {
  const options = Object.entries(application).flatMap(([key, { type, telephone, brought, words, short = words }]) => {
    if (type === 'person') return [[key, say(`${short.zh}的姓名`, `${short.en}: the name`)] as const]
    return (type === 'text' || type === 'day') && (telephone ?? brought) === undefined ? [[key, short] as const] : []
  })
  return {
    slip: {
      words: say('哪一项写错了？', 'What was miswritten?'),
      short: say('更正的项目', 'Mended'),
      type: 'one of',
      options: Object.fromEntries(options),
    },
    mended: {
      words: say('正确的写法（日期写成 2026-03-10）', 'How it is written (a day as 2026-03-10)'),
      short: say('更正为', 'Now reads'),
      type: 'text',
    },
    reason: {
      words: say('凭什么更正？申请人会看到', 'On what evidence? The applicant is told'),
      short: say('依据', 'Evidence'),
      type: 'text',
    },
    miswritten: { words: say('原来写的', 'It read'), type: 'text', brought: true },
  }
}

export const mendingStep = (from: readonly string[], by: readonly string[]): Step => ({
  words: say('更正笔误', 'Mend a slip of the pen'),
  from,
  by,
  to: 'same',
  form: 'mending',
  anytime: true,
  judges: true,
  paper: say('更正告知书', 'Notice of a correction'),
})
