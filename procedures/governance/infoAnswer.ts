/**
 * A submission (报材料) in reply to an active information request. The requester receives it immediately. For which units must submit and
 * when, see server/modules/core/cases/reporting/dueSubmissions.ts.
 */
import { procedure } from '../engine/procedure.ts'

export const infoAnswer = procedure({
  code: 'info-answer',
  version: 1,
  area: 'data',
  words: { zh: '报材料', en: 'Report what was asked for' },
  about: {
    zh: '上级要的材料在这里报，报完就到了要的单位，不用再发一遍。',
    en: 'What was asked for from above is reported here, and whoever asked has it at once.',
  },
  basis: 'ANTI-8',
  agencies: true,
  sides: { asker: { may: 'take:case', whose: 'request' }, unit: { may: 'take:case' } },
  forms: {
    report: {
      request: {
        words: { zh: '报哪一项？', en: 'Which one?' },
        short: { zh: '报的是', en: 'Request' },
        type: 'entry',
        among: { shown: 'info-request' },
        listed: true,
      },
      text: { words: { zh: '报什么？', en: 'What do you report?' }, short: { zh: '内容', en: 'Text' }, type: 'text', listed: true },
      files: { words: { zh: '有附件吗？', en: 'Any files?' }, short: { zh: '附件', en: 'Files' }, type: 'files', optional: true },
    },
  },
  opens: { by: 'unit', form: 'report', state: 'REPORTED' },
  states: { REPORTED: { words: { zh: '已报', en: 'Reported' }, end: 'done' } },
  steps: {},
  whole: [],
})
