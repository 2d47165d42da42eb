/**
 * Complaint or suggestion about the platform itself (平台投诉建议), answered by the top organisation. Source: rule ANTI-7. That rule has no
 * time limit, so the limit of service complaints applies.
 */
import { procedure, say } from '../engine/procedure.ts'

export const platformFeedback = procedure({
  code: 'platform-feedback',
  version: 1,
  words: say('平台投诉建议', 'Platform feedback'),
  about: say(
    '反映本平台的故障、强制使用等问题，或提出改进建议，由主办单位答复。',
    'Report a fault or forced use of this platform, or suggest an improvement. Its operator replies.',
  ),
  basis: 'ANTI-7',
  sides: { operator: { may: 'take:case', whose: 'operator' }, user: 'applicant' },
  forms: {
    ask: {
      kind: {
        words: say('要反映哪类问题？', 'What is it about?'),
        short: say('反馈类别', 'Type'),
        type: 'one of',
        options: {
          FAULT: say('功能故障', 'Fault'),
          CONTENT: say('内容错误', 'Wrong content'),
          BURDEN: say('强制使用或增加负担', 'Forced use or extra workload'),
          SUGGESTION: say('改进建议', 'Suggestion'),
          OTHER: say('其他', 'Other'),
        },
        listed: true,
        why: say('用于分类处理。', 'Used to sort feedback.'),
      },
      what: {
        words: say('有什么问题或建议？', 'What is the problem or suggestion?'),
        short: say('反馈内容', 'Details'),
        type: 'text',
        listed: true,
        why: say('请写明页面和经过，勿填写密码或验证码。', 'Name the page and what happened. Do not include passwords or codes.'),
      },
      screenshots: {
        words: say('有页面截图吗？', 'Do you have screenshots?'),
        short: say('页面截图', 'Screenshots'),
        type: 'files',
        optional: true,
        why: say('用于查找原因。', 'Used to find the cause.'),
      },
      operator: { words: say('受理单位', 'Handled by'), type: 'entry', brought: true },
    },
    answer: {
      answer: { words: say('如何处理？反馈人可见', 'What was done? Visible to the sender'), short: say('答复内容', 'Reply'), type: 'text' },
    },
  },
  voiding: 'all',
  opens: { by: 'user', form: 'ask', state: 'RECEIVED' },
  states: {
    RECEIVED: { words: say('待答复', 'Awaiting reply'), within: 'SVC-COMPLAINT.answer' },
    ANSWERED: { words: say('已答复', 'Answered'), end: 'done' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    answer: { words: say('答复', 'Reply'), from: 'RECEIVED', by: 'operator', to: 'ANSWERED', form: 'answer', notWhoDid: ['open'] },
    withdraw: { words: say('撤回', 'Withdraw'), from: 'RECEIVED', by: 'user', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
