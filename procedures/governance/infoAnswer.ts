/**
 * A submission (报材料) in reply to an active information request. The requester receives it immediately. For which units must submit and
 * when, see server/modules/core/cases/reporting/dueSubmissions.ts.
 */
import { procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

export const infoAnswer = procedure({
  code: 'info-answer',
  version: 1,
  area: 'data',
  words: { zh: '材料报送', en: 'Report submission' },
  about: {
    zh: '在线报送上级要求的材料，无需重复报送。',
    en: 'Submit requested reports online. No separate copy is needed.',
  },
  basis: 'ANTI-8',
  agencies: true,
  sides: { asker: { may: 'take:case', whose: 'request' }, unit: { may: 'take:case' } },
  forms: {
    report: {
      request: {
        words: { zh: '报哪一项？', en: 'Which one?' },
        short: { zh: '报表任务', en: 'Request' },
        type: 'entry',
        among: { shown: 'info-request' },
        listed: true,
      },
      text: { words: { zh: '报什么？', en: 'What do you report?' }, short: { zh: '报送内容', en: 'Content' }, type: 'text', listed: true },
      files: { words: { zh: '有附件吗？', en: 'Any files?' }, short: { zh: '附件', en: 'Attachments' }, type: 'files', optional: true },
    },
  },
  voiding: { remedy: remedies.noOfficeStep },
  opens: { by: 'unit', form: 'report', state: 'REPORTED' },
  states: { REPORTED: { words: { zh: '已报送', en: 'Submitted' }, end: 'done' } },
  steps: {},
  whole: [],
})
