/**
 * Disposition of an unqualified member (不合格党员组织处置): hearing of the member, preliminary review by the committee, branch vote, then
 * approval. Ending a membership also needs the organisation department's approval. This is not a disciplinary procedure.
 */
import { departureOf } from '../engine/departure.ts'
import { procedure, say } from '../engine/procedure.ts'

const replyLimit = { within: 'MEM-TIMES.answer' } as const
const announcementLimit = { within: 'MEM-DISPOSAL-TIMES.announce' } as const
const terminationOptions = { PERSUADE: say('劝其退党', 'Asked to resign'), REMOVE: say('除名', 'Removal') }
const measure = {
  words: say('拟作什么处置？', 'What is proposed?'),
  short: say('处置方式', 'Measure'),
  type: 'one of',
  listed: true,
} as const
const textField = (zh: string, en: string, short = say(zh, en)) => ({ words: say(zh, en), short, type: 'text' }) as const
const grounds = textField('调查核实的事实是什么？', 'What was found, and verified?', say('事实', 'Facts'))
const isVoted = { words: say('已经表决', 'Was voted on'), type: 'yes/no', brought: true } as const
const announcementTargets = [{ when: "answers.measure == 'PERSUADE'", to: 'TO_PERSUADE' }, { to: 'TO_REMOVE' }] as const
const separationOfDuties = { notWhoDid: ['open', 'voted', 'notMended'] } as const

