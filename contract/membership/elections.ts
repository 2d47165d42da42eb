/** 换届选举: what the pages of an election read, and the shapes of its `own` answers. It is opened and moved as every case is (../core/cases.ts). */
import { z } from 'zod'
import { reading } from '../core/cases.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, Sentence } from '../schemas.ts'

export const electedOffices = vocabulary({
  MEMBER: { zh: '委员', en: 'Committee member' },
  SECRETARY: { zh: '书记', en: 'Secretary' },
  DEPUTY: { zh: '副书记', en: 'Deputy secretary' },
})

/** Source: ELEC-EXCLUSION. */
export const exclusionReasons = vocabulary({
  MENTAL_OR_CANNOT_EXPRESS: { zh: '因病不能表达本人意志', en: 'Too ill to express their will' },
  SELF_FUNDED_ABROAD_6M: { zh: '自费出国半年以上', en: 'Abroad at their own expense for half a year or more' },
  SERVING_SENTENCE: { zh: '正在服刑', en: 'Serving a sentence' },
  BEDRIDDEN: { zh: '年老体弱卧床或长期生病，生活不能自理', en: 'Bedridden or long ill, and unable to care for themselves' },
  SHOULD_HAVE_TRANSFERRED_6M: {
    zh: '外出半年以上，应转而未转组织关系',
    en: 'Away for half a year or more, and should have been transferred',
  },
})

export const dropOutReasons = vocabulary({
  REFUSES: { zh: '本人不愿担任', en: 'Will not serve' },
  GONE: { zh: '已不在本组织或不能当选', en: 'Has left, or cannot be elected any more' },
})

const Office = z.enum(electedOffices)
const Few = z.array(Id).max(40)
const Heads = z.int().min(0).max(9999)
const Lists = z.strictObject({ MEMBER: Few, SECRETARY: Few, DEPUTY: Few })

/** The answer `slate`. */
export const Nomination = z.strictObject({
  candidates: Lists,
  exclusions: z.array(z.strictObject({ memberId: Id, reason: z.enum(exclusionReasons) })).max(500),
})
/** The answer `consent`: when the superior agreed, and to which of the exclusions. */
export const Consent = z.strictObject({ on: Day, excluded: z.array(Id).max(500) })
/** The answer `sitting`. `absent` is read only where the platform has no gathering of that day; `agree` is the vote on the exclusions. */
export const HeadCount = z.strictObject({ on: Day, absent: z.array(Id).max(2000), agree: Heads, scrutineers: Few, counters: Few })
/** The answer `tally`. */
export const Tally = z
  .strictObject({
    handedOut: Heads,
    returned: Heads,
    invalid: Heads,
    votes: z.array(z.strictObject({ memberId: Id, agree: Heads, abstain: Heads })).max(100),
  })
  .meta({ id: 'ElectionTally' })
/** The answer `leaving`. */
export const Leaving = z.strictObject({ memberId: Id, reason: z.enum(dropOutReasons) })
/** The answer `duties` 委员分工; whoever has none is a 委员. */
export const Duties = z.array(z.strictObject({ memberId: Id, role: z.enum(['组织委员', '宣传委员', '纪检委员']) })).max(21)

const Body = z.enum(['MEETING', 'COMMITTEE'])
const Round = z.object({ office: Office, seats: z.int(), candidates: z.array(Id), body: Body, why: z.enum(['FIRST', 'TIE', 'OPEN']) })
const Sitting = z.object({ body: Body, on: Day, eligible: z.int(), present: z.int() })

export const ElectionOutlook = z.object({
  county: z.string(),
  /** Why this organisation does not elect; null where it does. */
  refusal: Sentence.nullable(),
  /** The election that is under way. */
  runningId: Id.nullable(),
  term: z.object({ seq: z.int(), nominalEndOn: Day, extendedTo: Day.nullable() }).nullable(),
  /** It has nobody in office, or lacks the committee that it should have: it may elect on any day. */
  isFree: z.boolean(),
  full: z.int(),
  isBranch: z.boolean(),
  /** As it is led today; a branch without a committee has no seats. */
  led: z.object({ seats: z.int(), secretary: z.boolean(), deputy: z.boolean() }),
})

export const Election = z.object({
  organisation: z.string(),
  /** What the rules say of the request; once the result is reported, who is to be asked for their number. */
  advice: z.array(Sentence),
  /** Of everybody who is mentioned; two of one name are told apart. */
  names: z.record(Id, z.string()),
  /** What was sent up last, and which of its exclusions have the superior's consent. */
  nomination: Nomination.nullable(),
  consented: z.array(Id),
  course: z.object({
    plan: z.object({ members: z.int(), secretary: z.boolean(), deputy: z.boolean(), staying: z.array(Id), leader: Id.nullable() }),
    slate: Lists.nullable(),
    elected: z.array(z.object({ office: Office, memberId: Id, on: Day })),
    open: z.object({ MEMBER: z.int(), SECRETARY: z.int(), DEPUTY: z.int() }),
    committee: z.array(Id).nullable(),
    round: Round.nullable(),
    sitting: Sitting.nullable(),
  }),
  /** Every count, the first one first. */
  sheets: z.array(
    z.object({
      entryId: Id,
      round: Round,
      sitting: Sitting,
      tally: Tally,
      /** It was entered wrongly, or the election was declared void. */
      struck: z.boolean(),
      /** What whoever approves should know of how it was entered. */
      notes: z.array(Sentence),
    }),
  ),
  left: z.array(Leaving),
  duties: Duties,
  /** What must be put right before it goes on. */
  obstacles: z.array(Sentence),
  /** The day that was asked for, else that of the next meeting. */
  day: z.object({
    on: Day,
    /** Who can vote and be elected, in stroke order. */
    electable: z.array(Id),
    /** Who casts the next ballot, and who may be written in on it. */
    electors: z.array(Id),
    others: z.array(Id),
    gathering: z.object({ id: Id, title: z.string(), present: z.array(Id) }).nullable(),
  }),
  /** `paper` is what `getElectionPaper` is asked for. */
  papers: z.array(z.object({ paper: z.string(), words: Sentence })),
})

export const getElectionOutlook = operation({
  id: 'elections.getOutlook',
  method: 'GET',
  path: '/organisations/:organisationId/election',
  summary: { zh: '换届前要知道的：任期、班子、正在办的换届', en: 'What a request for an election begins from' },
  access: reading,
  params: idParams('organisationId'),
  returns: ElectionOutlook,
  fails: ['NOT_FOUND'],
})

export const getElection = operation({
  id: 'elections.getElection',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId/election',
  summary: { zh: '一次选举的候选人、计票和文书', en: 'Candidates, counts and papers of an election' },
  access: reading,
  params: idParams('organisationId', 'caseId'),
  query: z.object({ on: Day.optional() }),
  returns: Election,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'ENDED'],
})

export const getElectionPaper = operation({
  id: 'elections.getPaper',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId/election/paper',
  summary: {
    zh: '选举的请示、选票、计票单、报告或批复（PDF）',
    en: 'A request, ballot, counting sheet, report or reply of an election (PDF)',
  },
  access: reading,
  params: idParams('organisationId', 'caseId'),
  query: z.object({ paper: z.string().max(60).default('') }),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'WRONG_STATE', 'ENDED'],
})

export const apiTag = { name: 'elections', description: '换届选举 / Elections' }
