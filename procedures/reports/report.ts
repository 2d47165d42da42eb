/**
 * Resident's report (随手拍). The county centre assigns it to a unit, the unit fixes the problem, and the reporter confirms the result.
 * Each unit may return it once, naming the responsible unit. On the third return, the party committee assigns it. Source: GB/T 30428;
 * 北京市接诉即办工作条例 12, 14, 17, 23.
 */
import { type Form, procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { categories, ownerships, timeUnits, handlingUnits } from './catalogue.ts'

const options = Object.fromEntries(categories.map(({ code, words }) => [code, words]))
const locationPurpose = say('便于工作人员现场核实。', 'Helps staff locate the issue.')

/** The fields that the reporter fills in, shared by reports and complaints about a person. */
export const reporterFields = {
  what: { words: say('问题描述', 'Description'), type: 'text', optional: true, why: locationPurpose },
  photos: { words: say('照片和录音', 'Photos and audio'), type: 'files', optional: true, why: locationPurpose },
  address: { words: say('具体位置', 'Exact location'), type: 'text', optional: true, why: locationPurpose },
  called: { words: say('化名', 'Pseudonym'), type: 'text', optional: true, why: say('用于答复时称呼。', 'Used in replies.') },
  mediaUrls: { words: say('外部照片链接', 'External photo links'), type: 'text', optional: true, brought: true },
} as const satisfies Form

const to = { words: say('派单对象', 'Assign to'), type: 'one of', options: handlingUnits } as const
const final = { words: say('不可退回', 'Cannot be returned'), type: 'yes/no', brought: true } as const

const mentions = { words: say('涉及工作人员', 'Mentions an official'), type: 'yes/no', brought: true } as const

/** The assigned unit and time limit, from the county's routing rules at the time of assignment. */
const assignmentFields = {
  unit: { words: say('承办单位', 'Unit'), type: 'entry', brought: true },
  time: { words: say('时限', 'Time limit'), type: 'number', brought: true },
  timeIn: { words: say('时限单位', 'Unit of time'), type: 'one of', options: timeUnits, brought: true },
  final,
} as const satisfies Form

/** Builds a form with one note. The reporter and all residents who follow the report can read it. */
const noteForm = (zh: string, en: string) =>
  ({
    note: {
      words: say(`${zh}反映人及关注的居民可见，请勿填写人名`, `${en} Visible to residents; do not include names`),
      short: say('说明（居民可见）', 'Note (visible to residents)'),
      type: 'text',
    },
  }) as const

const inProgressStates = ['ASSIGNED', 'POSTPONED'] as const

export const report = procedure({
  code: 'report',
  version: 1,
  area: 'governance',
  words: say('随手拍', 'Report an issue'),
  about: say('拍照反映问题，由责任单位办理并反馈结果。', 'Send a photo. The responsible unit will handle the issue and reply.'),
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
        why: say('用于确定承办单位。', 'Used to route your report.'),
      },
      ...reporterFields,
      village: { words: say('村（社区）', 'Village or community'), type: 'text', brought: true, listed: true },
      mentions,
    },
    vouch: { mentions },
    dispatch: {
      category: { words: say('问题类别', 'Category'), type: 'one of', options },
      ownership: { words: say('场所权属', 'Site ownership'), type: 'one of', options: ownerships },
      to: { ...to, words: say('派单对象（默认按规则）', 'Assign to (default: by rules)'), optional: true },
      ...assignmentFields,
    },
    notOurs: {
      ...noteForm('为什么不归本单位管？', 'Why is this outside your remit?'),
      to: { ...to, words: say('建议承办单位', 'Suggested unit') },
      contested: { words: say('对方曾退回', 'Previously returned by that unit'), type: 'yes/no', brought: true },
    },
    given: assignmentFields,
    joint: { committee: { words: say('牵头定责', 'Deciding committee'), type: 'entry', brought: true } },
    assign: { to, ...noteForm('会商的结论是什么？', 'What was agreed?'), ...assignmentFields },
    news: noteForm('现在怎么样了？', 'What is the latest progress?'),
    reason: noteForm('为什么？', 'Why?'),
    later: {
      ...noteForm('为什么现在办不了？', 'Why is more time needed?'),
      until: { words: say('预计办结日期', 'Expected completion date'), type: 'day', notBefore: 'today' },
    },
    fix: {
      ...noteForm('做了什么？', 'What was done?'),
      after: { words: say('办理后照片（同一位置）', 'After photo (same location)'), type: 'files', optional: true },
      final,
    },
    elsewhere: {
      owner: { words: say('受理单位及电话', 'Responsible office and phone'), type: 'text' },
      ...noteForm('为什么？', 'Why?'),
    },
    duplicate: { original: { words: say('重复件编号', 'Original report number'), type: 'text' } },
    relocate: {
      station: {
        words: say('实际所在村（社区）服务站', 'Station at the actual location'),
        type: 'entry',
        among: { register: 'stations', anywhere: true },
      },
      village: { words: say('村（社区）', 'Village or community'), type: 'text', brought: true },
      abroad: { words: say('跨县转办', 'In another county'), type: 'yes/no', brought: true },
      mentions,
    },
    verdict: {
      verdict: {
        words: say('满意度', 'Satisfaction'),
        type: 'one of',
        options: { GOOD: say('满意', 'Satisfied'), FAIR: say('基本满意', 'Fairly satisfied'), BAD: say('不满意', 'Dissatisfied') },
        optional: true,
        why: say('自愿评价，未评价不计为满意。', 'Optional. No rating does not count as satisfied.'),
      },
      note: { words: say('原因', 'Reason'), type: 'text', optional: true, why: say('用于改进工作。', 'Helps us improve.') },
    },
    again: {
      note: { words: say('问题说明', 'Remaining issue'), type: 'text', why: locationPurpose },
      after: reporterFields.photos,
      // Set from the case token when the sender's own report was merged into this one.
      other: { words: say('合并件', 'Merged report'), type: 'text', optional: true, why: locationPurpose },
    },
    drawn: {
      drawn: { words: say('抽中复查', 'Selected for spot check'), type: 'yes/no', brought: true },
      confirmed: { words: say('反映人确认', 'Confirmed'), type: 'yes/no', brought: true },
    },
  },
  voiding: { remedy: remedies.answered },
  opens: { by: 'reporter', form: 'report', state: 'NEW' },
  states: {
    NEW: { words: say('已提交，待受理', 'Submitted, awaiting acceptance'), within: 'REPORT-TIMES.sort' },
    ASSIGNED: { words: say('办理中', 'In progress'), within: 'REPORT-TIMES.settle', timed: ['time', 'timeIn'] },
    RETURNED: { words: say('已退回', 'Returned'), otherwise: ['handOn', 'toJoint'] },
    JOINT: { words: say('待党委定责', 'Awaiting Party committee assignment'), within: 'REPORT-TIMES.decide' },
    POSTPONED: { words: say('已延期', 'Postponed'), until: 'until', within: 'REPORT-TIMES.longest' },
    FIXED: { words: say('已处理，待确认', 'Fixed, awaiting confirmation'), within: 'REPORT-TIMES.remark', otherwise: 'lapse' },
    REJECTED: {
      words: say('不予受理，可提异议', 'Not accepted (open to objection)'),
      within: 'REPORT-TIMES.remark',
      otherwise: 'stand',
    },
    REFERRED: {
      words: say('已告知其他渠道，可提异议', 'Referred (open to objection)'),
      within: 'REPORT-TIMES.remark',
      otherwise: 'leave',
    },
    CLOSING: { words: say('结案中', 'Closing'), otherwise: 'close' },
    CHECK: { words: say('中心复查中', 'Under centre review'), within: 'REPORT-TIMES.check' },
    CONFIRMED: { words: say('已解决', 'Resolved'), end: 'done' },
    UNCONFIRMED: { words: say('已办结，未经反映人确认', 'Closed, not confirmed'), end: 'done' },
    INVALID: { words: say('不予受理', 'Not accepted'), end: 'refused' },
    ELSEWHERE: { words: say('已转其他渠道', 'Referred elsewhere'), end: 'refused' },
    DUPLICATE: { words: say('已合并', 'Merged'), end: 'withdrawn' },
    WITHDRAWN: { words: say('已撤回', 'Withdrawn'), end: 'withdrawn' },
  },
  steps: {
    dispatch: { words: say('派单', 'Assign'), from: 'NEW', by: 'centre', to: 'ASSIGNED', form: 'dispatch' },
    // A report that mentions an official cannot be assigned until the centre confirms that it is not an accusation.
    vouch: {
      words: say('确认非检举控告', 'Confirm no misconduct alleged'),
      from: 'NEW',
      by: 'centre',
      to: 'same',
      form: 'vouch',
      when: 'answers.mentions',
      anytime: true,
      most: 4,
    },
    duplicate: {
      words: say('合并重复件', 'Merge duplicate'),
      from: 'NEW',
      by: 'centre',
      to: 'DUPLICATE',
      form: 'duplicate',
      anytime: true,
    },
    relocate: {
      words: say('更正地点', 'Correct location'),
      from: 'NEW',
      by: 'centre',
      to: [{ when: 'answers.abroad', to: 'ELSEWHERE' }, { to: 'same' }],
      form: 'relocate',
      anytime: true,
      most: 3,
    },
    elsewhere: {
      words: say('转其他渠道', 'Refer elsewhere'),
      from: ['NEW', 'JOINT'],
      by: 'centre',
      to: 'REFERRED',
      form: 'elsewhere',
      anytime: true,
    },
    divert: {
      words: say('转纪委监委', 'Refer to discipline office'),
      from: 'NEW',
      by: 'centre',
      to: 'ELSEWHERE',
      anytime: true,
    },
    reject: { words: say('不予受理', 'Reject'), from: 'NEW', by: 'centre', to: 'REJECTED', form: 'reason', anytime: true },
    object: {
      words: say('提出异议', 'Object'),
      from: ['REJECTED', 'REFERRED'],
      by: 'reporter',
      to: 'NEW',
      form: 'again',
      most: 1,
      anytime: true,
    },
    leave: { words: say('异议期满', 'Objection period ended'), from: 'REFERRED', by: 'machine', to: 'ELSEWHERE' },
    stand: { words: say('异议期满', 'Objection period ended'), from: 'REJECTED', by: 'machine', to: 'INVALID' },
    fix: { words: say('提交结果', 'Submit result'), from: inProgressStates, by: 'unit', to: 'FIXED', form: 'fix' },
    notOurs: {
      words: say('退回改派', 'Return for reassignment'),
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
      words: say('转交', 'Reassigned'),
      from: 'RETURNED',
      by: 'machine',
      to: 'ASSIGNED',
      form: 'given',
      when: '!answers.contested',
      most: 2,
    },
    toJoint: { words: say('提请联合定责', 'Sent to joint assignment'), from: 'RETURNED', by: 'machine', to: 'JOINT', form: 'joint' },
    assign: { words: say('定责派单', 'Assign responsibility'), from: 'JOINT', by: 'committee', to: 'ASSIGNED', form: 'assign' },
    tell: {
      words: say('告知进展', 'Update progress'),
      from: inProgressStates,
      by: 'unit',
      to: 'same',
      form: 'news',
      anytime: true,
      most: 20,
    },
    relay: { words: say('告知进展', 'Update progress'), from: inProgressStates, by: 'machine', to: 'same', form: 'news', anytime: true },
    postpone: {
      words: say('延期办理', 'Postpone'),
      from: 'ASSIGNED',
      by: 'unit',
      to: 'POSTPONED',
      form: 'later',
      anytime: true,
      most: 1,
    },
    doubt: {
      words: say('反馈现场不符', 'Report discrepancy'),
      from: 'ASSIGNED',
      by: 'unit',
      to: 'NEW',
      form: 'reason',
      when: '!answers.final',
      anytime: true,
      most: 1,
    },
    recall: {
      words: say('收回重派', 'Recall and reassign'),
      from: inProgressStates,
      by: 'centre',
      to: 'NEW',
      form: 'reason',
      anytime: true,
      most: 3,
    },
    confirm: { words: say('确认解决', 'Confirm resolved'), from: 'FIXED', by: 'reporter', to: 'CLOSING', form: 'verdict' },
    reopen: {
      words: say('申请重办', 'Reopen'),
      from: 'FIXED',
      by: 'reporter',
      to: 'ASSIGNED',
      form: 'again',
      most: 1,
    },
    dispute: {
      words: say('申请复查', 'Request review'),
      from: 'FIXED',
      by: 'reporter',
      to: 'CLOSING',
      form: 'again',
    },
    lapse: { words: say('逾期未确认', 'No confirmation received'), from: 'FIXED', by: 'machine', to: 'CLOSING' },
    close: {
      words: say('结案', 'Closed'),
      from: 'CLOSING',
      by: 'machine',
      to: [{ when: 'answers.drawn', to: 'CHECK' }, { when: 'answers.confirmed', to: 'CONFIRMED' }, { to: 'UNCONFIRMED' }],
      form: 'drawn',
    },
    pass: {
      words: say('复查通过', 'Pass review'),
      from: 'CHECK',
      by: 'centre',
      to: [{ when: 'answers.confirmed', to: 'CONFIRMED' }, { to: 'UNCONFIRMED' }],
      form: 'news',
      notWhoDid: ['fix'],
    },
    rework: { words: say('退回返工', 'Return for rework'), from: 'CHECK', by: 'centre', to: 'ASSIGNED', form: 'reason', most: 9 },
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
