/** Yearly exemptions from attendance (长期免到) and home visits to exempt members (送学上门). */
import { z } from 'zod'
import { gatheringWriters } from './meetings.ts'
import { operation } from '../operation.ts'
import { Day, Id, idParams, line, Sentence, Version } from '../schemas.ts'

export const exemptionReasons = ['AGE_OR_DISABILITY', 'ILLNESS', 'FLOATING', 'OTHER'] as const

/** A home visit (送学上门) by the branch to a member who cannot attend. */
export const HomeVisit = z.strictObject({ id: Id, on: Day, visitors: line(60), brought: line(200) })

/** An exemption (长期免到) is set once a year for an old or ill member, who then need not ask for leave each time. */
export const Exemption = z.object({
  id: Id,
  memberId: Id,
  name: z.string(),
  year: z.int(),
  reason: z.enum(exemptionReasons),
  /** The first day on which the exemption no longer applies; null while it is active. */
  endedOn: Day.nullable(),
  setByName: z.string(),
  visits: z.array(HomeVisit),
  version: Version,
})

const exemptionPath = '/organisations/:organisationId/exemptions' as const

export const listExemptions = operation({
  id: 'meetings.listExemptions',
  method: 'GET',
  path: exemptionPath,
  summary: { zh: '查询长期免到党员和送学上门记录', en: "List a year's exempt members and home visits" },
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: idParams('organisationId'),
  query: z.strictObject({ year: z.coerce.number().int().min(1990).max(2199).optional() }),
  returns: z.object({
    items: z.array(Exemption),
    /** Explanations of exemptions and visits, each with its rule. */
    means: z.array(z.object({ ruleId: z.string(), sentence: Sentence })),
  }),
})

export const putExemption = operation({
  id: 'meetings.putExemption',
  method: 'PUT',
  path: `${exemptionPath}/:exemptionId`,
  summary: { zh: '登记本年度长期免到党员', en: 'Exempt a member for the year' },
  offline: true,
  access: {
    may: 'write:gathering',
    within: 'organisationId',
    notSameAs: { zh: '本人', en: 'The member themselves' },
    expect: gatheringWriters,
  },
  params: idParams('organisationId', 'exemptionId'),
  body: z.strictObject({
    memberId: Id,
    year: z.int().min(1990).max(2199),
    reason: z.enum(exemptionReasons),
    endedOn: Day.nullable().default(null),
    version: Version.optional(),
  }),
  returns: Exemption,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'ID_TAKEN', 'NOT_ON_ROSTER', 'KIND_NOT_APPLICABLE'],
})

export const putHomeVisit = operation({
  id: 'meetings.putHomeVisit',
  method: 'PUT',
  path: `${exemptionPath}/:exemptionId/visits/:visitId`,
  summary: { zh: '登记送学上门', en: 'Record a home visit' },
  offline: true,
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: idParams('organisationId', 'exemptionId', 'visitId'),
  body: HomeVisit.omit({ id: true }),
  returns: Exemption,
  fails: ['NOT_FOUND', 'ID_TAKEN'],
})
