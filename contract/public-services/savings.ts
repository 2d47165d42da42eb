/** Estimated savings (估算) on trips to the county town, with the parameters and cases behind the estimate. Never used as a target. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { atOffice, PlaceAndMonth, Trail } from './ratings.ts'
import { Day, Id, idParams, Month, page, PageQuery, Sentence } from '../schemas.ts'

/** What one trip costs by one wording of the rule SAVING-TRIP, in 分. */
const TripCost = z.object({
  version: z.string(),
  fare: z.int(),
  time: z.int(),
  /** The document by which an area laid it down; null: an assumption of the platform, which nobody has surveyed. */
  source: z.string().nullable(),
})

/** `fen` = max(0, `before` − `now`) × (`fare` + `time`). */
export const Saving = z.object({
  id: Id,
  number: z.string(),
  words: Sentence,
  closedOn: Day,
  /** Trips that it took before there were stations, and that it still takes. */
  before: z.int(),
  now: z.int(),
  cost: TripCost,
  fen: z.int(),
})

const sums = { cases: z.int(), trips: z.int(), fen: z.int() }
/** `opens`: its cases can be listed; a prefecture and the province open into their places first. */
const SavingFigures = z.object({ id: Id, name: z.string(), ...sums, opens: z.boolean() })

export const countSavings = operation({
  id: 'ratings.countSavings',
  method: 'GET',
  path: '/organisations/:organisationId/saving-numbers',
  summary: { zh: '群众少跑路省下的钱（估算）', en: 'What people saved on trips (an estimate)' },
  access: atOffice,
  params: idParams('organisationId'),
  query: PlaceAndMonth,
  returns: z.object({
    month: Month,
    trail: Trail,
    all: SavingFigures,
    /** `all`, by the parameters that held for its cases. */
    costs: z.array(z.object({ cost: TripCost, ...sums })),
    below: z.array(SavingFigures),
  }),
  fails: ['NOT_FOUND'],
})

export const listSavings = operation({
  id: 'ratings.listSavings',
  method: 'GET',
  path: '/organisations/:organisationId/savings',
  summary: { zh: '估算里的每一件，和它的算式', en: 'Each case of the estimate, with its arithmetic' },
  access: atOffice,
  params: idParams('organisationId'),
  query: PageQuery.extend(PlaceAndMonth.shape),
  returns: page(Saving),
  fails: ['NOT_FOUND'],
})

export const listMySavings = operation({
  id: 'ratings.listMySavings',
  method: 'GET',
  path: '/me/cases/:caseId/savings',
  summary: { zh: '我的办件少跑了几趟（估算）', en: 'Trips that my case saved (an estimate)' },
  access: { self: true },
  params: idParams('caseId'),
  /** One line; of one thing in life, one for each part that is done. */
  returns: z.object({ items: z.array(Saving) }),
  fails: ['NOT_FOUND'],
})
