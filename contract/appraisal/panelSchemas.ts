/** The vocabularies and records of expert panels and their schedule (专家组和日程). */
import { z } from 'zod'
import { sessionStates } from './assessments.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, line, Moment, Sentence, optionalVersion, Version } from '../schemas.ts'

export const expertFields = vocabulary({
  PARTY: { zh: '基层党建', en: 'Party organisations' },
  GOVERNANCE: { zh: '基层治理', en: 'Governance' },
  AGRICULTURE: { zh: '农业', en: 'Agriculture' },
  MEDICINE: { zh: '医疗卫生', en: 'Medicine' },
  EDUCATION: { zh: '教育', en: 'Education' },
  ENGINEERING: { zh: '工程技术', en: 'Engineering' },
  CULTURE: { zh: '文化', en: 'Culture' },
})

export const expertStates = vocabulary({
  INVITED: { zh: '待回复', en: 'Awaiting reply' },
  ACCEPTED: { zh: '已确认参加', en: 'Accepted' },
  LEFT: { zh: '不参加', en: 'Declined' },
})

/**
 * Conflicts of interest (回避事由) that bar an expert from a unit. The first two are detected in the records; any that the records miss can
 * be declared.
 */
export const conflictGrounds = vocabulary({
  SAME_UNIT: { zh: '本单位', en: 'Own unit' },
  FORMER_POST: { zh: '曾任职单位', en: 'Former employer' },
  KIN: { zh: '亲属关系', en: 'Family tie' },
  OTHER: { zh: '其他利害关系', en: 'Other conflict of interest' },
})

export const intBetween = (min: number, max: number) => {
  const error = `请输入 ${min} 到 ${max} 之间的整数 / enter a whole number from ${min} to ${max}`
  return z.int(error).min(min, error).max(max, error)
}
const TimeOfDay = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, '请输入时间，如 08:30 / enter a time such as 08:30')
const endsLater = { path: ['until'], error: '结束时间须晚于开始时间 / the end must be after the start' }
export const Field = z.enum(expertFields)

/** Periods in which an expert or unit is unavailable. */
export const Away = z
  .array(z.strictObject({ from: Moment, until: Moment }).refine(({ from, until }) => Date.parse(from) < Date.parse(until), endsLater))
  .max(20, '最多 20 个时段 / up to 20 periods')

/** Scheduling constraints. Matches `Frame` in rules/appraisal/sessionTimes.ts. */
export const Frame = z.strictObject({
  days: z
    .array(Day)
    .min(1, '请至少选择一天 / select at least one day')
    .max(15, '最多 15 天 / 15 days at most')
    .refine((days) => new Set(days).size === days.length, '日期不能重复 / dates must not repeat'),
  hours: z
    .array(z.strictObject({ from: TimeOfDay, until: TimeOfDay }).refine(({ from, until }) => from < until, endsLater))
    .min(1)
    .max(3)
    .refine(
      (all) => all.every(({ from }, n) => from >= (all[n - 1]?.until ?? '')),
      '下午时段须晚于上午时段 / morning and afternoon must not overlap',
    ),
  reading: intBetween(0, 120),
  talk: intBetween(15, 240),
  pause: intBetween(0, 60),
  rooms: intBetween(1, 20),
})

/** An earlier assessment method, for comparison: for example 11 days of travel with 30 experts. */
export const Former = z.strictObject({ how: line(30), days: intBetween(1, 90), experts: intBetween(1, 500) })

const Conflict = z.object({ unitId: Id, ground: z.enum(conflictGrounds), byName: z.string().nullable() })

export const PoolExpert = z.object({
  accountId: Id,
  name: z.string(),
  about: z.string(),
  fields: z.array(Field),
  state: z.enum(expertStates),
  away: Away,
  /** `byName` is the person who declared the conflict; null if it was detected in the records. */
  conflicts: z.array(Conflict),
})

const Seat = z.object({ accountId: Id, name: z.string(), chairs: z.boolean(), recused: z.boolean() })
const RoomSlot = z.object({ room: z.int(), start: Moment })

export const PanelUnit = z.object({
  unitId: Id,
  sessionId: Id,
  name: z.string(),
  state: z.enum(sessionStates),
  panel: z.int().nullable(),
  seats: z.array(Seat),
  away: Away,
  awayVersion: Version,
  /** `planned`: room and time in the current schedule. `announced`: room and time last sent to the participants. */
  planned: RoomSlot.nullable(),
  announced: RoomSlot.nullable(),
  confirmed: z.boolean(),
})

/** The input of `drawPanels` in rules/appraisal/panels.ts. Experts appear by id only. */
const DrawInput = z.object({
  seed: z.string(),
  experts: z.array(z.object({ id: z.string(), fields: z.array(z.string()), conflicts: z.array(z.string()) })),
  units: z.array(z.object({ id: z.string(), name: z.string() })),
  panels: z.int(),
  seats: z.array(z.string().nullable()),
})

export const Draw = z.object({
  id: Id,
  turn: z.int(),
  at: Moment,
  byName: z.string(),
  /** The reason for repeating the draw. */
  reason: z.string(),
  /** SHA-256 of the seed, in hex. */
  seedHash: z.string(),
  /** Null until the schedule is announced. */
  published: z
    .object({ asked: DrawInput, panels: z.array(z.object({ experts: z.array(z.string()), units: z.array(z.string()) })) })
    .nullable(),
})

/** A vacated seat and the draw that fills it. `drawReplacement` in rules/appraisal/panels.ts reproduces the draw. */
const Replacement = z.object({
  unitId: Id,
  leftId: Id,
  at: Moment,
  /** Empty until a replacement is drawn. */
  seed: z.string(),
  among: DrawInput.shape.experts,
  field: z.string().nullable(),
  drawnId: Id.nullable(),
})

export const ExpertHours = z.object({
  scheduled: z.object({ hours: z.number(), days: z.int(), sentence: Sentence }),
  held: z.object({ hours: z.number(), days: z.int(), sentence: Sentence }),
  former: z.array(Former.extend({ hours: z.number(), sentence: Sentence })),
})

export const Panels = z.object({
  /** `version` covers `fields` and `away`. */
  experts: z.array(PoolExpert.extend({ version: Version })),
  units: z.array(PanelUnit),
  /** Newest first. */
  draws: z.array(Draw),
  /** The field of expertise that the last draw required for each seat of a panel. */
  seats: z.array(z.string().nullable()),
  replacements: z.array(Replacement),
  frame: Frame.nullable(),
  /** Covers `frame` and the earlier methods in `hours`. */
  scheduleVersion: Version,
  county: z.string(),
  clashes: z.array(z.object({ what: z.string(), unitIds: z.array(Id), sentence: Sentence })),
  hours: ExpertHours.nullable(),
})

/** An expert who withdraws loses the sessions not yet held, and replacements are drawn. */
export const ExpertReply = z.strictObject({ takesPart: z.boolean().optional(), away: Away.optional(), ...optionalVersion })

export const ConflictDeclaration = z.strictObject({ ground: z.enum(conflictGrounds) })

/** A session as announced to its participants. The panel reads the material from `start`; the unit joins at `talkStart`. */
export const Appointment = z.object({
  sessionId: Id,
  unitId: Id,
  unitName: z.string(),
  state: z.enum(sessionStates),
  panel: z.int(),
  room: z.int(),
  start: Moment,
  talkStart: Moment,
  end: Moment,
  experts: z.array(z.object({ name: z.string(), chairs: z.boolean() })),
})
