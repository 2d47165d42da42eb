/**
 * Transfer of an organisation with all its members to another committee (整建制转接). The sending committee, its organisation department
 * and the receiving committee must agree. Members do not need to act.
 */
import { procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { committee, suppliedField, reason } from './transfer.ts'

export const transferWhole = procedure({
  code: 'transfer-whole',
  version: 1,
  words: say('整建制转接', 'Whole-organisation transfer'),
  about: say(
    '党组织连同全体党员转至本平台内的其他党委，经组织部门批准、对方接收后生效，党员无需逐一办理。',
    'Transfers an organisation and all its members to another committee on this platform. Takes effect on department approval and acceptance.',
  ),
  basis: 'TRF-COMMITTEE',
  once: 'at a time',
  sides: {
    sender: { may: 'decide:case' },
    department: { may: 'agree:change', above: true },
    receiver: { may: 'decide:case', whose: 'committee' },
  },
  forms: {
    ask: {
      moving: {
        words: say('哪个党组织要转？', 'Which organisation is transferring?'),
        short: say('党组织', 'Organisation'),
        type: 'entry',
        among: { places: true },
        listed: true,
      },
      committee,
      documentNo: {
        words: say('依据的文件是什么文号？', 'What is the number of the document?'),
        short: say('文号', 'Document number'),
        type: 'text',
      },
    },
    letter: {
      count: { ...suppliedField('党员人数', 'Members', 'number'), between: [0, 1_000_000] },
      names: suppliedField('党员名单', 'Member list'),
    },
    reason,
  },
  voiding: { remedy: remedies.decided },
  opens: { by: 'sender', form: 'ask', state: 'APPROVING', words: say('申请转接', 'Transfer requested') },
  states: {
    APPROVING: { words: say('待组织部门审批', 'Awaiting department approval'), within: 'TRF-TIMES.decide', followedBy: ['sender'] },
    SENT: {
      words: say('待接收党委接收', 'Awaiting acceptance'),
      within: 'TRF-TIMES.answer',
      followedBy: ['sender'],
      paper: say('整建制转接介绍信', 'Whole-organisation transfer letter'),
      reads: ['{committee}：', '根据{documentNo}，{moving}连同党员{count}名整建制转往你处，请予接收。', '党员名单：{names}。'],
    },
    ARRIVED: { words: say('已接收，转接完成', 'Accepted, transfer completed'), end: 'done' },
    REFUSED: { words: say('未通过', 'Rejected'), end: 'refused' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    approve: { words: say('同意转出', 'Approve'), from: 'APPROVING', by: 'department', to: 'SENT', form: 'letter', notWhoDid: ['open'] },
    decline: { words: say('不同意', 'Reject'), from: 'APPROVING', by: 'department', to: 'REFUSED', form: 'reason', notWhoDid: ['open'] },
    accept: {
      words: say('整建制接收', 'Accept organisation'),
      from: 'SENT',
      by: 'receiver',
      to: 'ARRIVED',
      notWhoDid: ['open', 'approve'],
    },
    refuse: {
      words: say('不予接收', 'Decline transfer'),
      from: 'SENT',
      by: 'receiver',
      to: 'REFUSED',
      form: 'reason',
      notWhoDid: ['open', 'approve'],
    },
    withdraw: { words: say('撤回', 'Withdraw'), from: ['APPROVING', 'SENT'], by: 'sender', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
