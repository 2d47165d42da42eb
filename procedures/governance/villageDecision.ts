/**
 * 四议两公开: a village's major matter passes four meetings, and its resolution and result are disclosed. The three party meetings are
 * selected from confirmed records. The villagers' assembly is not a party meeting, so it is recorded here.
 */
import { type Field, type Form, procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'

const within = 'DECISION-TIMES.discuss'
const count = { type: 'number', between: [1, 100_000] } as const
const passed = { words: say('是否通过', 'Passed'), type: 'yes/no', brought: true } as const satisfies Field
const publisher = { words: say('公布单位全称', 'Publisher’s full name'), type: 'text' } as const satisfies Field
const overseen = { words: say('监督委员会审核人', 'Supervisory reviewer'), type: 'text' } as const satisfies Field

/** The form of a party meeting's stage. server/modules/party-life/decisions supplies the choices, `meeting` and `passed`. */
const meetingForm = (step: string): Form => ({
  [step]: {
    words: say('会议议题（记录已确认）', 'Agenda item of a confirmed record'),
    short: say('会议议题', 'Agenda item'),
    type: 'entry',
    among: { found: `decisions.${step}` },
  },
  meeting: { words: say('关联会议', 'Linked meeting'), type: 'own', brought: true },
  passed,
})
const ifPassed = <State extends string>(to: State) => [{ when: 'answers.passed', to }, { to: 'REJECTED' }] as const
const linkMeeting = { words: say('关联会议记录', 'Link meeting record'), by: 'village' } as const
const byDisclosure = { by: 'machine', anytime: true } as const
const cancelled = { words: say('公告已取消', 'Disclosure cancelled'), ...byDisclosure, most: 99 } as const

export const villageDecision = procedure({
  code: 'village-decision',
  version: 1,
  area: 'governance',
  words: say('四议两公开', 'Major village decisions'),
  about: say(
    '村级重大事项经党组织提议、“两委”商议、党员大会审议、村民（代表）会议决议，决议和实施结果向群众公开。',
    'A major matter passes the branch committee, both committees, the members and the villagers. The resolution and its result are disclosed.',
  ),
  basis: 'DECISION-TIMES',
  sides: { village: { may: 'take:case' }, machine: 'machine' },
  forms: {
    matter: {
      title: { words: say('事项名称', 'Matter'), type: 'text', listed: true },
      text: { words: say('事项内容', 'Details'), type: 'text' },
      budget: {
        words: say('预算金额（元）', 'Budget (yuan)'),
        short: say('预算金额', 'Budget'),
        type: 'money',
        optional: true,
        listed: true,
      },
    },
    propose: meetingForm('propose'),
    consult: meetingForm('consult'),
    review: { ...meetingForm('review'), lacksVote: { ...passed, words: say('未记录表决', 'No vote recorded') } },
    vote: { membersAgree: { words: say('党员大会赞成人数', 'Members in favour'), ...count, between: [0, 100_000] }, passed },
    assembly: {
      assembly: {
        words: say('会议形式', 'Kind of assembly'),
        type: 'one of',
        options: {
          DELEGATES: say('村（居）民代表会议', 'Assembly of representatives'),
          HOUSEHOLDS: say('村（居）民会议（户代表）', 'Assembly of households'),
          ADULTS: say('村（居）民会议', 'Assembly of all adults'),
        },
      },
      heldOn: { words: say('召开日期', 'Date'), type: 'day', lies: 'back' },
      expected: { words: say('应到人数', 'Expected'), ...count },
      present: { words: say('实到人数', 'Present'), ...count },
      agree: { words: say('赞成人数', 'Votes in favour'), ...count, between: [0, 100_000] },
      minutes: { words: say('会议记录和签到表', 'Minutes and attendance sheet'), type: 'files', optional: true },
      passed,
    },
    announcement: {
      publisher,
      overseen,
      dueOn: { words: say('计划完成日期', 'Target date'), type: 'day', lies: 'ahead' },
    },
    // As published, with any corrections made in the disclosure.
    published: { publisher: { ...publisher, brought: true }, overseen: { ...overseen, brought: true } },
    outcome: {
      result: { words: say('实施结果', 'Result'), type: 'text' },
      spent: { words: say('实际支出（元）', 'Actual cost (yuan)'), short: say('实际支出', 'Actual cost'), type: 'money', optional: true },
      files: { words: say('照片或清单', 'Photos or lists'), type: 'files', optional: true },
      overseen,
    },
    reason: { reason: { words: say('终止原因', 'Reason'), type: 'text' } },
  },
  voiding: { remedy: remedies.decided },
  opens: { by: 'village', form: 'matter', state: 'PROPOSING' },
  states: {
    PROPOSING: { words: say('待党组织提议', 'Awaiting proposal'), within },
    CONSULTING: { words: say('待“两委”商议', 'Awaiting both committees'), within },
    REVIEWING: { words: say('待党员大会审议', 'Awaiting the members’ meeting'), within },
    COUNTING: { words: say('待补录党员大会表决', 'Awaiting the members’ vote count'), within },
    RESOLVING: { words: say('待村民（代表）会议决议', 'Awaiting the villagers’ assembly'), within },
    RESOLVED: { words: say('待公开决议', 'Resolution to be disclosed'), within: 'DECISION-TIMES.answer' },
    // In both states without a limit, the disclosure's own case has the task and the deadline.
    ANNOUNCING: { words: say('决议公告待发布', 'Resolution notice not yet published'), untimed: true },
    DOING: { words: say('实施中', 'In progress'), until: 'dueOn' },
    REPORTING: { words: say('结果公告待发布', 'Result notice not yet published'), untimed: true },
    DONE: { words: say('已办结', 'Completed'), end: 'done' },
    REJECTED: { words: say('未通过', 'Not passed'), end: 'refused' },
    DROPPED: { words: say('已终止', 'Terminated'), end: 'withdrawn' },
  },
  steps: {
    propose: { ...linkMeeting, from: 'PROPOSING', to: ifPassed('CONSULTING'), form: 'propose' },
    consult: { ...linkMeeting, from: 'CONSULTING', to: ifPassed('REVIEWING'), form: 'consult' },
    review: {
      ...linkMeeting,
      from: 'REVIEWING',
      to: [{ when: 'answers.lacksVote', to: 'COUNTING' }, ...ifPassed('RESOLVING')],
      form: 'review',
    },
    countVote: { words: say('补录表决', 'Add the vote'), from: 'COUNTING', by: 'village', to: ifPassed('RESOLVING'), form: 'vote' },
    resolve: { words: say('登记决议', 'Record resolution'), from: 'RESOLVING', by: 'village', to: ifPassed('RESOLVED'), form: 'assembly' },
    announce: {
      words: say('公开决议', 'Disclose resolution'),
      from: 'RESOLVED',
      by: 'village',
      to: 'ANNOUNCING',
      form: 'announcement',
      again: true,
    },
    announcePublished: {
      words: say('决议已公开', 'Resolution disclosed'),
      ...byDisclosure,
      from: 'ANNOUNCING',
      to: 'DOING',
      form: 'published',
    },
    announceCancelled: { ...cancelled, from: 'ANNOUNCING', to: 'RESOLVED' },
    report: { words: say('公开实施结果', 'Disclose result'), from: 'DOING', by: 'village', to: 'REPORTING', form: 'outcome', again: true },
    reportPublished: { words: say('实施结果已公开', 'Result disclosed'), ...byDisclosure, from: 'REPORTING', to: 'DONE' },
    reportCancelled: { ...cancelled, from: 'REPORTING', to: 'DOING' },
    correct: {
      words: say('修改事项', 'Edit matter'),
      from: ['PROPOSING', 'CONSULTING', 'REVIEWING'],
      by: 'village',
      to: 'same',
      form: 'matter',
      anytime: true,
    },
    restart: {
      words: say('重新关联会议', 'Link the meetings again'),
      from: ['CONSULTING', 'REVIEWING', 'COUNTING', 'RESOLVING', 'RESOLVED'],
      by: 'village',
      to: 'PROPOSING',
      anytime: true,
      most: 3,
    },
    drop: {
      words: say('终止', 'Terminate'),
      from: ['PROPOSING', 'CONSULTING', 'REVIEWING', 'COUNTING', 'RESOLVING', 'RESOLVED', 'DOING'],
      by: 'village',
      to: 'DROPPED',
      form: 'reason',
      anytime: true,
    },
  },
  whole: [],
})
