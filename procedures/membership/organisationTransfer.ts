/**
 * Transfer of an organisation with all its members to another committee (整建制转接). The sending committee, its organisation department
 * and the receiving committee must agree. Members do not need to act.
 */
import { procedure, say } from '../engine/procedure.ts'
import { committee, suppliedField, reason } from './transfer.ts'

export const transferWhole = procedure({
  code: 'transfer-whole',
  version: 1,
  words: say('整建制转接', 'Transfer of a whole organisation'),
  about: say(
    '一个党组织连同全体党员转到另一个党委，可以跨县。组织部门同意、对方接收后生效，党员不用逐个办理。',
    'An organisation goes to another committee with all its members, also in another county. It holds once the department has approved and the receiver accepted; no member need do anything.',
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
        words: say('哪个党组织要转？', 'Which organisation goes?'),
        short: say('党组织', 'Organisation'),
        type: 'entry',
        among: { places: true },
        listed: true,
      },
      committee,
      documentNo: {
        words: say('依据的文件是什么文号？', 'What is the number of the document?'),
        short: say('文号', 'Document'),
        type: 'text',
      },
    },
    letter: {
      count: { ...suppliedField('党员人数', 'Members', 'number'), between: [0, 1_000_000] },
      names: suppliedField('党员名单', 'Their names'),
    },
    reason,
  },
  opens: { by: 'sender', form: 'ask', state: 'APPROVING', words: say('申请转接', 'Asked for') },
  states: {
    APPROVING: { words: say('等组织部门审批', 'The department decides'), within: 'TRF-TIMES.decide', followedBy: ['sender'] },
    SENT: {
      words: say('等接收党委接收', 'The receiving committee answers'),
      within: 'TRF-TIMES.answer',
      followedBy: ['sender'],
      paper: say('整建制转接介绍信', 'Letter for a whole organisation'),
      reads: ['{committee}：', '根据{documentNo}，{moving}连同党员{count}名整建制转往你处，请予接收。', '党员名单：{names}。'],
    },
    ARRIVED: { words: say('已接收，转接完成', 'Accepted; the transfer is done'), end: 'done' },
    REFUSED: { words: say('没有转成', 'Refused'), end: 'refused' },
    WITHDRAWN: { words: say('不转了', 'Called off'), end: 'withdrawn' },
  },
  steps: {
    approve: { words: say('同意转出', 'Approve'), from: 'APPROVING', by: 'department', to: 'SENT', form: 'letter', notWhoDid: ['open'] },
    decline: { words: say('不同意', 'Refuse'), from: 'APPROVING', by: 'department', to: 'REFUSED', form: 'reason', notWhoDid: ['open'] },
    accept: { words: say('整建制接收', 'Accept them all'), from: 'SENT', by: 'receiver', to: 'ARRIVED', notWhoDid: ['open', 'approve'] },
    refuse: {
      words: say('不能接收', 'Cannot accept'),
      from: 'SENT',
      by: 'receiver',
      to: 'REFUSED',
      form: 'reason',
      notWhoDid: ['open', 'approve'],
    },
    withdraw: { words: say('不转了', 'Withdraw'), from: ['APPROVING', 'SENT'], by: 'sender', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
