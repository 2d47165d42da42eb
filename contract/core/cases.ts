/** Cases (办件): requests and their handling, common to all procedures. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, Id, idParams, line, Moment, Month, page, PageQuery, Sentence, Version } from '../schemas.ts'
import { ChoiceFilter } from './choiceFilter.ts'

/** Form values by field name. Their types are in procedures/engine/procedure.ts. */
const Answers = z.record(z.string().max(60), z.unknown())

const OpenCaseInput = z.strictObject({
  procedure: z.string().max(60),
  version: z.int().min(1),
  /** Twelve-digit code of the applicant's township or village. Not needed when an organisation handles the case. */
  areaCode: z
    .string()
    .regex(/^\d{12}$/, '区划代码应为 12 位数字 / must be a 12-digit area code')
    .optional(),
  answers: Answers,
  /**
   * The receipt code, generated on the device. With the case number it gives the receipt's holder access to the case. The server stores
   * only its hash.
   */
  secret: z
    .string()
    .regex(/^[2-9A-HJ-NP-Z]{10}$/, '查询码应为 10 位字母和数字 / must be 10 letters and digits')
    .optional(),
})

const StepInput = z.strictObject({
  step: z.string().max(60),
  answers: Answers.default({}),
  /** The number of entries that the caller saw. Prevents an office from acting on a case that has changed since. */
  seen: Version,
  /** Also checks `seen` for an applicant: the step fails with STALE_VERSION if a later entry has replaced an answer of its form. */
  checkSeen: z.boolean().optional(),
})

const Entry = z.object({
  id: Id,
  step: z.string(),
  words: Sentence,
  /** The office that took the step. A person's name appears only among the members of an organisation. */
  by: Sentence,
  /** The superior organisation, if it took the step. It signs the document. */
  superior: z.string().optional(),
  on: Day,
  /** When the entry was recorded; the review of an emergency needs the exact time. Absent on a phone until the entry is synced. */
  at: Moment.optional(),
  /** The values of the fields of `form`. Personal data is masked for offices. */
  answers: Answers,
  form: z.string().nullable(),
  /** Title of the document that the step generated. */
  paper: Sentence.nullable(),
  /** What a voided entry said. Its `step` starts with `voided:`, and it has no form, answers or document. */
  voided: z.object({ form: z.string().nullable(), answers: Answers }).optional(),
})

export const Case = z.object({
  id: Id,
  county: z.string(),
  /** The area that the case concerns. Absent on a phone until the case is synced. */
  areaCode: z.string().optional(),
  /** County, year, month and seven digits. */
  number: z.string(),
  procedure: z.string(),
  version: z.int(),
  words: Sentence,
  state: z.string(),
  stateWords: Sentence,
  /** Null while it is open. */
  end: z.enum(['done', 'refused', 'withdrawn']).nullable(),
  openedOn: Day,
  /** The office that received it. */
  office: z.string(),
  /** The party organisation to which it belongs. */
  organisationId: Id.nullable(),
  /**
   * The parties who must act next, with deadlines. `time` (such as 14:05) is set only for limits in minutes. `stands` is the party's
   * status, set only if it differs from the case's state.
   */
  waitsFor: z.array(
    z.object({
      name: Sentence,
      stands: Sentence.optional(),
      since: Day,
      due: Day.nullable(),
      time: z.string().optional(),
      late: z.boolean().optional(),
      yours: z.boolean(),
    }),
  ),
  /** Set while the responsible office has no staff. Names the stand-in office, or says that there is none. For a closed case, it may say how to correct it. */
  notice: Sentence.optional(),
  /** Set while no party has to act: the last day on which the case stays in its current state. */
  until: Day.optional(),
  /** True if the case only waits for an agreed day. `waitsFor` then lists only the parties who act on that day. */
  agreed: z.boolean(),
  /** The deadlines, each with its calculation. */
  clocks: z.array(z.object({ words: Sentence, sentence: Sentence, due: Day.nullable(), provisional: z.boolean() })),
  /** For a life-event bundle (一件事): the items that have started. Each is a separate case, which this case's receipt code also opens. */
  parts: z.array(z.object({ id: Id, number: z.string(), words: Sentence, stateWords: Sentence })).optional(),
  entries: z.array(Entry),
  /** The latest entry of a side for which the caller acts. `cases.previewVoidStep` says whether it can be voided. */
  ownEntryId: Id.optional(),
  /** State of the personal data. `here`: the caller may erase it. `erased`: it has been erased. */
  personal: z.enum(['kept', 'here', 'erased']),
  /** During the retention period: the first day on which the caller may erase the personal data. */
  erasableOn: Day.optional(),
  /** True if one of the documents is a certificate (contract/core/certificates.ts). */
  certified: z.boolean().optional(),
  /** For an office: the same person's other open cases for the same service, in any county. */
  alike: z.array(z.string()),
  /** While the case is open: unmet conditions and, for an office, possible duplicates. */
  warnings: z.array(Sentence).optional(),
  /**
   * The steps that the caller may take now. `quiet`: the case does not wait for this step. `again`: the form is prefilled with the earlier
   * values.
   */
  steps: z.array(z.object({ step: z.string(), words: Sentence, form: z.string().nullable(), quiet: z.boolean(), again: z.boolean() })),
})

