/**
 * Loudspeaker announcement (村务广播申请). A member requests it and the branch reviews it. An announcement about money also needs the
 * secretary's approval.
 */
import { procedure } from '../engine/procedure.ts'

export const loudspeaker = procedure({
  code: 'loudspeaker',
  version: 1,
  words: { zh: '村务广播申请', en: 'Village broadcast request' },
  about: {
    zh: '党员可申请使用村务广播。涉及钱款的，须经书记审批。',
    en: 'Members can request a village broadcast. Announcements about money need the secretary’s approval.',
  },
  basis: 'LOUDSPEAKER',
  sides: { member: 'applicant', recorder: { may: 'take:case' }, secretary: { may: 'decide:case' }, machine: 'machine' },
  forms: {
    ask: {
      day: {
        words: { zh: '哪天广播？', en: 'On which day?' },
        short: { zh: '广播日期', en: 'Date' },
        type: 'day',
        notBefore: 'today',
        within: 'DAY-RANGE.longest',
        listed: true,
        why: { zh: '用于安排广播。', en: 'Used for scheduling.' },
      },
      text: {
        words: { zh: '广播什么内容？', en: 'What is to be announced?' },
        short: { zh: '广播内容', en: 'Text' },
        type: 'text',
        listed: true,
        why: { zh: '将按原文播报。', en: 'Read out as written.' },
      },
      times: {
        words: { zh: '当天播几次？', en: 'How often on that day?' },
        short: { zh: '广播次数', en: 'Frequency' },
        type: 'one of',
        options: {
          MORNING: { zh: '早上一次', en: 'Once in the morning' },
          MORNING_EVENING: { zh: '早晚各一次', en: 'Morning and evening' },
          THREE: { zh: '全天三次', en: 'Three times' },
        },
        why: { zh: '重要事项可多次播报。', en: 'Important notices can be repeated.' },
      },
      money: {
        words: { zh: '涉及钱款或者收费、集资吗？', en: 'Does it concern money or collections?' },
        short: { zh: '涉及钱款', en: 'Involves money' },
        type: 'yes/no',
        why: { zh: '涉及钱款的，须经书记审批。', en: 'Needs the secretary’s approval if so.' },
      },
    },
    fault: {
      fault: {
        words: { zh: '哪里要改？', en: 'What must be corrected?' },
        short: { zh: '修改意见', en: 'Changes required' },
        type: 'text',
      },
    },
    reason: { reason: { words: { zh: '为什么不能播？', en: 'Why not?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' } },
  },
  voiding: 'all',
  opens: { by: 'member', form: 'ask', state: 'ASKED' },
  states: {
    ASKED: { words: { zh: '待审核', en: 'Awaiting review' }, within: 'LOUDSPEAKER.answer' },
    RETURNED: { words: { zh: '待修改', en: 'Awaiting revision' }, until: 'day', otherwise: 'lapse' },
    CHECKED: { words: { zh: '待书记审批', en: 'Awaiting secretary’s approval' }, until: 'day' },
    AGREED: { words: { zh: '已批准', en: 'Approved' }, paper: { zh: '广播单', en: 'Announcement slip' }, end: 'done' },
    REFUSED: { words: { zh: '已驳回', en: 'Rejected' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    accept: {
      words: { zh: '审核通过', en: 'Accept' },
      from: 'ASKED',
      by: 'recorder',
      to: [{ when: 'answers.money', to: 'CHECKED' }, { to: 'AGREED' }],
    },
    sendBack: {
      words: { zh: '退回修改', en: 'Return for revision' },
      from: 'ASKED',
      by: 'recorder',
      to: 'RETURNED',
      form: 'fault',
      most: 1,
    },
    refuse: { words: { zh: '不同意', en: 'Reject' }, from: 'ASKED', by: 'recorder', to: 'REFUSED', form: 'reason' },
    correct: { words: { zh: '修改后重新提交', en: 'Edit and resubmit' }, from: 'RETURNED', by: 'member', to: 'ASKED', form: 'ask' },
    agree: { words: { zh: '同意广播', en: 'Approve broadcast' }, from: 'CHECKED', by: 'secretary', to: 'AGREED', notWhoDid: ['accept'] },
    disagree: {
      words: { zh: '不同意广播', en: 'Reject broadcast' },
      from: 'CHECKED',
      by: 'secretary',
      to: 'REFUSED',
      form: 'reason',
      notWhoDid: ['accept'],
    },
    withdraw: {
      words: { zh: '撤回', en: 'Withdraw' },
      from: ['ASKED', 'RETURNED', 'CHECKED'],
      by: 'member',
      to: 'WITHDRAWN',
      anytime: true,
    },
    lapse: { words: { zh: '逾期未修改', en: 'Not corrected in time' }, from: 'RETURNED', by: 'machine', to: 'WITHDRAWN' },
  },
  whole: [],
})
