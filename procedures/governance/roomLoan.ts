/** 借用活动室: a member asks to borrow the branch's activity room, and a branch officer approves or refuses. */
import { procedure } from '../engine/procedure.ts'

export const roomLoan = procedure({
  code: 'room-loan',
  version: 1,
  words: { zh: '借用活动室', en: 'Activity room booking' },
  about: {
    zh: '党员可申请借用支部活动室。',
    en: 'Members can book the branch activity room.',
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
        why: { zh: '用于协调使用安排。', en: 'Used to coordinate bookings.' },
      },
      usedOn: {
        words: { zh: '哪天用？', en: 'On which day?' },
        short: { zh: '使用日期', en: 'Date' },
        type: 'day',
        notBefore: 'today',
        within: 'DAY-RANGE.longest',
        listed: true,
        why: { zh: '用于确认场地是否空闲。', en: 'Used to check availability.' },
      },
    },
    reason: { reason: { words: { zh: '为什么不行？', en: 'Why not?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' } },
  },
  voiding: 'all',
  opens: { by: 'member', form: 'ask', state: 'ASKED' },
  states: {
    ASKED: { words: { zh: '待答复', en: 'Awaiting reply' }, within: 'ROOM-LOAN.answer' },
    LENT: { words: { zh: '已同意借用', en: 'Approved' }, paper: { zh: '活动室借用单', en: 'Room booking slip' }, end: 'done' },
    REFUSED: { words: { zh: '已驳回', en: 'Rejected' }, end: 'refused' },
  },
  steps: {
    lend: { words: { zh: '同意', en: 'Approve' }, from: 'ASKED', by: 'branch', to: 'LENT' },
    refuse: { words: { zh: '不同意', en: 'Reject' }, from: 'ASKED', by: 'branch', to: 'REFUSED', form: 'reason' },
  },
  whole: [],
})
