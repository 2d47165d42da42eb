/** 借用活动室: a member asks to borrow the branch's activity room, and a branch officer approves or refuses. */
import { procedure } from '../engine/procedure.ts'

export const roomLoan = procedure({
  code: 'room-loan',
  version: 1,
  words: { zh: '借用活动室', en: 'Borrow the activity room' },
  about: {
    zh: '党员办事、学习要用支部活动室的，写明哪天用、做什么。',
    en: 'For members who need the room of their branch: say on which day and what for.',
  },
  basis: 'ROOM-LOAN',
  sides: { member: 'applicant', branch: { may: 'take:case' } },
  forms: {
    ask: {
      purpose: {
        words: { zh: '用来做什么？', en: 'What is it for?' },
        short: { zh: '用途', en: 'Purpose' },
        type: 'text',
        listed: true,
        why: { zh: '几家同一天要用时好商量。', en: 'So that several who need it on one day can agree.' },
      },
      usedOn: {
        words: { zh: '哪天用？', en: 'On which day?' },
        short: { zh: '使用日期', en: 'Day' },
        type: 'day',
        notBefore: 'today',
        within: 'DAY-RANGE.longest',
        listed: true,
        why: { zh: '看那天有没有人用。', en: 'To see whether it is free.' },
      },
    },
    reason: { reason: { words: { zh: '为什么不行？', en: 'Why not?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' } },
  },
  opens: { by: 'member', form: 'ask', state: 'ASKED' },
  states: {
    ASKED: { words: { zh: '待答复', en: 'To be answered' }, within: 'ROOM-LOAN.answer' },
    LENT: { words: { zh: '同意借用', en: 'Lent' }, paper: { zh: '活动室借用单', en: 'Loan of the room' }, end: 'done' },
    REFUSED: { words: { zh: '不能借用', en: 'Not possible' }, end: 'refused' },
  },
  steps: {
    lend: { words: { zh: '同意', en: 'Lend it' }, from: 'ASKED', by: 'branch', to: 'LENT' },
    refuse: { words: { zh: '不同意', en: 'Refuse' }, from: 'ASKED', by: 'branch', to: 'REFUSED', form: 'reason' },
  },
  whole: [],
})
