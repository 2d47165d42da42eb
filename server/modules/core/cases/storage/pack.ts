/** Nightly job that packs old closed public-service cases into one compressed row each (ADR 0028). */
import { type Context, type Job, type Services, sql, forAllInSavepoint, notRecentlyFailed } from '#platform'
import { addDays, ruleInteger, dayOf, nationalDefault } from '#rules'
import { decryptCaseKey } from './answers.ts'
import { type EntryRow, type EncryptedRow, decryptTimelineRow, packEntries, timelineRows } from './packed.ts'

const batchSize = 500

/**
 * SQL: true if case `k` can be packed once it is old enough. Must match the index `case_to_pack`. Erased cases are skipped: they are small
 * and have no key.
 */
const isPackable = sql<boolean>`k.closed_on is not null and not k.packed and k.key_sealed is not null
  and split_part(k.procedure, '.', 1) in ('service', 'life', 'disability-subsidy', 'senior-card')`

/** Runs in batches at 02:40 in Asia/Shanghai. */
export const packClosedCasesJob = (services: Services): Job => ({
  name: 'cases.pack',
  cron: '40 18 * * *',
  work: (ctx) => packBatch(ctx, services),
})

async function packBatch(ctx: Context, services: Pick<Services, 'secrets'>): Promise<void | 'again'> {
  const until = addDays(dayOf(ctx.now), -ruleInteger('CASE-PACKED', 'days', nationalDefault))
  const due = await ctx.query(sql<{ county: string; id: string; keySealed: Buffer }>`
    select county, id, key_sealed from cases.case k where ${isPackable} and closed_on <= ${until} and ${notRecentlyFailed('k.id')}
    order by closed_on limit ${batchSize} for update skip locked`)
  await forAllInSavepoint(ctx, due, (part, some) => packCases(part, services, some))
  return due.length === batchSize ? 'again' : undefined
}

async function packCases(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  due: readonly { county: string; id: string; keySealed: Buffer }[],
): Promise<void> {
  const keysOf = (cases: readonly { county: string; id: string }[]) =>
    sql`(select * from unnest(${cases.map(({ county }) => county)}::text[], ${cases.map(({ id }) => id)}::uuid[]))`
  const entries = await ctx.query(sql<EncryptedRow<Omit<EntryRow, 'answers'>> & { caseId: string }>`
    select case_id, id, step, side, node_id, account_id, by_name, on_day as "on", at, state, answers as sealed
    from ${timelineRows} e where (county, case_id) in ${keysOf(due)} order by place`)
  const byCase = Map.groupBy(entries, ({ caseId }) => caseId)
  const packs = due.flatMap(({ county, id, keySealed }) => {
    const key = decryptCaseKey(services, keySealed)
    const rows = (byCase.get(id) ?? []).flatMap((row) => decryptTimelineRow(key, row))
    return key === undefined ? [] : [{ county, id, sealed: packEntries(key, id, rows) }]
  })
  if (packs.length === 0) return
  await Promise.all([
    ctx.query(sql`
      insert into cases.packed (county, case_id, entries)
      select * from unnest(${packs.map(({ county }) => county)}::text[], ${packs.map(({ id }) => id)}::uuid[], ${packs.map(({ sealed }) => sealed)}::bytea[])`),
    ctx.query(sql`delete from cases.entry where (county, case_id) in ${keysOf(packs)}`),
    // Keep the first turn of each office and person, which lists and row-level security need. The other turns can be derived from the
    // timeline.
    ctx.query(sql`
      delete from cases.turn t where (county, case_id) in ${keysOf(packs)} and not first and not follows and exists (
        select from cases.turn f where f.county = t.county and f.case_id = t.case_id and f.first
          and (f.node_id, f.person_id) is not distinct from (t.node_id, t.person_id))`),
    ctx.query(sql`update cases.case set packed = true where (county, id) in ${keysOf(packs)}`),
  ])
}
