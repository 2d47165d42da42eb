/**
 * Loudspeaker announcement (村务广播申请). A member requests it and the branch reviews it. An announcement about money also needs the
 * secretary's approval.
 */
import { procedure } from '../engine/procedure.ts'

export const loudspeaker = procedure({
  code: 'loudspeaker',
  version: 1,
  words: { zh: '村务广播申请', en: 'Use of the village loudspeaker' },
  about: {
    zh: '党员有事要用村里广播通知大家的，写明播什么、哪天播。涉及钱款的，书记同意后才播。',
    en: 'For members who want something announced in the village: say what and on which day. What concerns money is announced once the secretary has agreed.',
  },
  basis: 'LOUDSPEAKER',
  sides: { member: 'applicant', recorder: { may: 'take:case' }, secretary: { may: 'decide:case' }, machine: 'machine' },
  forms: {
    ask: {
      day: {
        words: { zh: '哪天广播？', en: 'On which day?' },
        short: { zh: '广播日期', en: 'Day' },
        type: 'day',
        notBefore: 'today',
        within: 'DAY-RANGE.longest',
        listed: true,
        why: { zh: '好安排当天的广播。', en: 'So that the announcements of the day can be planned.' },
      },
      text: {
        words: { zh: '广播什么内容？', en: 'What is to be announced?' },
        short: { zh: '广播内容', en: 'Text' },
        type: 'text',
        listed: true,
        why: { zh: '广播员照着念。', en: 'It is read out as you write it.' },
      },
      times: {
        words: { zh: '当天播几次？', en: 'How often on that day?' },
        short: { zh: '广播次数', en: 'How often' },
        type: 'one of',
        options: {
          MORNING: { zh: '早上一次', en: 'Once in the morning' },
          MORNING_EVENING: { zh: '早晚各一次', en: 'Morning and evening' },
          THREE: { zh: '全天三次', en: 'Three times' },
        },
        why: { zh: '要紧的事多播几次。', en: 'What matters more is announced more often.' },
      },
      money: {
        words: { zh: '涉及钱款或者收费、集资吗？', en: 'Does it concern money or collections?' },
        short: { zh: '涉及钱款', en: 'Concerns money' },
        type: 'yes/no',
        why: { zh: '涉及钱款的，还要书记同意。', en: 'What concerns money must also be agreed to by the secretary.' },
      },
    },
    fault: {
      fault: {
        words: { zh: '哪里要改？', en: 'What must be corrected?' },
        short: { zh: '要改的地方', en: 'To be corrected' },
        type: 'text',
      },
    },
    reason: { reason: { words: { zh: '为什么不能播？', en: 'Why not?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' } },
  },
  opens: { by: 'member', form: 'ask', state: 'ASKED' },
  states: {
    ASKED: { words: { zh: '待审核', en: 'To be checked' }, within: 'LOUDSPEAKER.answer' },
    RETURNED: { words: { zh: '待修改', en: 'To be corrected' }, until: 'day', otherwise: 'lapse' },
    CHECKED: { words: { zh: '待书记同意', en: 'To be agreed to by the secretary' }, until: 'day' },
    AGREED: { words: { zh: '同意广播', en: 'Agreed' }, paper: { zh: '广播单', en: 'Announcement slip' }, end: 'done' },
    REFUSED: { words: { zh: '不能广播', en: 'Refused' }, end: 'refused' },
    WITHDRAWN: { words: { zh: '已撤回', en: 'Withdrawn' }, end: 'withdrawn' },
  },
  steps: {
    accept: {
      words: { zh: '审核通过', en: 'Accept' },
      from: 'ASKED',
      by: 'recorder',
      to: [{ when: 'answers.money', to: 'CHECKED' }, { to: 'AGREED' }],
    },
    sendBack: { words: { zh: '退回修改', en: 'Send back' }, from: 'ASKED', by: 'recorder', to: 'RETURNED', form: 'fault', most: 1 },
    refuse: { words: { zh: '不同意', en: 'Refuse' }, from: 'ASKED', by: 'recorder', to: 'REFUSED', form: 'reason' },
    correct: { words: { zh: '改好再交', en: 'Correct it' }, from: 'RETURNED', by: 'member', to: 'ASKED', form: 'ask' },
    agree: { words: { zh: '同意广播', en: 'Agree' }, from: 'CHECKED', by: 'secretary', to: 'AGREED', notWhoDid: ['accept'] },
    disagree: {
      words: { zh: '不同意广播', en: 'Disagree' },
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
    lapse: { words: { zh: '到期未改', en: 'Not corrected in time' }, from: 'RETURNED', by: 'machine', to: 'WITHDRAWN' },
  },
  whole: [],
})
