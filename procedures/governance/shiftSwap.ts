/**
 * Shift swap (换班). The head must approve the request, so that no officer can give away another's shift. A colleague then accepts the
 * shift, which updates the roster.
 */
import { procedure } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { dutyGroup } from './duty.ts'

export const shiftSwap = procedure({
  code: 'shift-swap',
  version: 1,
  ...dutyGroup,
  words: { zh: '换班申请', en: 'Shift swap' },
  about: {
    zh: '经负责人同意、同事确认替班后，值班表自动更新。',
    en: 'The roster updates once the head approves and a colleague accepts.',
  },
  basis: 'DUTY-SHIFT',
  agencies: true,
  sides: { duty: { may: 'take:case' }, head: { may: 'decide:case' }, machine: 'machine' },
  forms: {
    ask: {
      shift: {
        words: { zh: '哪个班值不了？', en: 'Which shift?' },
        short: { zh: '班次', en: 'Shift' },
        type: 'entry',
        among: { register: 'shifts', naming: 'who' },
        listed: true,
      },
      day: {
        words: { zh: '是哪天的班？', en: 'On which day is it?' },
        short: { zh: '值班日期', en: 'Date' },
        type: 'day',
        notBefore: 'today',
        dayOf: 'shift',
        listed: true,
      },
      wish: {
        words: {
          zh: '想怎么换？可填写替班人选和可调换的班次',
          en: 'What do you propose? Name who could cover and a shift that you can offer',
        },
        short: { zh: '换班意向', en: 'Preferred swap' },
        type: 'text',
        optional: true,
        listed: true,
      },
    },
  },
  voiding: { remedy: remedies.dutyLog },
  opens: { by: 'duty', form: 'ask', state: 'TO_ALLOW' },
  states: {
    TO_ALLOW: { words: { zh: '待负责人审批', en: 'Awaiting approval' }, until: 'day', otherwise: 'lapse' },
    ASKED: { words: { zh: '待替班', en: 'Awaiting cover' }, until: 'day', otherwise: 'lapse' },
    SWAPPED: {
      words: { zh: '已换班', en: 'Swapped' },
      paper: { zh: '换班单', en: 'Shift swap record' },
      record: true,
      end: 'done',
    },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
    REFUSED: { words: { zh: '已驳回（维持原排班）', en: 'Rejected (roster unchanged)' }, end: 'refused' },
    NOBODY: { words: { zh: '已过期（维持原排班）', en: 'Expired (roster unchanged)' }, end: 'refused' },
  },
  steps: {
    allow: { words: { zh: '同意换班', en: 'Approve' }, from: 'TO_ALLOW', by: 'head', to: 'ASKED', notWhoDid: ['open'] },
    refuse: { words: { zh: '不同意', en: 'Reject' }, from: 'TO_ALLOW', by: 'head', to: 'REFUSED', notWhoDid: ['open'] },
    take: {
      words: { zh: '确认替班', en: 'Accept shift' },
      from: 'ASKED',
      by: 'duty',
      to: 'SWAPPED',
      notWhoDid: ['open', 'allow'],
      signs: 'shift.who',
    },
    withdraw: {
      words: { zh: '撤回', en: 'Withdraw' },
      from: ['TO_ALLOW', 'ASKED'],
      by: 'duty',
      to: 'WITHDRAWN',
      anytime: true,
      onlyWhoOpened: true,
    },
    lapse: { words: { zh: '到期未换班', en: 'Not swapped in time' }, from: ['TO_ALLOW', 'ASKED'], by: 'machine', to: 'NOBODY' },
  },
  whole: [],
})
