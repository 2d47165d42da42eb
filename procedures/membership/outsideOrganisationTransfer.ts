/** Transfers of a whole organisation to or from a committee outside the platform (整建制转出, 整建制转入), with a paper letter and receipt. */
import { procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { area, distance, reason, receipt, suppliedField } from './transfer.ts'
import { letterHeading } from './transferIn.ts'

const sides = { committee: { may: 'decide:case' }, department: { may: 'agree:change', above: true } } as const
const moving = { short: say('党组织', 'Organisation'), type: 'entry', among: { places: true }, listed: true } as const
const count = { words: say('党员人数', 'Members'), type: 'number', between: [0, 1_000_000] } as const
const approving = {
  words: say('待组织部门审批', 'Awaiting department approval'),
  within: 'TRF-TIMES.decide',
  followedBy: ['committee'],
} as const
const failedStates = {
  REFUSED: { words: say('未通过', 'Rejected'), end: 'refused' },
  WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
} as const
const decline = { words: say('不同意', 'Reject'), from: 'APPROVING', by: 'department', to: 'REFUSED', form: 'reason' } as const

export const transferWholeOut = procedure({
  code: 'transfer-whole-out',
  version: 1,
  words: say('整建制转往外地', 'Organisation transfer to elsewhere'),
  about: say(
    '党组织连同全体党员转至本平台以外的党委。登记回执后，党员转出名册，党组织仅保留历史记录；请先导出名册交给对方。',
    'Transfers an organisation and its members to a committee outside this platform. Only its history remains after the receipt, so export the roster first.',
  ),
  basis: 'TRF-COMMITTEE',
  once: 'at a time',
  sides,
  forms: {
    ask: {
      moving: { ...moving, words: say('哪个党组织要转？', 'Which organisation is transferring?') },
      area,
      addressee: { words: say('接收党委全称', 'Full name of the receiving committee'), type: 'text', listed: true },
      documentNo: { words: say('依据文件的文号', 'Document number'), type: 'text' },
      distance,
    },
    letter: {
      count: { ...count, brought: true },
      names: suppliedField('党员名单', 'Member list'),
      validUntil: suppliedField('有效期至', 'Valid until', 'day'),
    },
    receipt,
    reason,
  },
  voiding: { remedy: remedies.decided },
  opens: { by: 'committee', form: 'ask', state: 'APPROVING', words: say('申请转接', 'Transfer requested') },
  states: {
    APPROVING: approving,
    AWAY: {
      words: say('已开具介绍信，待回执', 'Letter issued, awaiting receipt'),
      until: 'validUntil',
      paper: say('整建制转接介绍信', 'Whole-organisation transfer letter'),
      reads: [
        '{addressee}：',
        '根据{documentNo}，{moving}连同党员{count}名整建制转往你处，请予接收，并将回执寄回{@}。',
        '党员名单：{names}。',
        '本介绍信有效期至{validUntil}。',
      ],
    },
    RECEIPTED: { words: say('已收回执，转接完成', 'Receipt received, transfer completed'), end: 'done' },
    ...failedStates,
  },
  steps: {
    approve: {
      words: say('同意转出', 'Approve'),
      from: 'APPROVING',
      by: 'department',
      to: 'AWAY',
      form: 'letter',
      notWhoDid: ['open', 'reissue'],
    },
    decline: { ...decline, notWhoDid: ['open', 'reissue'] },
    receipt: { words: say('登记回执', 'Record receipt'), from: 'AWAY', by: 'committee', to: 'RECEIPTED', form: 'receipt' },
    reissue: {
      words: say('申请重开', 'Request a new letter'),
      from: 'AWAY',
      by: 'committee',
      to: 'APPROVING',
      form: 'reason',
      anytime: true,
      most: 9,
    },
    withdraw: { words: say('撤回', 'Withdraw'), from: ['APPROVING', 'AWAY'], by: 'committee', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})

export const transferWholeIn = procedure({
  code: 'transfer-whole-in',
  version: 1,
  words: say('外地整建制转入', 'Organisation transfer from elsewhere'),
  about: say(
    '请先补录转入的党组织并导入其党员名册，再登记介绍信。组织部门批准后，党员自接收日期起计为整建制转入。',
    'Enter the organisation and import its roster, then register the letter. After approval, its members count as transferred in on the acceptance date.',
  ),
  basis: 'TRF-COMMITTEE',
  once: 'at a time',
  sides,
  forms: {
    letter: {
      moving: {
        ...moving,
        words: say('转入的是哪个党组织？请先补录该组织并导入名册。', 'Which organisation? Enter it and import its roster first.'),
      },
      ...letterHeading,
      area,
      count,
      receivedOn: {
        words: say('接收日期', 'Acceptance date'),
        type: 'day',
        lies: 'back',
        must: {
          hold: 'answers.receivedOn >= answers.issuedOn',
          says: say('接收日期不能早于介绍信开具日期', 'The acceptance date cannot be before the letter’s issue date'),
        },
      },
      distance,
    },
    arrival: { receiptBy: suppliedField('回执寄出期限', 'Receipt deadline', 'day') },
    reason,
  },
  voiding: { remedy: remedies.decided },
  opens: { by: 'committee', form: 'letter', state: 'APPROVING', words: say('登记介绍信', 'Letter registered') },
  states: {
    APPROVING: approving,
    ARRIVED: {
      words: say('已接收，待寄回执', 'Accepted, receipt to be sent'),
      until: 'receiptBy',
      paper: say('整建制转接回执', 'Whole-organisation transfer receipt'),
      reads: ['{issuer}：', '你处介绍信（编号{letterNo}）收悉。{moving}连同党员{count}名已于{receivedOn}整建制转入{@}，特此回复。'],
    },
    DONE: { words: say('回执已寄出，转接完成', 'Receipt sent, transfer completed'), end: 'done' },
    ...failedStates,
  },
  steps: {
    approve: {
      words: say('同意接收', 'Approve'),
      from: 'APPROVING',
      by: 'department',
      to: 'ARRIVED',
      form: 'arrival',
      notWhoDid: ['open'],
    },
    decline: { ...decline, notWhoDid: ['open'] },
    reply: { words: say('确认寄出回执', 'Confirm receipt sent'), from: 'ARRIVED', by: 'committee', to: 'DONE' },
    withdraw: { words: say('撤回', 'Withdraw'), from: 'APPROVING', by: 'committee', to: 'WITHDRAWN', anytime: true },
  },
  whole: [],
})