const CaseRow = z.object({
  id: Id,
  county: z.string(),
  number: z.string(),
  procedure: z.string(),
  words: Sentence,
  /**
   * Name of the case's subject, or of the applying member if an organisation's case has no other subject. Empty if the caller may only know
   * that the case exists.
   */
  name: z.string(),
  state: z.string(),
  stateWords: Sentence,
  openedOn: Day,
  /** Number of entries. A bulk step sends it back as `seen`. */
  entries: z.int(),
  /** The deadline of this office's part, or of the case. */
  due: Day.nullable(),
  /** Time of day of the deadline, such as 14:05. Set only for limits in minutes. */
  time: z.string().optional(),
  /** True if `due` is an agreed day, so no action is needed before it. */
  agreed: z.boolean(),
  late: z.boolean(),
  /** Absent while it is open. */
  ended: z.literal(true).optional(),
  /** The form values that lists display. */
  said: Answers,
  /** The steps that the caller may take for themselves or for a member of their branch. */
  steps: z.array(z.object({ step: z.string(), words: Sentence })),
  /** The step that this office may take in bulk. */
  bulk: z.object({ step: z.string(), words: Sentence }).nullable(),
})

/** Formats a case number as 532530-2612-0123456, which is easier to read aloud. */
export const numberInParts = (number: string): string => `${number.slice(0, 6)}-${number.slice(6, 10)}-${number.slice(10)}`

const stepErrors = ['NOT_FOUND', 'WRONG_STATE', 'SAME_PERSON', 'STALE_VERSION', 'ID_TAKEN']

export const listMyCases = operation({
  id: 'cases.listMyCases',
  method: 'GET',
  path: '/me/cases',
  summary: { zh: '查询本人办件列表', en: 'List my cases' },
  access: { self: true },
  returns: z.object({ items: z.array(CaseRow) }),
})

export const openMyCase = operation({
  id: 'cases.openMyCase',
  method: 'PUT',
  path: '/me/cases/:caseId',
  summary: { zh: '提交办件申请', en: 'Submit an application' },
  access: { self: true },
  offline: true,
  params: idParams('caseId'),
  body: OpenCaseInput,
  returns: Case,
  fails: [...stepErrors, 'NO_OFFICE'],
})

export const getMyCase = operation({
  id: 'cases.getMyCase',
  method: 'GET',
  path: '/me/cases/:caseId',
  summary: { zh: '查询本人办件详情', en: 'Get one of my cases' },
  access: { self: true },
  params: idParams('caseId'),
  returns: Case,
  fails: ['NOT_FOUND'],
})

export const moveMyCase = operation({
  id: 'cases.moveMyCase',
  method: 'PUT',
  path: '/me/cases/:caseId/steps/:entryId',
  summary: { zh: '补正或撤回本人申请', en: 'Supplement or withdraw my application' },
  access: { self: true },
  offline: true,
  params: idParams('caseId', 'entryId'),
  body: StepInput,
  returns: Case,
  fails: stepErrors,
})

const CaseNumber = z.string().regex(/^\d{17}$/, '办件编号应为 17 位数字 / must be a 17-digit case number')
export const caseNumberParams = z.strictObject({ number: CaseNumber })

export const followCase = operation({
  id: 'cases.followCase',
  method: 'GET',
  path: '/followed/:number',
  summary: { zh: '凭编号和查询码查询办件进度', en: 'Track a case by case number and receipt code' },
  access: { secret: true },
  params: caseNumberParams,
  returns: Case,
  fails: ['NOT_FOUND'],
})

