/** Batches (任免批次): several appointments and removals that one meeting decides. Each person has a case of their own. Intranet only. */
import { z } from 'zod'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { Day, Done, Id, idParams, line, Moment, page, PageQuery, Sentence, text } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { maxMoves, Move } from './appointments.ts'
import { keeping } from './cadres.ts'

export const batchSteps = vocabulary({
  decide: { zh: '登记会议决定', en: 'Record the decisions' },
  publish: { zh: '发布任前公示', en: 'Publish the public notices' },
  issue: { zh: '办理任免', en: 'Carry out the decisions' },
})
export type BatchStep = (typeof batchSteps)[number]

export const batchPapers = vocabulary({
  MEETING: { zh: '上会材料', en: 'Meeting papers' },
  FORMS: { zh: '任免审批表', en: 'Appointment forms' },
  NOTICE: { zh: '任免通知', en: 'Notice of appointments' },
})

const batches = '/organisations/:organisationId/appointment-batches'
const params = idParams('organisationId', 'batchId')
const Answers = z.record(z.string(), z.unknown())

const BatchItem = z.object({
  caseId: Id,
  name: z.string(),
  /** Empty for a removal. */
  toHold: z.string(),
  toLeave: z.string(),
  state: Sentence,
  isOpen: z.boolean(),
  /** The step of the batch that the case waits for. Null while it needs a step of its own, such as the vetting. */
  awaits: z.enum(batchSteps).nullable(),
  /** The number of the notice, once the decision is carried out. */
  document: z.string().nullable(),
})
export type BatchItem = z.output<typeof BatchItem>

export const putBatch = operation({
  id: 'appointments.putBatch',
  method: 'PUT',
  path: `${batches}/:batchId`,
  summary: { zh: '一次动议多人任免，整体核对职数和回避', en: 'Propose several appointments and removals, checked as a whole' },
  access: keeping,
  params,
  body: z.strictObject({
    title: line(60),
    /** The day of effect, for a past decision or one for next month. */
    plannedOn: Day.optional(),
    moves: z
      .array(Move.extend({ grounds: line(2000), exception: text(2000).optional() }))
      .min(1)
      .max(maxMoves),
  }),
  returns: Done,
  fails: ['OWN_FILE', 'ID_TAKEN', 'WRONG_STATE'],
})

export const listBatches = listOperation({
  id: 'appointments.listBatches',
  method: 'GET',
  path: batches,
  summary: { zh: '查询本级的任免批次列表', en: "List the office's batches of appointments, newest first" },
  access: keeping,
  params: idParams('organisationId'),
  query: PageQuery.extend({ q: text(60).optional() }),
  sorts: ['title', 'byName', 'createdAt'],
  returns: page(z.object({ id: Id, title: z.string(), createdAt: Moment, byName: z.string(), appointments: z.int(), removals: z.int() })),
})

export const getBatch = operation({
  id: 'appointments.getBatch',
  method: 'GET',
  path: `${batches}/:batchId`,
  summary: { zh: '查看任免批次中各人的进展', en: 'Get a batch with the state of each person' },
  access: keeping,
  params,
  /** `withheld` counts the items about the caller and their relatives. */
  returns: z.object({ title: z.string(), items: z.array(BatchItem), withheld: z.int(), watermark: z.string() }),
})

export const takeBatchStep = operation({
  id: 'appointments.takeBatchStep',
  method: 'PUT',
  path: `${batches}/:batchId/steps/:stepId`,
  summary: { zh: '为批次中的多人同时登记决定、公示或任免', en: 'Take one step for several people of a batch, for all or for none' },
  access: keeping,
  params: idParams('organisationId', 'batchId', 'stepId'),
  /** The answers are those of the step's form in the procedure. An item's own answers, such as its votes, add to the shared ones. */
  body: z.strictObject({
    step: z.enum(batchSteps),
    answers: Answers,
    items: z
      .array(z.strictObject({ caseId: Id, answers: Answers.default({}) }))
      .min(1)
      .max(maxMoves),
    /** As in `cases.takeStep`. */
    strict: z.boolean().optional(),
  }),
  returns: Done,
  fails: ['OWN_FILE', 'WRONG_STATE', 'ID_TAKEN'],
})

export const getBatchPaper = operation({
  id: 'appointments.getBatchPaper',
  method: 'GET',
  path: `${batches}/:batchId/paper`,
  summary: { zh: '下载上会材料、审批表或任免通知（Word）', en: 'Download the meeting papers, forms or notice of a batch (Word)' },
  access: keeping,
  params,
  query: z.strictObject({ paper: z.enum(batchPapers) }),
  returns: z.unknown(),
  fails: ['OWN_FILE', 'WRONG_STATE', 'BUSY'],
})
