/** The officials' view of an item: all its fields, and its versions with their changes. */
import type { getItemRecord } from '#contract/public-services/catalogue'
import type { ReturnsOf } from '#contract/operation'
import { type Context, DomainError, sql } from '#platform'
import { versionsOf } from '#procedures/definitions'
import {
  codeElement,
  differenceOf,
  entriesOf,
  factsOf,
  inOneLine,
  type Item,
  nameOf,
  partNames,
  parts,
  rowsOf,
  saidOf,
  summaryOf,
} from '#procedures/services'
import { dayOf } from '#rules'

/**
 * Loads an item's record. Stored versions are read from the table, so that an approver sees a new one on any process.
 * @throws DomainError NOT_FOUND
 */
export async function recordOf(ctx: Context, procedureCode: string, withExamples: boolean): Promise<ReturnsOf<typeof getItemRecord>> {
  const code = /^service\.(.+)$/.exec(procedureCode)?.[1] ?? ''
  const stored = await ctx.query(sql<{ item: Item; source: string | null }>`
    select item, source from services.version where code = ${code} order by version`)
  const shipped = versionsOf(code).filter(({ version }) => version < (stored[0]?.item.version ?? 2))
  const all = [...shipped.map((item) => ({ item, source: null })), ...stored]
  const holds = all.findLast(({ item }) => item.from <= dayOf(ctx.now))?.item
  const latest = all.at(-1)?.item
  const shown = holds ?? latest
  if (shown === undefined || latest === undefined || (latest.example === true && !withExamples)) throw new DomainError('NOT_FOUND')
  return {
    version: shown.version,
    begun: holds !== undefined,
    status: shown.status,
    elements: [...parts.item.elements, codeElement].flatMap((element) => {
      const says = saidOf(shown, element)
      return says === undefined ? [] : { head: element.head, says: inOneLine(says) }
    }),
    lists: partNames.slice(1).map((part) => ({
      head: parts[part].name,
      entries: entriesOf(shown, part).map((entry) => ({ name: nameOf(entry, part), facts: factsOf(entry, part, shown) })),
    })),
    versions: all
      .map(({ item, source }, n) => ({
        version: item.version,
        from: item.from,
        source,
        difference: differenceOf(all[n - 1]?.item ?? item, item),
      }))
      .toReversed(),
    rows: rowsOf(latest),
    summary: summaryOf(latest),
  }
}
