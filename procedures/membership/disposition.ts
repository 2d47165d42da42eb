/**
 * Disposition of an unqualified member (不合格党员组织处置): hearing of the member, preliminary review by the committee, branch vote, then
 * approval. Ending a membership also needs the organisation department's approval. This is not a disciplinary procedure.
 */
import { departureOf } from '../engine/departure.ts'
import { procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

const replyLimit = { within: 'MEM-TIMES.answer' } as const
const announcementLimit = { within: 'MEM-DISPOSAL-TIMES.announce' } as const
const terminationOptions = { PERSUADE: say('劝其退党', 'Advise to resign'), REMOVE: say('除名', 'Removal') }
const measure = {
  words: say('拟作什么处置？', 'What is proposed?'),
  short: say('处置方式', 'Measure'),
  type: 'one of',
  listed: true,
} as const
const textField = (zh: string, en: string, short = say(zh, en)) => ({ words: say(zh, en), short, type: 'text' }) as const
const grounds = textField('调查核实的事实是什么？', 'What facts were verified?', say('调查核实情况', 'Verified facts'))
const isVoted = { words: say('已表决', 'Vote taken'), type: 'yes/no', brought: true } as const
const announcementTargets = [{ when: "answers.measure == 'PERSUADE'", to: 'TO_PERSUADE' }, { to: 'TO_REMOVE' }] as const
const separationOfDuties = { notWhoDid: ['open', 'voted', 'notMended'] } as const

export const disposition = procedure({
  code: 'disposition',
  version: 1,
  words: say('不合格党员组织处置', 'Disposition of an unqualified member'),
  area: 'membership',
  about: say(
    '办理限期改正、劝其退党、除名，不含纪律处分。须经听取本人意见、党委预审、支部大会表决后报批，本人可申诉。',
    'Covers correction periods, advice to resign and removal, but not disciplinary sanctions. Requires a member statement, preliminary review, branch vote and approval. The member may appeal.',
  ),
  basis: 'MEM-DISPOSAL',
  sides: {
    branch: { may: 'assess:member' },
    member: { named: 'member' },
    committee: { may: 'decide:case', above: true },
    department: { may: 'approve:organisation', above: true },
    machine: 'machine',
  },
  forms: {
    ask: {
      member: { words: say('哪位党员？', 'Which member?'), short: say('姓名', 'Name'), type: 'member', listed: true },
      grounds,
      measure: { ...measure, options: { MEND: say('限期改正', 'Correction period'), ...terminationOptions } },
      isVoted,
    },
    view: {
      view: {
        ...textField(
          '对这些事实和拟作的处置，本人有什么说明或申辩？',
          'What is the member’s response to the facts and proposed measure?',
          say('本人意见', 'Member’s statement'),
        ),
        why: say('作出决定前须听取本人说明和申辩。', 'The member must be heard before a decision is made.'),
      },
    },
    meeting: { vote: { ...textField('支部大会表决', 'Branch vote'), brought: true }, isVoted },
    end: { sum: { ...textField('申诉期限', 'Appeal period'), brought: true } },
    removal: { measure: { ...measure, options: terminationOptions, brought: true } },
    time: {
      mendBy: { words: say('限期改正到哪天？', 'Until when?'), short: say('改正期限', 'Correction deadline'), type: 'day', lies: 'ahead' },
    },
    again: { grounds, measure: { ...measure, options: terminationOptions } },
    reason: { reason: textField('为什么？', 'Why?', say('原因', 'Reason')) },
    appeal: {
      appeal: {
        ...textField('哪里不服，为什么？', 'What is disputed, and why?', say('申诉理由', 'Grounds of appeal')),
        why: say('用于党组织复议。', 'Used to review the decision.'),
      },
    },
  },
  voiding: { remedy: remedies.decided },
  opens: { by: 'branch', form: 'ask', state: 'HEARING' },
  correction: {
    remedy: say(
      '组织处置决定不能按录入错误撤销。申诉期内的，由本人申诉；已过申诉期的，凭上级决定在党员信息中更正党籍状态。',
      'A disposition is no entry error. The member can appeal in time. After that, correct the status in their record, citing the superior’s decision.',
    ),
  },
  states: {
    HEARING: { words: say('待本人说明', 'Awaiting member’s statement'), within: 'MEM-TIMES.answer', otherwise: 'silence' },
    LOOKING: { words: say('待党委预审', 'Awaiting preliminary review'), ...replyLimit },
    MEETING: { words: say('待支部大会表决', 'Awaiting branch vote'), within: 'MEM-TIMES.meet' },
    ASKED: { words: say('待党委审批', 'Awaiting committee approval'), ...replyLimit },
    ABOVE: { words: say('待组织部门批准', 'Awaiting department approval'), ...replyLimit },
    TO_MEND: { words: say('待宣布限期改正', 'Correction period to be announced'), ...announcementLimit },
    TO_PERSUADE: { words: say('待劝其退党', 'Advice to resign pending'), ...announcementLimit },
    TO_REMOVE: { words: say('待宣布除名', 'Removal to be announced'), ...announcementLimit },
    DOUBTED: { words: say('支部建议不再处置，待组织部门决定', 'Discontinuation awaiting department decision'), ...replyLimit },
    MENDING: {
      words: say('限期改正中', 'In correction period'),
      until: 'mendBy',
      otherwise: 'timeUp',
      paper: say('限期改正通知书', 'Correction notice'),
      reads: ['{member}同志：', '经查：{grounds}', '{vote}。经上级党委批准，请于{mendBy}前改正。期间党员权利不受影响；期满由支部评议。'],
    },
    REVIEW: { words: say('期满待评议', 'Awaiting review'), within: 'MEM-DISPOSAL-TIMES.review' },
    ENDED: {
      words: say('已处置（申诉期内）', 'Decided; open to appeal'),
      within: 'MEM-DISPOSAL-TIMES.appeal',
      otherwise: 'stands',
      paper: say('组织处置决定书', 'Disposition decision'),
      reads: ['{member}：', '经查：{grounds}', '{vote}。经上级党组织批准，处置方式为{measure}，党籍自即日起终止。', '{sum}。'],
    },
    APPEALED: { words: say('待复议', 'Awaiting appeal review'), within: 'MEM-TIMES.meet' },
    FINAL: { words: say('已处置', 'Final'), end: 'done' },
    MENDED: { words: say('已改正', 'Corrected'), paper: say('限期改正期满评议表', 'Correction period review'), record: true, end: 'done' },
    OVERTURNED: {
      words: say('已撤销处置并恢复党籍', 'Overturned'),
      paper: say('撤销处置决定书', 'Revocation decision'),
      record: true,
      end: 'refused',
    },
    DROPPED: { words: say('已决定不予处置', 'No action taken'), end: 'refused' },
  },
  steps: {
    answer: {
      words: say('提交说明或申辩', 'Submit statement'),
      from: 'HEARING',
      by: 'member',
      to: 'LOOKING',
      form: 'view',
      ...separationOfDuties,
    },
    silence: { words: say('逾期未说明', 'No statement by deadline'), from: 'HEARING', by: 'machine', to: 'LOOKING' },
    allow: {
      words: say('同意提交大会', 'Approve for general meeting'),
      from: 'LOOKING',
      by: 'committee',
      to: 'MEETING',
      ...separationOfDuties,
    },
    voted: {
      words: say('上报大会决议', 'Submit resolution'),
      from: 'MEETING',
      by: 'branch',
      to: 'ASKED',
      form: 'meeting',
    },
    approve: {
      words: say('批准', 'Approve'),
      from: 'ASKED',
      by: 'committee',
      to: [{ when: "answers.measure == 'MEND'", to: 'TO_MEND' }, { to: 'ABOVE' }],
      ...separationOfDuties,
    },
    confirm: {
      words: say('批准', 'Approve'),
      from: 'ABOVE',
      by: 'department',
      to: announcementTargets,
      notWhoDid: [...separationOfDuties.notWhoDid, 'approve'],
    },
    drop: {
      words: say('不予处置', 'Take no action'),
      from: ['LOOKING', 'ASKED'],
      by: 'committee',
      to: 'DROPPED',
      form: 'reason',
      ...separationOfDuties,
    },
    deny: {
      words: say('不予处置', 'Take no action'),
      from: ['ABOVE', 'DOUBTED'],
      by: 'department',
      to: 'DROPPED',
      form: 'reason',
      notWhoDid: [...separationOfDuties.notWhoDid, 'approve', 'doubt'],
    },
    doubt: {
      words: say('建议不再处置', 'Propose discontinuation'),
      from: ['TO_PERSUADE', 'TO_REMOVE'],
      by: 'branch',
      to: 'DOUBTED',
      form: 'reason',
      judges: true,
      anytime: true,
      most: 3,
    },
    insist: {
      words: say('按原决定执行', 'Proceed as decided'),
      from: 'DOUBTED',
      by: 'department',
      to: announcementTargets,
      form: 'reason',
      notWhoDid: [...separationOfDuties.notWhoDid, 'approve', 'doubt'],
    },
    giveTime: {
      words: say('宣布限期改正', 'Announce correction period'),
      from: 'TO_MEND',
      by: 'branch',
      to: 'MENDING',
      form: 'time',
      judges: true,
    },
    resigned: {
      words: say('登记本人同意退党', 'Record resignation'),
      from: 'TO_PERSUADE',
      by: 'branch',
      to: 'ENDED',
      form: 'end',
    },
    stays: {
      words: say('提请除名（劝而不退）', 'Propose removal (refuses to resign)'),
      from: 'TO_PERSUADE',
      by: 'branch',
      to: 'MEETING',
      form: 'removal',
      most: 1,
    },
    removed: {
      words: say('宣布除名', 'Announce the removal'),
      from: 'TO_REMOVE',
      by: 'branch',
      to: 'ENDED',
      form: 'end',
    },
    timeUp: { words: say('改正期满', 'Correction period ended'), from: 'MENDING', by: 'machine', to: 'REVIEW' },
    mended: { words: say('认定已改正', 'Mark as corrected'), from: 'REVIEW', by: 'branch', to: 'MENDED', form: 'reason' },
    notMended: { words: say('认定未改正', 'Mark as not corrected'), from: 'REVIEW', by: 'branch', to: 'HEARING', form: 'again', most: 1 },
    appeal: {
      words: say('申诉', 'Appeal'),
      from: 'ENDED',
      by: 'member',
      to: 'APPEALED',
      form: 'appeal',
      anytime: true,
      notWhoDid: [...separationOfDuties.notWhoDid, 'resigned', 'removed'],
    },
    stands: { words: say('申诉期满', 'Appeal period ended'), from: 'ENDED', by: 'machine', to: 'FINAL' },
    uphold: {
      words: say('维持原决定', 'Uphold decision'),
      from: 'APPEALED',
      by: 'department',
      to: 'FINAL',
      form: 'reason',
      notWhoDid: [...separationOfDuties.notWhoDid, 'confirm'],
    },
    overturn: {
      words: say('撤销处置', 'Overturn decision'),
      from: 'APPEALED',
      by: 'department',
      to: 'OVERTURNED',
      form: 'reason',
      notWhoDid: [...separationOfDuties.notWhoDid, 'confirm'],
    },
    withdraw: {
      words: say('撤回处置', 'Withdraw'),
      from: ['HEARING', 'LOOKING', 'MEETING'],
      by: 'branch',
      when: '!answers.isVoted',
      judges: true,
      to: 'DROPPED',
      form: 'reason',
      anytime: true,
    },
    revoke: {
      words: say('终止处置', 'Terminate'),
      from: ['HEARING', 'MEETING', 'TO_MEND', 'MENDING', 'REVIEW'],
      by: 'committee',
      to: 'DROPPED',
      form: 'reason',
      anytime: true,
      judges: true,
    },
    depart: {
      ...departureOf('member'),
      onlyIfFormer: true,
      from: ['HEARING', 'LOOKING', 'MEETING', 'ASKED', 'ABOVE', 'TO_MEND', 'TO_PERSUADE', 'TO_REMOVE', 'DOUBTED', 'MENDING', 'REVIEW'],
      to: 'DROPPED',
    },
  },
  whole: [],
})
