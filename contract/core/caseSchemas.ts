/** The shapes of a case, of its row in lists, and of the inputs that open it and take a step. */
import { z } from 'zod'
import { Day, Id, Moment, Sentence, Version } from '../schemas.ts'

/** Form values by field name. Their types are in procedures/engine/procedure.ts. */
export const Answers = z.record(z.string().max(60), z.unknown())

export const OpenCaseInput = z.strictObject({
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

export const StepInput = z.strictObject({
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

export const CaseRow = z.object({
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
