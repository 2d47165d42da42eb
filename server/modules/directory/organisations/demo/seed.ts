/** Seeds the demo's organisations and their terms with bulk statements. */
import { createHash } from 'node:crypto'
import { listAreasOfLevel } from '#modules/directory/areas'
import { type Context, insert } from '#platform'
import { addMonths, addYears, dayOf } from '#rules'
import { addOrganisations, type NewOrganisation, recountAll } from '../add.ts'
import { demoOrganisations } from './data.ts'
import { kindRules } from '../kinds.ts'
import { termYears } from '../terms.ts'

/** Each demo term began at least a month ago and has at least this many months left, so few are due and none is overdue. */
const minMonthsLeft = 2

export async function seed(ctx: Context): Promise<void> {
  const [province, prefectures, counties, townships, villages] = await Promise.all([
    listAreasOfLevel(ctx, 'PROVINCE'),
    listAreasOfLevel(ctx, 'PREFECTURE'),
    listAreasOfLevel(ctx, 'COUNTY'),
    listAreasOfLevel(ctx, 'TOWNSHIP'),
    listAreasOfLevel(ctx, 'VILLAGE'),
  ])
  const rows = demoOrganisations({ province, prefectures, counties, townships, villages })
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
