/** The order in which status changes can happen. The check of a new change and the data quality rule both use it. */
import { type RawBuilder, sql } from '#platform'
import { floatingPaper, type StoredEntry } from './ledger.ts'

type Kind = StoredEntry['kind']

const contactKinds: readonly Kind[] = ['LOST_CONTACT', 'FOUND']
const travelKinds: readonly Kind[] = ['ABROAD', 'BACK']
const kindsBeforeEnd: readonly Kind[] = [...contactKinds, ...travelKinds, 'SUSPENDED']

/** For each kind, the kinds of earlier entries that cannot have a later day. */
const precedingKinds: Partial<Record<Kind, readonly Kind[]>> = {
  LOST_CONTACT: contactKinds,
  FOUND: contactKinds,
  ABROAD: travelKinds,
  BACK: travelKinds,
  DIED: kindsBeforeEnd,
  OTHER_END: kindsBeforeEnd,
}

/**
 * Finds the last entry that must come before a change, but has a later day. Entries of a floating registration do not count, because they
 * can have the day of their entry.
 * @param entries the member's entries before the change
 */
export const findOrderConflict = (entries: readonly StoredEntry[], kind: Kind, on: string): StoredEntry | undefined =>
  entries.findLast((entry) => precedingKinds[kind]?.includes(entry.kind) === true && entry.paper !== floatingPaper && entry.on > on)

/** SQL: `findOrderConflict` finds an entry for entry `c`. */
export const isOutOfOrderSql: RawBuilder<boolean> = sql<boolean>`(
  c.kind = any(${Object.keys(precedingKinds)}::text[]) and c.paper <> ${floatingPaper} and exists (
    select from members.change e where e.county = c.county and e.member_id = c.member_id and e.place < c.place and e.on_day > c.on_day
      and e.paper <> ${floatingPaper} and (${JSON.stringify(precedingKinds)}::jsonb -> c.kind) @> to_jsonb(e.kind)))`