export const takeFollowedStep = operation({
  id: 'cases.takeFollowedStep',
  method: 'PUT',
  path: '/followed/:number/steps/:entryId',
  summary: { zh: '凭编号和查询码补正或撤回', en: 'Supplement or withdraw an application by case number and receipt code' },
  access: { secret: true },
  params: caseNumberParams.extend({ entryId: Id }),
  body: StepInput,
  returns: Case,
  fails: stepErrors,
})

const below = ['own', 'child'] as const
const partyRoleAccess = {
  PERSONNEL_OFFICER: ['own', 'child'],
  PERSONNEL_HEAD: ['own', 'child'],
  ORG_DEPARTMENT: below,
  COMMITTEE_ADMIN: below,
  BRANCH_SECRETARY: below,
  RECORDER: below,
} as const
/** Access rule for taking steps. An office acts only for itself, not for its subordinates. The procedure defines who takes each step. */
export const acting = {
  may: 'take:case',
  within: 'organisationId',
  expect: { ...partyRoleAccess, CASE_OFFICER: ['own'], AGENCY_HEAD: ['own'] },
} as const
export const reading = {
  may: 'read:case',
  within: 'organisationId',
  expect: { ...partyRoleAccess, MEMBER: ['own'], CASE_OFFICER: below, AGENCY_HEAD: below },
} as const

const editorialAccess = { EDITOR: below, REVIEWER: below, APPROVER: below } as const
/** Like `acting`, and also for the editorial roles. */
export const handling = { ...acting, may: 'handle:content', expect: { ...acting.expect, ...editorialAccess } } as const
/** Like `reading`, and also for the editorial roles. */
export const browsing = { ...reading, may: 'browse:case', expect: { ...reading.expect, ...editorialAccess } } as const
/** Access rule for changing articles and media. */
export const editing = { ...acting, may: 'edit:content', expect: { ...acting.expect, EDITOR: below } } as const

export const listOpenable = operation({
  id: 'cases.listOpenable',
  method: 'GET',
  path: '/organisations/:organisationId/procedures',
  summary: { zh: '查询本单位可发起的事项', en: 'List the procedures that an organisation or office can start' },
  access: handling,
  params: idParams('organisationId'),
  returns: z.object({ codes: z.array(z.string()) }),
})

export const listCases = operation({
  id: 'cases.listCases',
  method: 'GET',
  path: '/organisations/:organisationId/cases',
  summary: { zh: '查询本单位办件列表', en: "List an office's cases" },
  access: browsing,
  params: idParams('organisationId'),
  query: PageQuery.extend({
    /**
     * - `waiting`: cases that wait for this office, earliest deadline first.
     * - `all`: cases that this office has worked on.
     * - Other views match the counts in ../portal/measures.ts: cases received here or below, or for a department the cases it has worked
     * on. `opened` and `closed` cover one month.
     */
    view: z.enum(['waiting', 'all', 'open', 'late', 'opened', 'closed']).default('waiting'),
    /** With `all` or `q`: adds the cases of lower levels that the caller may open. `q` then searches the newest 500 of the list. */
    below: z.literal('yes').optional(),
    /** Default: the current month. */
    month: Month.optional(),
    /** Extends `month` to a range of months that starts with this one. */
    fromMonth: Month.optional(),
    procedure: z.string().max(60).optional(),
    /** Only the procedures of one statistics group (../portal/measures.ts). */
    system: z.string().max(60).optional(),
    state: z.string().max(60).optional(),
    /** `no`: only open cases. A year: only those closed in it. */
    closed: z
      .string()
      .regex(/^(no|\d{4})$/, '应为 no 或四位年份 / must be no or a four-digit year')
      .optional(),
    /** Filters by the form value under which the procedure files its cases, such as the year. */
    filed: z.string().max(60).optional(),
    /** Only cases about one selected record, such as the enrolments in a class. */
    about: Id.optional(),
    /** Only cases in this area or its sub-areas (twelve-digit code). */
    area: z
      .string()
      .regex(/^\d{12}$/, '区划代码应为 12 位数字 / must be a 12-digit area code')
      .optional(),
    /**
     * Matches the case number, or the subject's name, identity number or phone. Also searches the topic of the office's newest 500 cases.
     */
    q: line(60).optional(),
    /**
     * Needs `procedure`. Returns all columns of its list layout, and makes `q` search those of the whole list. One request examines at most
     * 2,000 cases, so follow `next` even after an empty page. `choices`, `from` and `until` imply it.
     */
    table: z.literal('yes').optional(),
    choices: ChoiceFilter.optional(),
    /** The first and last day of the layout's `dayField`. */
    from: Day.optional(),
    until: Day.optional(),
  }),
  /** `receivedBy` is the receiving office. A superior opens the case under this id, or with `below` under `openAt`. */
  returns: page(CaseRow.extend({ receivedBy: Id, receivedByName: z.string().optional(), openAt: Id.optional() })),
})

