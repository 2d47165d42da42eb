/** Cases (办件): requests and their handling, common to all procedures. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, Id, idParams, line, Moment, Month, page, PageQuery, Sentence, Version } from '../schemas.ts'

/** Answers by field, in the shapes of procedures/engine/procedure.ts. */
const Answers = z.record(z.string().max(60), z.unknown())

const Opening = z.strictObject({
  procedure: z.string().max(60),
  version: z.int().min(1),
  /** Where the person lives: the township or the village, twelve digits. Not asked where an organisation answers. */
  areaCode: z
    .string()
    .regex(/^\d{12}$/, '区划代码是 12 位数字 / an area code has twelve digits')
    .optional(),
  answers: Answers,
  /** Made by the device: with the number of the case it opens this case to whoever holds the receipt. The platform keeps its hash. */
  secret: z
    .string()
    .regex(/^[2-9A-HJ-NP-Z]{10}$/, '查询码是 10 位字母和数字 / ten letters and digits')
    .optional(),
})

const Step = z.strictObject({
  step: z.string().max(60),
  answers: Answers.default({}),
  /** How many entries the person had seen: an office does not act on what has changed since. */
  seen: Version,
})

const Entry = z.object({
  id: Id,
  step: z.string(),
  words: Sentence,
  /** Who took it: an office, never a person; among the members of an organisation their name. */
  by: Sentence,
  /** The superior of the organisation, where the step was its own: it signs the paper. */
  superior: z.string().optional(),
  on: Day,
  /** When it was written down: whoever looks back on an emergency needs the minutes. Absent on a phone, for what has not arrived yet. */
  at: Moment.optional(),
  /** What it says, by the fields of `form`; personal answers are masked for offices. */
  answers: Answers,
  form: z.string().nullable(),
  /** The paper it gave. */
  paper: Sentence.nullable(),
})

export const Case = z.object({
  id: Id,
  county: z.string(),
  /** The place it concerns; absent while it waits on the phone. */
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
  /** Whom it waits for, and until when; `time`, such as 14:05, only where minutes were given; `stands`, only where that is not the state of the case. */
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
  /** Present while the office that is waited for has no staff: who stands in for it, or that no office does. */
  notice: Sentence.optional(),
  /** While nobody is waited for: the last day on which it stands where it does. */
  until: Day.optional(),
  /** It only waits for a day that was agreed: then those alone who act on that day are named above. */
  agreed: z.boolean(),
  /** When it will be done, with the arithmetic. */
  clocks: z.array(z.object({ words: Sentence, sentence: Sentence, due: Day.nullable(), provisional: z.boolean() })),
  /** Of one thing in life: its items that have begun, each a case of its own, which the secret of this one opens too. */
  parts: z.array(z.object({ id: Id, number: z.string(), words: Sentence, stateWords: Sentence })).optional(),
  entries: z.array(Entry),
  /** `here`: the reader may erase what it says of people; `erased`: that was done. */
  personal: z.enum(['kept', 'here', 'erased']),
  /** One of its papers is a certificate (contract/core/certificates.ts). */
  certified: z.boolean().optional(),
  /** For an office: other open cases of the same person for the same thing, in whatever county. */
  alike: z.array(z.string()),
  /** What the reader may do now. `quiet`: nobody waits for it. `again`: its form comes filled in with what was said before. */
  steps: z.array(z.object({ step: z.string(), words: Sentence, form: z.string().nullable(), quiet: z.boolean(), again: z.boolean() })),
})

const Row = z.object({
  id: Id,
  county: z.string(),
  number: z.string(),
  procedure: z.string(),
  words: Sentence,
  /**
   * Whom it is about; at an organisation, of a case that is about nobody else, the member who asks. Empty where the reader may only know that there is such a
   * case.
   */
  name: z.string(),
  state: z.string(),
  stateWords: Sentence,
  openedOn: Day,
  /** How many entries it has: whoever takes a step in many says what they had seen of each. */
  entries: z.int(),
  /** When this office is to have done its part, or the case is to be done. */
  due: Day.nullable(),
  /** The time of that day, such as 14:05, where minutes were given. */
  time: z.string().optional(),
  /** That day was agreed: nobody has to do anything before. */
  agreed: z.boolean(),
  late: z.boolean(),
  /** Absent while it is open. */
  ended: z.literal(true).optional(),
  /** Answers to the questions that lists show. */
  said: Answers,
  /** What the reader may say there, for themselves or for a member of their branch. */
  steps: z.array(z.object({ step: z.string(), words: Sentence })),
  /** The step that this office may take in many such cases together. */
  bulk: z.object({ step: z.string(), words: Sentence }).nullable(),
})

