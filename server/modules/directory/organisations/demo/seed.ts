/** Seeds the demo's organisations and their terms with bulk statements. */
import { createHash } from 'node:crypto'
import { type Context, type DemoPart, insert, type Services, sql } from '#platform'
import { addMonths, addYears, dayOf } from '#rules'
import { addOrganisations, type NewOrganisation, recountAll } from '../add.ts'
import { listDemoOrganisations } from './parts.ts'
import { kindRules } from '../kinds.ts'
import { superiorPaths } from '../paths.ts'
import { termYears } from '../terms.ts'

/** Each demo term began at least a month ago and has at least this many months left, so few are due and none is overdue. */
const minMonthsLeft = 2

export async function seed(ctx: Context, _services: Services, part?: DemoPart): Promise<void> {
  const wanted = part && new Set(part.nodeIds)
  const stored = await ctx.query(sql<{ path: string }>`select path from organisations.organisation where dissolved_on is null`)
  const paths = new Set(stored.map(({ path }) => path))
  const rows: NewOrganisation[] = []
  for (const row of await listDemoOrganisations()) {
    // A visitor may have moved or dissolved the superior while the demo was loading.
    if (wanted?.has(row.id) === false || !superiorPaths(row.path).every((path) => paths.has(path))) continue
    paths.add(row.path)
    rows.push(row)
  }
  await addOrganisations(ctx, rows)
  await recountAll(ctx)
  await addTerms(ctx, rows)
}

/** Adds a current term for each organisation that elects its committee. `setSeats` fills the seats later. */
async function addTerms(ctx: Context, rows: readonly NewOrganisation[]): Promise<void> {
  const today = dayOf(ctx.now)
  const terms = rows
    .filter((row) => kindRules[row.kind].elects)
    .map((row) => {
      const years = termYears(row.kind, row.sector, { on: today, at: row.county })
      const monthsAgo = 1 + (createHash('sha256').update(`${row.id} term`).digest().readUInt32BE(0) % (years * 12 - minMonthsLeft))
      const begins = addMonths(today, -monthsAgo)
      const startOn = begins > row.establishedOn ? begins : row.establishedOn
      return {
        organisationId: row.id,
        startOn,
        nominalEndOn: addYears(startOn, years),
        seq: 1 + Math.floor((Number(startOn.slice(0, 4)) - Number(row.establishedOn.slice(0, 4))) / years),
      }
    })
  await ctx.query(insert('organisations.term', terms))
}