export const openCase = operation({
  id: 'cases.openCase',
  method: 'PUT',
  path: '/organisations/:organisationId/cases/:caseId',
  summary: { zh: '窗口代为提交申请', en: 'Submit an application for a person at the counter' },
  access: handling,
  offline: true,
  params: idParams('organisationId', 'caseId'),
  /** `number` and `deviceAt` apply when serving an applicant. They are ignored for an office's own cases. */
  body: OpenCaseInput.extend({
    /** The number on the receipt, from a lease of this office. */
    number: CaseNumber.optional(),
    /** When the counter took the application. This is the official time of receipt. */
    deviceAt: Moment.optional(),
    /** Refuses a date that contradicts the member's history. By default the case opens with a warning that names the day to be used. */
    strictDates: z.boolean().optional(),
  }),
  /**
   * If `number` or `deviceAt` is set and the same application is already open, returns that case instead of a new one. The receipt then
   * leads to it.
   */
  returns: Case,
  fails: [...stepErrors, 'NO_OFFICE'],
})

export const getCase = operation({
  id: 'cases.getCase',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId',
  summary: { zh: '查询办件详情', en: 'Get a case' },
  access: browsing,
  params: idParams('organisationId', 'caseId'),
  returns: Case,
  fails: ['NOT_FOUND'],
})

export const revealCase = operation({
  id: 'cases.revealCase',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId/personal',
  summary: { zh: '查看办件中的证件号、电话和账号（留痕）', en: 'Reveal the identity, phone and account numbers in a case (audited)' },
  access: { ...reading, purpose: true },
  params: idParams('organisationId', 'caseId'),
  returns: z.object({ answers: Answers }),
  fails: ['NOT_FOUND', 'PURPOSE_NEEDED'],
})

export const takeStep = operation({
  id: 'cases.takeStep',
  method: 'PUT',
  path: '/organisations/:organisationId/cases/:caseId/steps/:entryId',
  summary: { zh: '提交办理步骤', en: 'Take a step in a case' },
  access: { ...handling, afterEnd: true },
  offline: true,
  params: idParams('organisationId', 'caseId', 'entryId'),
  body: StepInput.extend({
    /** When the step was taken. Used for steps that a counter completed on the spot. */
    deviceAt: Moment.optional(),
  }),
  returns: Case,
  fails: stepErrors,
})

export const takeSteps = operation({
  id: 'cases.takeSteps',
  method: 'PUT',
  path: '/organisations/:organisationId/steps/:batchId',
  summary: { zh: '批量办理同一步骤，逐件返回结果', en: 'Take the same step in several cases, with a result for each' },
  access: { ...handling, afterEnd: true },
  params: idParams('organisationId', 'batchId'),
  body: z.strictObject({
    step: z.string().max(60),
    answers: Answers.default({}),
    cases: z
      .array(z.strictObject({ caseId: Id, seen: Version }))
      .min(1)
      .max(300),
  }),
  returns: z.object({ items: z.array(z.object({ caseId: Id, done: z.boolean(), why: Sentence.nullable() })) }),
})

export const eraseCase = operation({
  id: 'cases.eraseCase',
  method: 'DELETE',
  path: '/organisations/:organisationId/cases/:caseId',
  summary: { zh: '清除办件中的个人信息（留痕，不能恢复）', en: 'Erase the personal data in a case (audited, irreversible)' },
  access: { may: 'erase:case', within: 'organisationId', purpose: true, expect: { AGENCY_HEAD: ['own'] } },
  params: idParams('organisationId', 'caseId'),
  returns: z.object({
    /** The day from which no backup contains the data either. */
    gone: Day,
  }),
  fails: ['NOT_FOUND', 'WRONG_STATE', 'PURPOSE_NEEDED'],
})

/** Labels that a phone shows for a case that is not yet synced. */
export const onItsWay = {
  state: { zh: '已保存到本机，联网后自动提交', en: 'Saved on this device; will be submitted when online' },
  opening: { zh: '申请', en: 'Applied' },
  you: { zh: '您', en: 'you' },
} as const

export const apiTag = { name: 'cases', description: '办事与办件 / Procedures and cases' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'cases.getCase': { zh: '查看办件', en: 'View case' },
  'cases.listCases': { zh: '查看办件列表', en: 'View case list' },
}
