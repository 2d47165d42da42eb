/** An office that was selected for a side, and later replaced or released, keeps what it had seen and sees nothing that is added afterwards. */
import { isStaffed, withPredecessorIds } from '#modules/directory/agencies'
import { type Context, sql } from '#platform'
import { isChosen, isSideActive } from '#procedures'
import { type CaseDetail, latestAnswers, listOwnerSides, toCaseHistory } from '../caseDetail.ts'
import type { CaseReader } from './parties.ts'

interface OfficeTurn {
  side: string
  /** The office acts for the side now, as its superior or stand-in. */
  raised: boolean
  /** False for a superior and a stand-in, who have their turn without being selected. */
  isSelected: boolean
  /** The office and its predecessors. */
  counters: string[]
}

/** Lists an office's turns in a case, open or done. */
export function listOfficeTurns(ctx: Context, caseId: string, nodeId: string): Promise<OfficeTurn[]> {
  // A stand-in keeps the side between its turns, for the steps that can be taken at any time, until the agency has staff.
  const standsIn = sql`t.stands_in_for is not null and (t.done_on is null or not ${isStaffed(sql`t.stands_in_for`, sql`t.may`)})`
  return ctx.query(sql<OfficeTurn>`
    select t.side, (t.raised and t.done_on is null) or (${standsIn}) as raised, not t.raised and t.stands_in_for is null as is_selected,
      ${withPredecessorIds(nodeId)} as counters from cases.turn t
    where t.case_id = ${caseId} and t.county in (select k.county from cases.case k where k.id = ${caseId}) and t.node_id = ${nodeId}`)
}

/**
 * Counts the entries up to and including the one that removed an office.
 * @param sides the sides of all its turns
 * @param nodeIds the office and its predecessors
 * @returns undefined if it still takes part, or has access for another reason than its selection
 */
function countEntriesUntilRemoval(detail: CaseDetail, sides: readonly string[], nodeIds: readonly string[]): number | undefined {
  const { defined, rows, county } = detail
  const selectable = listOwnerSides(defined)
  if (!sides.every((side) => selectable.some(([name]) => name === side))) return undefined
  const lastAsParty = rows.findLastIndex((_, n) => {
    const life = toCaseHistory(defined, rows.slice(0, n + 1), county)
    return selectable.some(([side, field]) => {
      const chosen = life.answers[field]
      return isChosen(chosen) && nodeIds.includes(chosen.organisationId) && isSideActive(defined, side, life)
    })
  })
  return lastAsParty < 0 || lastAsParty === rows.length - 1 ? undefined : lastAsParty + 2
}

/** Removes the answers of the entries after the first `count`. The state stays, so that the case does not look pending. */
function withoutLaterAnswers(detail: CaseDetail, count: number): CaseDetail {
  const { defined, rows, life } = detail
  return {
    ...detail,
    rows: rows.map((row, n) => (n < count ? row : { ...row, answers: {} })),
    life: { ...life, answers: latestAnswers(defined, rows.slice(0, count)) },
  }
}

/**
 * Returns the case as an office may see it: whole, or only up to its removal.
 * @param turns from `listOfficeTurns`
 */
export function hideEntriesAfterRemoval(
  detail: CaseDetail,
  reader: CaseReader,
  turns: readonly OfficeTurn[],
): { whole: CaseDetail; reader: CaseReader } {
  const mayBeRemoved = reader.sides.length === 0 && turns.every(({ isSelected }) => isSelected)
  const sides = turns.map(({ side }) => side)
  const entryCount = mayBeRemoved ? countEntriesUntilRemoval(detail, sides, turns[0]?.counters ?? []) : undefined
  return entryCount === undefined
    ? { whole: detail, reader }
    : { whole: withoutLaterAnswers(detail, entryCount), reader: { ...reader, entryCount } }
}
