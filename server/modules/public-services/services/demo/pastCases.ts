/** One imported sheet of past cases for each staffed agency that is responsible for an item. */
import { cycle, demoPerson, type DemoVillage, importClosedCases, toWeekday } from '#modules/core/cases'
import { demoId } from '#modules/directory/organisations'
import { listDemoWorkplaces } from '#modules/directory/registers'
import { type Context, insert, type Services, sql } from '#platform'
import { itemsOn } from '#procedures/definitions'
import { addDays, dayOf } from '#rules'
import { buildClosedCase } from '../pastCases.ts'

export async function seedPastCases(ctx: Context, services: Services, villages: readonly DemoVillage[]): Promise<void> {
  const today = dayOf(ctx.now)
  for (const [n, office] of (await listDemoWorkplaces(ctx)).agencies.entries()) {
    const { matter, ...account } = await ctx.get(sql<{ id: string; name: string; matter: string }>`
      select a.id, a.name, coalesce((select min(matter) from agencies.charge where agency_id = p.node_id), 'ANY') as matter
      from platform.post p join platform.account a on a.id = p.account_id where p.node_id = ${office.id} limit 1`)
    const items = itemsOn(today).filter((item) => item.example !== true && (matter === 'ANY' || item.matter === matter))
    const village = villages.find(({ code, isHome }) => isHome && code.startsWith(office.county.replace(/(00)+$/, '')))
    if (village === undefined || items.length === 0) continue
    const sheet = { entryId: demoId('past sheet', office.id), name: '原业务系统办件台账.xlsx', organisationId: office.id }
    const cases = Array.from({ length: 6 + (n % 5) }, (_, i) => {
      const [item, receivedOn] = [cycle(items, i), toWeekday(addDays(today, -430 - i * 17 - n))]
      const row = {
        ...demoPerson(n * 20 + i, 30, receivedOn),
        former: `BJ${receivedOn.replaceAll('-', '')}${100 + n}`,
        item: item.code,
        place: village.name,
        receivedOn,
        closedOn: addDays(receivedOn, 7),
        result: 'DONE',
      }
      return buildClosedCase({ account, now: ctx.now }, row, item, village, sheet)
    })
    await ctx.query(
      insert('services.past_sheet', { id: sheet.entryId, nodeId: office.id, name: sheet.name, byName: account.name, cases: cases.length }),
    )
    await importClosedCases(ctx, services, office, sheet.entryId, cases)
  }
}