/** 532530-2612-0123456: easier to read out. */
export const numberInParts = (number: string): string => `${number.slice(0, 6)}-${number.slice(6, 10)}-${number.slice(10)}`

const refusals = ['NOT_FOUND', 'WRONG_STATE', 'SAME_PERSON', 'STALE_VERSION', 'ID_TAKEN']

export const listMyCases = operation({
  id: 'cases.listMyCases',
  method: 'GET',
  path: '/me/cases',
  summary: { zh: '我的办件', en: 'What I have applied for' },
  access: { self: true },
  returns: z.object({ items: z.array(Row) }),
})

export const openMyCase = operation({
  id: 'cases.openMyCase',
  method: 'PUT',
  path: '/me/cases/:caseId',
  summary: { zh: '申请办一件事', en: 'Apply for something' },
  access: { self: true },
  offline: true,
  params: idParams('caseId'),
  body: Opening,
  returns: Case,
  fails: [...refusals, 'NO_OFFICE'],
})

export const getMyCase = operation({
  id: 'cases.getMyCase',
  method: 'GET',
  path: '/me/cases/:caseId',
  summary: { zh: '我的一个办件', en: 'One thing I have applied for' },
  access: { self: true },
  params: idParams('caseId'),
  returns: Case,
  fails: ['NOT_FOUND'],
})

export const moveMyCase = operation({
  id: 'cases.moveMyCase',
  method: 'PUT',
  path: '/me/cases/:caseId/steps/:entryId',
  summary: { zh: '补正或撤回我的申请', en: 'Send what was missing, or withdraw' },
  access: { self: true },
  offline: true,
  params: idParams('caseId', 'entryId'),
  body: Step,
  returns: Case,
  fails: refusals,
})

const CaseNumber = z.string().regex(/^\d{17}$/, '办件编号是 17 位数字 / a case number has 17 digits')
const numbered = z.strictObject({ number: CaseNumber })

export const followCase = operation({
  id: 'cases.followCase',
  method: 'GET',
  path: '/followed/:number',
  summary: { zh: '凭编号和查询码看办到哪一步', en: 'See where a case stands, by number and secret' },
  access: { secret: true },
  params: numbered,
  returns: Case,
  fails: ['NOT_FOUND'],
})

export const takeFollowedStep = operation({
  id: 'cases.takeFollowedStep',
  method: 'PUT',
  path: '/followed/:number/steps/:entryId',
  summary: { zh: '凭编号和查询码补正或撤回', en: 'Send what was missing or withdraw, by number and secret' },
  access: { secret: true },
  params: numbered.extend({ entryId: Id }),
  body: Step,
  returns: Case,
  fails: refusals,
})

const below = ['own', 'child'] as const
const party = {
  PERSONNEL_OFFICER: ['own', 'child'],
  PERSONNEL_HEAD: ['own', 'child'],
  ORG_DEPARTMENT: below,
  COMMITTEE_ADMIN: below,
  BRANCH_SECRETARY: below,
  RECORDER: below,
} as const
/** Each office does its own part, whoever stands above it. Who takes which step is said by the procedure. */
export const acting = {
  may: 'take:case',
  within: 'organisationId',
  expect: { ...party, CASE_OFFICER: ['own'], AGENCY_HEAD: ['own'] },
} as const
export const reading = {
  may: 'read:case',
  within: 'organisationId',
  expect: { ...party, MEMBER: ['own'], CASE_OFFICER: below, AGENCY_HEAD: below },
} as const

export const listOpenable = operation({
  id: 'cases.listOpenable',
  method: 'GET',
  path: '/organisations/:organisationId/procedures',
  summary: { zh: '本单位自己可以发起哪些事', en: 'What an organisation or an office can begin itself' },
  access: acting,
  params: idParams('organisationId'),
  returns: z.object({ codes: z.array(z.string()) }),
})

