/**
 * Resident's report (随手拍). The county centre assigns it to a unit, the unit fixes the problem, and the reporter confirms the result.
 * Each unit may return it once, naming the responsible unit. On the third return, the party committee assigns it. Source: GB/T 30428;
 * 北京市接诉即办工作条例 12, 14, 17, 23.
 */
import { type Form, procedure, say } from '../engine/procedure.ts'
import { categories, ownerships, timeUnits, handlingUnits } from './catalogue.ts'

const options = Object.fromEntries(categories.map(({ code, words }) => [code, words]))
const locationPurpose = say('办理的人好找到它。', 'So that whoever comes finds it.')

/** The fields that the reporter fills in, shared by reports and complaints about a person. */
export const reporterFields = {
  what: { words: say('怎么回事', 'What is wrong'), type: 'text', optional: true, why: locationPurpose },
  photos: { words: say('照片和录音', 'Photos and voice'), type: 'files', optional: true, why: locationPurpose },
  address: { words: say('具体位置', 'Where exactly'), type: 'text', optional: true, why: locationPurpose },
  called: { words: say('化名', 'Pseudonym'), type: 'text', optional: true, why: say('答复时好称呼您。', 'To address you by.') },
  mediaUrls: { words: say('外部照片链接', 'External photo links'), type: 'text', optional: true, brought: true },
} as const satisfies Form

const to = { words: say('交给谁办？', 'Who sees to it?'), type: 'one of', options: handlingUnits } as const
const final = { words: say('不能再退回', 'Cannot be returned'), type: 'yes/no', brought: true } as const

const mentions = { words: say('提到了工作人员', 'It speaks of an official'), type: 'yes/no', brought: true } as const

/** The assigned unit and time limit, from the county's routing rules at the time of assignment. */
const assignmentFields = {
  unit: { words: say('承办单位', 'Unit'), type: 'entry', brought: true },
  time: { words: say('时限', 'Time'), type: 'number', brought: true },
  timeIn: { words: say('时限单位', 'Unit of time'), type: 'one of', options: timeUnits, brought: true },
  final,
} as const satisfies Form

/** Builds a form with one note. The reporter and all residents who follow the report can read it. */
const noteForm = (zh: string, en: string) =>
  ({
    note: {
      words: say(`${zh}反映人和关注的居民都看得到，别写人名`, `${en} Residents who follow it read this: no names`),
      short: say('说明', 'Note'),
      type: 'text',
    },
  }) as const

const inProgressStates = ['ASSIGNED', 'POSTPONED'] as const

