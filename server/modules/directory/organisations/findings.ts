/** Checks an organisation against the thresholds for size, committee, units and term, taking approved exceptions into account. */
import type { z } from 'zod'
import type { Finding } from '#contract/directory/organisations'
import { type Context, type RawBuilder, sql } from '#platform'
import { dayOf, hasSizeThreshold, organisationFindings } from '#rules'
import { countMembers, countMembersWithin, type MemberCounts } from './hooks.ts'
import { kindRules } from './kinds.ts'
import type { StoredOrganisation } from './rows.ts'
import type { CommitteeTerm } from './terms.ts'

/** Rules an organisation may be excepted from by its superior. */
export const thresholdRuleIds: readonly string[] = [
  'ORG-BRANCH-MIN',
  'ORG-BRANCH-MAX',
  'ORG-JOINT-UNITS',
  'ORG-COMMITTEE-MIN',
  'ORG-GENERAL-BRANCH',
  'ORG-COMMITTEE-100',
  'ORG-TERM-EXTEND',
]

export interface Exception {
  organisationId: string
  ruleId: string
  from: string
  until: string | null
}

/** SQL: rules this organisation is excepted from on a day. */
export const exceptionsOn = (organisationId: RawBuilder<unknown>, day: string) => sql<Pick<Exception, 'ruleId'>>`
  select rule_id as "ruleId" from organisations.exception
  where organisation_id = ${organisationId} and from_day <= ${day} and (until_day is null or until_day >= ${day})`

/** Counts members only for kinds that have a size threshold. Returns zero for others, such as a prefecture committee. */
export function headcountOf(
  ctx: Context,
  organisation: Pick<StoredOrganisation, 'id' | 'county' | 'kind' | 'path'>,
): Promise<MemberCounts> | MemberCounts {
  if (!hasSizeThreshold(organisation.kind)) return { full: 0, all: 0 }
  return kindRules[organisation.kind].holdsMembers ? countMembers(ctx, organisation) : countMembersWithin(ctx, organisation.path)
}

type ThresholdSubject = Pick<StoredOrganisation, 'county' | 'kind' | 'units' | 'establishedOn' | 'dissolvedOn'> & {
  term: CommitteeTerm | null
}

/** Evaluates the thresholds for a day from loaded data. A dissolved organisation has no findings. */
export const evaluateThresholds = (
  organisation: ThresholdSubject,
  counts: MemberCounts,
  exceptions: readonly { ruleId: string }[],
  day: string,
): z.output<typeof Finding>[] => (organisation.dissolvedOn === null ? organisationFindings(organisation, counts, exceptions, day) : [])

/** Loads the counts and exceptions, and evaluates the thresholds for today. */
export async function findingsOf(
  ctx: Context,
  organisation: StoredOrganisation & { term: CommitteeTerm | null },
): Promise<z.output<typeof Finding>[]> {
  const today = dayOf(ctx.now)
  const [counts, exceptions] = await Promise.all([headcountOf(ctx, organisation), ctx.query(exceptionsOn(sql`${organisation.id}`, today))])
  return evaluateThresholds(organisation, counts, exceptions, today)
}