export const listCases = operation({
  id: 'cases.listCases',
  method: 'GET',
  path: '/organisations/:organisationId/cases',
  summary: { zh: '本单位的办件', en: 'Cases of an office' },
  access: reading,
  params: idParams('organisationId'),
  query: PageQuery.extend({
    /**
     * `waiting`: those that wait for this office, the first due first · `all`: those it had a hand in · the others: as they are counted (../portal/measures.ts), received
     * here or below, at a department those it had a hand in; `opened` and `closed` in a month.
     */
    view: z.enum(['waiting', 'all', 'open', 'late', 'opened', 'closed']).default('waiting'),
    /** The running month unless told. */
    month: Month.optional(),
    procedure: z.string().max(60).optional(),
    /** The procedures of one line of figures (../portal/measures.ts). */
    system: z.string().max(60).optional(),
    state: z.string().max(60).optional(),
    /** The answer by which such cases are filed: the year. */
    filed: z.string().max(60).optional(),
    /** Those about one thing that was chosen: who enrolled in a class. */
    about: Id.optional(),
    /** Those of one place and of all within it, by its code of twelve digits. */
    area: z
      .string()
      .regex(/^\d{12}$/, '区划代码是 12 位数字 / an area code has twelve digits')
      .optional(),
    /** The number, the name, the identity number or the telephone of whom it is about; or words of what it is about, among the office's newest 500. */
    q: line(60).optional(),
  }),
  /** `receivedBy`: the place where whoever is above opens it. */
  returns: page(Row.extend({ receivedBy: Id })),
})

export const openCase = operation({
  id: 'cases.openCase',
  method: 'PUT',
  path: '/organisations/:organisationId/cases/:caseId',
  summary: { zh: '在窗口替人申请', en: 'Apply for somebody at the counter' },
  access: acting,
  offline: true,
  params: idParams('organisationId', 'caseId'),
  /** `number` and `deviceAt` are for somebody who is served; of what an office writes down for itself they are not read. */
  body: Opening.extend({
    /** The number on the receipt, from a lease of this office. */
    number: CaseNumber.optional(),
    /** When it was taken: it counts as received then. */
    deviceAt: Moment.optional(),
  }),
  /** With either of them, the same application that is running already is answered instead of a new case; the receipt leads to it. */
  returns: Case,
  fails: [...refusals, 'NO_OFFICE'],
})

export const getCase = operation({
  id: 'cases.getCase',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId',
  summary: { zh: '一个办件', en: 'One case' },
  access: reading,
  params: idParams('organisationId', 'caseId'),
  returns: Case,
  fails: ['NOT_FOUND'],
})

export const revealCase = operation({
  id: 'cases.revealCase',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId/personal',
  summary: { zh: '查看办件里的证件号、电话和账号（留痕）', en: 'See the numbers in a case (recorded)' },
  access: { ...reading, purpose: true },
  params: idParams('organisationId', 'caseId'),
  returns: z.object({ answers: Answers }),
  fails: ['NOT_FOUND', 'PURPOSE_NEEDED'],
})

export const takeStep = operation({
  id: 'cases.takeStep',
  method: 'PUT',
  path: '/organisations/:organisationId/cases/:caseId/steps/:entryId',
  summary: { zh: '办理一步', en: 'Take a step' },
  access: { ...acting, afterEnd: true },
  offline: true,
  params: idParams('organisationId', 'caseId', 'entryId'),
  body: Step.extend({
    /** When it was taken; that counts for what a counter did on the spot. */
    deviceAt: Moment.optional(),
  }),
  returns: Case,
  fails: refusals,
})

export const takeSteps = operation({
  id: 'cases.takeSteps',
  method: 'PUT',
  path: '/organisations/:organisationId/steps/:batchId',
  summary: { zh: '一次办理多个办件的同一步，逐件成功或说明原因', en: 'Take one step in many cases; each is done or says why not' },
  access: { ...acting, afterEnd: true },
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
  summary: { zh: '清除办件中的个人信息（留痕，不能恢复）', en: 'Erase what a case says of people (recorded, for good)' },
  access: { may: 'erase:case', within: 'organisationId', purpose: true, expect: { AGENCY_HEAD: ['own'] } },
  params: idParams('organisationId', 'caseId'),
  returns: z.object({
    /** From this day on no backup holds it either. */
    gone: Day,
  }),
  fails: ['NOT_FOUND', 'WRONG_STATE', 'PURPOSE_NEEDED'],
})

/** How a phone speaks of a case that has not arrived yet. */
export const onItsWay = {
  state: { zh: '已存在本机，有网络时自动送出', en: 'Kept on this phone; it is sent when there is a network' },
  opening: { zh: '申请', en: 'Applied' },
  you: { zh: '您', en: 'you' },
} as const

export const apiTag = { name: 'cases', description: '办事与办件 / Procedures and cases' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'cases.getCase': { zh: '查看办件', en: 'Read a case' },
  'cases.listCases': { zh: '查看办件列表', en: 'Read a list of cases' },
}
