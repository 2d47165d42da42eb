/** A granted application that names a deceased person records their death, until its certificate is revoked. */
import type { StepHooks } from '#modules/core/cases'
import { recordDeaths, withdrawDeaths } from '#modules/directory/persons'
import { type Context, type Projection, type RawBuilder, sql, tableBackfill } from '#platform'
import { isPerson } from '#procedures'
import { isInForce } from './conflicts.ts'

/** SQL: the deaths that cases state. @param condition SQL condition on `cases.concerned` */
const selectStatedDeaths = (condition: RawBuilder<unknown>) => sql`
  select k.id, c.identity_sealed, c.identity_hash, coalesce(k.closed_on, platform.today()) as recorded_on
  from (select * from cases.concerned where ${condition} and field = 'deceased') c join cases.case k on (k.county, k.id) = (c.county, c.case_id)
  where c.identity_hash is not null and ${isInForce}`

/** Makes the record of deaths agree with a case, also after the identity number in it was corrected. */
async function syncDeath(ctx: Context, county: string, caseId: string): Promise<void> {
  const stated = selectStatedDeaths(sql`county = ${county} and case_id = ${caseId}`)
  await withdrawDeaths(ctx, sql`d.id = ${caseId} and not exists (select from (${stated}) s where s.identity_hash = d.identity_hash)`)
  await recordDeaths(ctx, stated)
}

export const recordStatedDeath: StepHooks['moved'] = async (ctx, _services, { county, id, life }) => {
  if (isPerson(life.answers['deceased'])) await syncDeath(ctx, county, id)
}

/** Revoking the certificate of a closed case takes no step. */
export const revokedDeathsProjection: Projection = {
  name: 'services.followRevocations',
  listens: ['certificates.certificate.takenBack'],
  async apply(ctx, events) {
    for (const { county, subjectId } of events) await syncDeath(ctx, county, subjectId)
  },
  // Nothing to reset: it reads the current cases.
  async reset() {},
}

/** Records the deaths of cases that took no step here. @param condition SQL condition on `cases.concerned` */
export const recordStatedDeaths = (ctx: Context, condition: RawBuilder<unknown>): Promise<void> =>
  recordDeaths(ctx, selectStatedDeaths(condition))

export const deathsBackfill = tableBackfill('services.deaths', 'cases.concerned', recordStatedDeaths)
