/** Shift handover (交接班). The outgoing officer records events and unfinished work, and the incoming officer confirms. */
import { procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { dutyGroup } from './duty.ts'

export const handover = procedure({
  code: 'handover',
  version: 1,
  ...dutyGroup,
  words: { zh: '交接班', en: 'Shift handover' },
  about: {
    zh: '填写值班情况，未结事件自动列入，接班人确认后完成交接。',
    en: 'Record the shift for the next officer to confirm. Open incidents are listed automatically.',
  },
  basis: 'DUTY-SHIFT',
  agencies: true,
  sides: { duty: { may: 'take:case' } },
  forms: {
    note: {
      happened: {
        words: { zh: '值班时有什么事？无异常的填写“无事”', en: 'What happened? If nothing did, say so' },
        short: { zh: '值班情况', en: 'Shift summary' },
        type: 'text',
        listed: true,
      },
      left: {
        words: { zh: '哪些还没办完，要接着办？', en: 'What is left to do?' },
        short: { zh: '未完成事项', en: 'Outstanding work' },
        type: 'text',
        optional: true,
        listed: true,
      },
      openItems: { words: { zh: '交班时未结事项', en: 'Open at hand-over' }, type: 'text', long: true, optional: true, brought: true },
    },
  },
  voiding: { remedy: remedies.dutyLog },
  opens: { by: 'duty', form: 'note', state: 'HANDED_OVER' },
  states: {
    HANDED_OVER: { words: { zh: '待接班', en: 'Awaiting takeover' }, within: 'DUTY-SHIFT.takeOver' },
    TAKEN_OVER: {
      words: { zh: '已接班', en: 'Taken over' },
      paper: { zh: '交接班记录', en: 'Handover record' },
      record: true,
      end: 'done',
    },
  },
  steps: {
    takeOver: { words: { zh: '接班', en: 'Take over' }, from: 'HANDED_OVER', by: 'duty', to: 'TAKEN_OVER', notWhoDid: ['open'] },
  },
  whole: [],
})