export const disposition = procedure({
  code: 'disposition',
  version: 1,
  words: say('不合格党员组织处置', 'Disposition of an unqualified member'),
  area: 'membership',
  about: say(
    '限期改正、劝其退党、除名。先听本人意见，党委预审，支部大会表决，再报批；本人可以申诉。纪律处分不在这里办。',
    'A time to mend, a request to resign, or removal. The member is heard, the committee looks first, the branch votes, then it is approved; the member may appeal. Discipline is not done here.',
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
      measure: { ...measure, options: { MEND: say('限期改正', 'A time to mend'), ...terminationOptions } },
      isVoted,
    },
    view: {
      view: {
        ...textField(
          '对这些事实和拟作的处置，本人有什么说明或申辩？',
          'What does the member say to these facts and the proposal?',
          say('本人意见', 'The member says'),
        ),
        why: say('作决定前必须听取本人的说明和申辩。', 'Nothing is decided before the member was heard.'),
      },
    },
    meeting: { vote: { ...textField('支部大会表决', 'Vote of the branch'), brought: true }, isVoted },
    end: { sum: { ...textField('申诉期限', 'Time to appeal'), brought: true } },
    removal: { measure: { ...measure, options: terminationOptions, brought: true } },
    time: { mendBy: { words: say('限期改正到哪天？', 'Until when?'), short: say('改正期限', 'Time to mend'), type: 'day', lies: 'ahead' } },
    again: { grounds, measure: { ...measure, options: terminationOptions } },
    reason: { reason: textField('为什么？', 'Why?', say('原因', 'Reason')) },
    appeal: {
      appeal: {
        ...textField('哪里不服，为什么？', 'What is disputed, and why?', say('申诉理由', 'Grounds of appeal')),
        why: say('受理的党组织按此复议。', 'The decision is looked at again on these grounds.'),
      },
    },
  },
  opens: { by: 'branch', form: 'ask', state: 'HEARING' },
  states: {
    HEARING: { words: say('待本人说明', 'The member is heard'), within: 'MEM-TIMES.answer', otherwise: 'silence' },
    LOOKING: { words: say('待党委预审', 'To be looked at by the committee'), ...replyLimit },
    MEETING: { words: say('待支部大会表决', 'To be voted on by the branch'), within: 'MEM-TIMES.meet' },
    ASKED: { words: say('待党委审批', 'To be approved by the committee'), ...replyLimit },
    ABOVE: { words: say('待组织部门批准', 'To be approved by the department'), ...replyLimit },
    TO_MEND: { words: say('待宣布限期改正', 'A time to mend is to be announced'), ...announcementLimit },
    TO_PERSUADE: { words: say('待劝其退党', 'To be asked to resign'), ...announcementLimit },
    TO_REMOVE: { words: say('待宣布除名', 'The removal is to be announced'), ...announcementLimit },
    DOUBTED: { words: say('支部建议不再处置，待组织部门决定', 'The branch would drop it; the department decides'), ...replyLimit },
    MENDING: {
      words: say('限期改正中', 'Mending'),
      until: 'mendBy',
      otherwise: 'timeUp',
      paper: say('限期改正通知书', 'Notice of a time to mend'),
      reads: ['{member}同志：', '经查：{grounds}', '{vote}。经上级党委批准，请于{mendBy}前改正。期间党员权利不受影响；期满由支部评议。'],
    },
    REVIEW: { words: say('期满待评议', 'To be reviewed'), within: 'MEM-DISPOSAL-TIMES.review' },
    ENDED: {
      words: say('已处置，可以申诉', 'Decided; open to appeal'),
      within: 'MEM-DISPOSAL-TIMES.appeal',
      otherwise: 'stands',
      paper: say('组织处置决定书', 'Decision on the membership'),
      reads: ['{member}：', '经查：{grounds}', '{vote}。经上级党组织批准，处置方式为{measure}，党籍自即日起终止。', '{sum}。'],
    },
    APPEALED: { words: say('待复议', 'The appeal is to be decided'), within: 'MEM-TIMES.meet' },
    FINAL: { words: say('已处置', 'Final'), end: 'done' },
    MENDED: { words: say('已改正', 'Mended'), paper: say('限期改正期满评议表', 'Review after a time to mend'), record: true, end: 'done' },
    OVERTURNED: {
      words: say('处置已撤销，党籍恢复', 'Overturned'),
      paper: say('撤销处置决定书', 'The decision is overturned'),
      record: true,
      end: 'refused',
    },
    DROPPED: { words: say('不予处置', 'No measure'), end: 'refused' },
  },
  steps: {
    answer: { words: say('说明或申辩', 'Answer'), from: 'HEARING', by: 'member', to: 'LOOKING', form: 'view', ...separationOfDuties },
    silence: { words: say('到期未说明', 'No answer in time'), from: 'HEARING', by: 'machine', to: 'LOOKING' },
    allow: {
      words: say('同意提交大会', 'It may go to the meeting'),
      from: 'LOOKING',
      by: 'committee',
      to: 'MEETING',
      ...separationOfDuties,
    },
    voted: {
      words: say('大会已通过，报党委', 'Passed: send it to the committee'),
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
      words: say('不予处置', 'No measure'),
      from: ['LOOKING', 'ASKED'],
      by: 'committee',
      to: 'DROPPED',
      form: 'reason',
      ...separationOfDuties,
    },
    deny: {
      words: say('不予处置', 'No measure'),
      from: ['ABOVE', 'DOUBTED'],
      by: 'department',
      to: 'DROPPED',
      form: 'reason',
      notWhoDid: [...separationOfDuties.notWhoDid, 'approve', 'doubt'],
    },
    doubt: {
      words: say('建议不再处置', 'Propose to drop it'),
      from: ['TO_PERSUADE', 'TO_REMOVE'],
      by: 'branch',
      to: 'DOUBTED',
      form: 'reason',
      judges: true,
      anytime: true,
      most: 3,
    },
    insist: {
      words: say('仍按原决定办', 'The decision stands'),
      from: 'DOUBTED',
      by: 'department',
      to: announcementTargets,
      form: 'reason',
      notWhoDid: [...separationOfDuties.notWhoDid, 'approve', 'doubt'],
    },
    giveTime: {
      words: say('宣布限期改正', 'Announce the time to mend'),
      from: 'TO_MEND',
      by: 'branch',
      to: 'MENDING',
      form: 'time',
      judges: true,
    },
    resigned: {
      words: say('本人同意退党', 'The member resigns'),
      from: 'TO_PERSUADE',
      by: 'branch',
      to: 'ENDED',
      form: 'end',
    },
    stays: {
      words: say('劝而不退，改提除名', 'Will not resign: propose removal'),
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
    timeUp: { words: say('改正期满', 'The time is over'), from: 'MENDING', by: 'machine', to: 'REVIEW' },
    mended: { words: say('已经改正', 'Has mended'), from: 'REVIEW', by: 'branch', to: 'MENDED', form: 'reason' },
    notMended: { words: say('仍未改正', 'Has not mended'), from: 'REVIEW', by: 'branch', to: 'HEARING', form: 'again', most: 1 },
    appeal: {
      words: say('申诉', 'Appeal'),
      from: 'ENDED',
      by: 'member',
      to: 'APPEALED',
      form: 'appeal',
      anytime: true,
      notWhoDid: [...separationOfDuties.notWhoDid, 'resigned', 'removed'],
    },
    stands: { words: say('申诉期满', 'No appeal in time'), from: 'ENDED', by: 'machine', to: 'FINAL' },
    uphold: {
      words: say('维持原决定', 'Uphold it'),
      from: 'APPEALED',
      by: 'department',
      to: 'FINAL',
      form: 'reason',
      notWhoDid: [...separationOfDuties.notWhoDid, 'confirm'],
    },
    overturn: {
      words: say('撤销处置', 'Overturn it'),
      from: 'APPEALED',
      by: 'department',
      to: 'OVERTURNED',
      form: 'reason',
      notWhoDid: [...separationOfDuties.notWhoDid, 'confirm'],
    },
    withdraw: {
      words: say('不再处置', 'Drop it'),
      from: ['HEARING', 'LOOKING', 'MEETING'],
      by: 'branch',
      when: '!answers.isVoted',
      judges: true,
      to: 'DROPPED',
      form: 'reason',
      anytime: true,
    },
    revoke: {
      words: say('终止处置', 'End it'),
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