export const report = procedure({
  code: 'report',
  version: 1,
  area: 'governance',
  words: say('随手拍', 'Snap and report'),
  about: say('拍一张照片，该管的单位来办，办完告诉您。', 'Take a photo; the unit that answers for it sees to it and tells you.'),
  basis: 'HOT-OBJECT',
  sealed: true,
  clearedBy: 'vouch',
  watchedBy: 'centre',
  page: '/reports',
  sides: {
    centre: { matter: 'ANY', level: 'COUNTY' },
    unit: { may: 'take:case', whose: 'unit' },
    committee: { may: 'take:case', whose: 'committee' },
    reporter: 'applicant',
    machine: 'machine',
  },
  forms: {
    report: {
      category: {
        words: say('类别', 'Category'),
        type: 'one of',
        options,
        listed: true,
        why: say('好交给该管的单位。', 'To find who answers for it.'),
      },
      ...reporterFields,
      village: { words: say('村（社区）', 'Village or community'), type: 'text', brought: true, listed: true },
      mentions,
    },
    vouch: { mentions },
    dispatch: {
      category: { words: say('是哪一类？', 'What is it?'), type: 'one of', options },
      ownership: { words: say('在谁的地方？', 'On whose ground?'), type: 'one of', options: ownerships },
      to: { ...to, words: say('交给谁办？不选就按派单规则', 'Who sees to it? By the rules if left empty'), optional: true },
      ...assignmentFields,
    },
    notOurs: {
      ...noteForm('为什么不归本单位管？', 'Why is it not yours?'),
      to: { ...to, words: say('该由谁办？', 'Whose is it?') },
      contested: { words: say('对方已退回过', 'They have returned it before'), type: 'yes/no', brought: true },
    },
    given: assignmentFields,
    joint: { committee: { words: say('牵头定责', 'Decides'), type: 'entry', brought: true } },
    assign: { to, ...noteForm('会商的结论是什么？', 'What was agreed?'), ...assignmentFields },
    news: noteForm('现在怎么样了？', 'How do things stand?'),
    reason: noteForm('为什么？', 'Why?'),
    later: {
      ...noteForm('为什么现在办不了？', 'Why not now?'),
      until: { words: say('哪天能办好？', 'By which day?'), type: 'day', notBefore: 'today' },
    },
    fix: {
      ...noteForm('做了什么？', 'What was done?'),
      after: { words: say('在同一位置拍的照片', 'A photo at the same place'), type: 'files', optional: true },
      final,
    },
    elsewhere: {
      owner: { words: say('该找谁？写明单位和电话', 'Whose is it? Name and telephone'), type: 'text' },
      ...noteForm('为什么？', 'Why?'),
    },
    duplicate: { original: { words: say('和哪一件重复？填编号', 'The number of the same report'), type: 'text' } },
    relocate: {
      station: {
        words: say('实际在哪个村（社区）？选它的服务站', 'Where is it really? Choose the station there'),
        type: 'entry',
        among: { register: 'stations', anywhere: true },
      },
      village: { words: say('村（社区）', 'Village or community'), type: 'text', brought: true },
      abroad: { words: say('在别的县', 'In another county'), type: 'yes/no', brought: true },
      mentions,
    },
    verdict: {
      verdict: {
        words: say('满意吗？', 'Are you satisfied?'),
        type: 'one of',
        options: { GOOD: say('满意', 'Satisfied'), FAIR: say('基本满意', 'More or less'), BAD: say('不满意', 'Not satisfied') },
        optional: true,
        why: say('自愿填写，不填不算满意。', 'Voluntary; no answer is not counted as satisfied.'),
      },
      note: { words: say('原因', 'Why'), type: 'text', optional: true, why: say('好改进。', 'To do better.') },
    },
    again: {
      note: { words: say('哪里不对？', 'What is still wrong?'), type: 'text', why: locationPurpose },
      after: reporterFields.photos,
      // Set from the case token when the sender's own report was merged into this one.
      other: { words: say('并入的另一件', 'The report that was joined to it'), type: 'text', optional: true, why: locationPurpose },
    },
    drawn: {
      drawn: { words: say('抽中复查', 'Drawn for a check'), type: 'yes/no', brought: true },
      confirmed: { words: say('反映人确认', 'Confirmed'), type: 'yes/no', brought: true },
    },
  },
  opens: { by: 'reporter', form: 'report', state: 'NEW' },
  states: {
    NEW: { words: say('已收到，待派单', 'Received, to be assigned'), within: 'REPORT-TIMES.sort' },
    ASSIGNED: { words: say('办理中', 'Being seen to'), within: 'REPORT-TIMES.settle', timed: ['time', 'timeIn'] },
    RETURNED: { words: say('已退回', 'Returned'), otherwise: ['handOn', 'toJoint'] },
    JOINT: { words: say('党委牵头定责', 'The party committee decides whose it is'), within: 'REPORT-TIMES.decide' },
    POSTPONED: { words: say('暂时办不了，已定日期', 'Not possible now; a day is set'), until: 'until', within: 'REPORT-TIMES.longest' },
    FIXED: { words: say('已办好，待确认', 'Done, to be confirmed'), within: 'REPORT-TIMES.remark', otherwise: 'lapse' },
    REJECTED: {
      words: say('不予受理，可提异议', 'Not accepted; an objection is possible'),
      within: 'REPORT-TIMES.remark',
      otherwise: 'stand',
    },
    REFERRED: {
      words: say('请找别的渠道，可提异议', 'For somebody else; an objection is possible'),
      within: 'REPORT-TIMES.remark',
      otherwise: 'leave',
    },
    CLOSING: { words: say('结案中', 'Being closed'), otherwise: 'close' },
    CHECK: { words: say('中心复查中', 'The centre checks it'), within: 'REPORT-TIMES.check' },
    CONFIRMED: { words: say('已解决', 'Fixed and confirmed'), end: 'done' },
    UNCONFIRMED: { words: say('已办结，未经反映人确认', 'Closed, not confirmed'), end: 'done' },
    INVALID: { words: say('不予受理', 'Not accepted'), end: 'refused' },
    ELSEWHERE: { words: say('已转别处办理', 'Handled elsewhere'), end: 'refused' },
    DUPLICATE: { words: say('已并入同一件', 'Joined to the same report'), end: 'withdrawn' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    dispatch: { words: say('派单', 'Assign'), from: 'NEW', by: 'centre', to: 'ASSIGNED', form: 'dispatch' },
    // A report that mentions an official cannot be assigned until the centre confirms that it is not an accusation.
    vouch: {
      words: say('看过了，不是反映人的问题', 'Read: it accuses nobody'),
      from: 'NEW',
      by: 'centre',
      to: 'same',
      form: 'vouch',
      when: 'answers.mentions',
      anytime: true,
      most: 4,
    },
    duplicate: {
      words: say('并入同一件', 'Join to the same report'),
      from: 'NEW',
      by: 'centre',
      to: 'DUPLICATE',
      form: 'duplicate',
      anytime: true,
    },
    relocate: {
      words: say('更正地点', 'Correct the place'),
      from: 'NEW',
      by: 'centre',
      to: [{ when: 'answers.abroad', to: 'ELSEWHERE' }, { to: 'same' }],
      form: 'relocate',
      anytime: true,
      most: 3,
    },
    elsewhere: {
      words: say('该找别的渠道', 'For somebody else'),
      from: ['NEW', 'JOINT'],
      by: 'centre',
      to: 'REFERRED',
      form: 'elsewhere',
      anytime: true,
    },
    divert: {
      words: say('是检举控告，转纪委监委', 'About a person: to the discipline office'),
      from: 'NEW',
      by: 'centre',
      to: 'ELSEWHERE',
      anytime: true,
    },
    reject: { words: say('不予受理', 'Do not accept'), from: 'NEW', by: 'centre', to: 'REJECTED', form: 'reason', anytime: true },
    object: {
      words: say('提出异议', 'Object'),
      from: ['REJECTED', 'REFERRED'],
      by: 'reporter',
      to: 'NEW',
      form: 'again',
      most: 1,
      anytime: true,
    },
    leave: { words: say('异议期满', 'The time to object is over'), from: 'REFERRED', by: 'machine', to: 'ELSEWHERE' },
    stand: { words: say('异议期满', 'The time to object is over'), from: 'REJECTED', by: 'machine', to: 'INVALID' },
    fix: { words: say('办好了', 'Done'), from: inProgressStates, by: 'unit', to: 'FIXED', form: 'fix' },
    notOurs: {
      words: say('不归我们管', 'Not ours'),
      from: 'ASSIGNED',
      by: 'unit',
      to: 'RETURNED',
      form: 'notOurs',
      when: '!answers.final',
      onlyWithin: 'REPORT-TIMES.object',
      anytime: true,
      most: 6,
    },
    handOn: {
      words: say('转交', 'Handed on'),
      from: 'RETURNED',
      by: 'machine',
      to: 'ASSIGNED',
      form: 'given',
      when: '!answers.contested',
      most: 2,
    },
    toJoint: { words: say('提请联合定责', 'Sent to joint assignment'), from: 'RETURNED', by: 'machine', to: 'JOINT', form: 'joint' },
    assign: { words: say('定责派单', 'Decide whose it is'), from: 'JOINT', by: 'committee', to: 'ASSIGNED', form: 'assign' },
    tell: {
      words: say('告知进展', 'Tell how it stands'),
      from: inProgressStates,
      by: 'unit',
      to: 'same',
      form: 'news',
      anytime: true,
      most: 20,
    },
    relay: { words: say('告知进展', 'Tell how it stands'), from: inProgressStates, by: 'machine', to: 'same', form: 'news', anytime: true },
    postpone: {
      words: say('暂时办不了', 'Not possible now'),
      from: 'ASSIGNED',
      by: 'unit',
      to: 'POSTPONED',
      form: 'later',
      anytime: true,
      most: 1,
    },
    doubt: {
      words: say('现场情况不符', 'Not as reported'),
      from: 'ASSIGNED',
      by: 'unit',
      to: 'NEW',
      form: 'reason',
      when: '!answers.final',
      anytime: true,
      most: 1,
    },
    recall: {
      words: say('收回重派', 'Take it back'),
      from: inProgressStates,
      by: 'centre',
      to: 'NEW',
      form: 'reason',
      anytime: true,
      most: 3,
    },
    confirm: { words: say('确认解决了', 'Confirmed as solved'), from: 'FIXED', by: 'reporter', to: 'CLOSING', form: 'verdict' },
    reopen: {
      words: say('没解决，重新计时', 'Not solved: the clock begins again'),
      from: 'FIXED',
      by: 'reporter',
      to: 'ASSIGNED',
      form: 'again',
      most: 1,
    },
    dispute: {
      words: say('还是没解决，请中心复查', 'Still not solved: the centre checks'),
      from: 'FIXED',
      by: 'reporter',
      to: 'CLOSING',
      form: 'again',
    },
    lapse: { words: say('没有回复，不算满意', 'No answer, which is not satisfaction'), from: 'FIXED', by: 'machine', to: 'CLOSING' },
    close: {
      words: say('结案', 'Closed'),
      from: 'CLOSING',
      by: 'machine',
      to: [{ when: 'answers.drawn', to: 'CHECK' }, { when: 'answers.confirmed', to: 'CONFIRMED' }, { to: 'UNCONFIRMED' }],
      form: 'drawn',
    },
    pass: {
      words: say('复查合格', 'Checked: it is done'),
      from: 'CHECK',
      by: 'centre',
      to: [{ when: 'answers.confirmed', to: 'CONFIRMED' }, { to: 'UNCONFIRMED' }],
      form: 'news',
      notWhoDid: ['fix'],
    },
    rework: { words: say('不合格，返工', 'Checked: do it again'), from: 'CHECK', by: 'centre', to: 'ASSIGNED', form: 'reason', most: 9 },
    withdraw: {
      words: say('撤回', 'Withdrawn'),
      from: ['NEW', ...inProgressStates, 'JOINT', 'REJECTED', 'REFERRED'],
      by: 'reporter',
      to: 'WITHDRAWN',
      anytime: true,
    },
  },
  whole: [],
})
