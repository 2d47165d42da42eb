/** Tells the staffing module which people a case still needs. */
import { isDeepStrictEqual } from 'node:util'
import { isOffice as isOfficerRole, permissionsOf, roleNames } from '#contract/roles'
import {
  clearVacancies,
  formatStaffingNotice,
  listOpenVacancies,
  putVacancies,
  type RequiredStep,
  type StaffedWorkflow,
} from '#modules/core/staffing'
import { type Context, type LocalizedText, sql, isUsablePostSql } from '#platform'
import { getAwaitedSides, getCaseState, isOffice, isOfOrganisation, isSideActive, list, permissionOf } from '#procedures'
import { dayOf } from '#rules'
import { type CaseDetail, readCaseDetail } from '../caseDetail.ts'
import { rerouteSide } from './assignments.ts'
import { listBarredOnSide, isBarredSql } from './barred.ts'
import { listRemainingSteps } from './remainingSteps.ts'

const source = 'case'

interface PendingTurn {
  side: string
  nodeId: string
}

/**
 * Describes who may take a step for any of these sides. Returns nothing if a private person may take it, or if its office is not known yet or has ended.
 * @param steps the step, followed by those that the side could take instead
 */
function toRequiredStep(
  detail: CaseDetail,
  sides: readonly string[],
  steps: readonly string[],
  turns: readonly PendingTurn[],
): RequiredStep[] {
  const { defined, offices, life } = detail
  const [name = ''] = steps
  if (sides.some((side) => defined.sides[side] !== 'machine' && !isOffice(defined.sides[side]))) return []
  const [first, ...others] = sides.flatMap((sideName) => {
    const [side, office] = [defined.sides[sideName], offices.get(sideName)]
    const isActive = office !== undefined && office.ended !== true && isSideActive(defined, sideName, life)
    return isActive && isOffice(side) ? [{ id: office.id, path: office.path, permission: permissionOf(side) }] : []
  })
  if (first === undefined) return []
  const { permission, ...place } = first
  const barredIds = listBarredOnSide(detail, sides[0] ?? '', steps)
  const { notWhoDid = [], each, from = [] } = defined.steps[name] ?? {}
  const isCurrent = list(from).includes(getCaseState(life))
  const assigned = isCurrent ? turns.filter(({ side }) => sides.includes(side)).map(({ nodeId }) => ({ id: nodeId, permission })) : []
  return [
    {
      name,
      place,
      permission,
      barredIds,
      separateFrom: each === true ? [...notWhoDid, name] : notWhoDid,
      alternatives: [...others, ...assigned],
      // As in `findEligibleOffice`, only separation of duties passes a step to the superior before it is overdue.
      escalates: barredIds.length > 0 || (!isCurrent && notWhoDid.length > 0),
      hasStandIn: !isOfOrganisation(defined),
    },
  ]
}

/** Lists the steps that the case waits for now, and the later ones that it cannot avoid. */
export function listRequiredSteps(
  detail: CaseDetail,
  turns: readonly PendingTurn[] = [],
  today: string = detail.rows.at(-1)?.on ?? detail.openedOn,
): RequiredStep[] {
  const { defined, life } = detail
  if (detail.closedOn !== null) return []
  const awaited = getAwaitedSides(defined, life)
  const remaining = listRemainingSteps(defined, getCaseState(life), life.answers, { on: today, at: life.at })
  const current = [...awaited].flatMap(([side, steps]) => {
    if (steps.some((step) => remaining.includes(step))) return []
    const { by = [], each } = defined.steps[steps[0] ?? ''] ?? {}
    return toRequiredStep(detail, each === true ? [side] : list(by), steps, turns)
  })
  const later = remaining.flatMap((name) => {
    const { by = [], each, from = [] } = defined.steps[name] ?? {}
    if (each !== true) return toRequiredStep(detail, list(by), [name], turns)
    const pending = list(by).filter((side) => !list(from).includes(getCaseState(life)) || awaited.get(side)?.includes(name))
    return pending.flatMap((side) => toRequiredStep(detail, [side], [name], turns))
  })
  return [...current, ...later]
}

/**
 * Stores the posts that the case lacks after a step.
 * @param before the case before a user's step. If it needed the same people, the stored posts stay; `recheckJob` keeps them current.
 */
export async function syncVacancies(ctx: Context, detail: CaseDetail, before?: CaseDetail): Promise<void> {
  const steps = listRequiredSteps(detail)
  if (before === undefined || !isDeepStrictEqual(steps, listRequiredSteps(before))) await putVacancies(ctx, source, detail, steps)
}

/** Returns the notice that names the posts that a case lacks, if any. The caller checks the access to the case. */
export const findStaffingNotice = async (ctx: Context, caseId: string): Promise<LocalizedText | undefined> =>
  formatStaffingNotice(await listOpenVacancies(ctx, source, caseId))

/** Adds that notice to the review of a study pack or a hall. */
export async function withStaffingNotice<T extends { review: { caseId: string } | null }>(ctx: Context, content: T): Promise<T> {
  const notice = content.review && (await findStaffingNotice(ctx, content.review.caseId))
  return notice ? { ...content, review: { ...content.review, notice } } : content
}

const grants = roleNames.filter(isOfficerRole).flatMap((role) => permissionsOf(role, true).map((permission) => `${role} ${permission}`))

/** SQL: a person at its office can take turn `t`. */
const hasEligiblePerson = sql`exists (
  select from platform.post p join platform.account a on a.id = p.account_id
  where p.node_id = t.node_id and ${isUsablePostSql} and p.role || ' ' || t.may = any(${grants}::text[])
    and not ${isBarredSql()})`

/** SQL: turn `t` went to a superior for lack of an eligible person. An overdue step differs: its own office keeps a turn too. */
const isPassedUp = sql`(t.raised and not exists (
  select from cases.turn own
  where own.county = t.county and own.case_id = t.case_id and own.side = t.side and own.done_on is null and not own.raised))`

export const caseStaffing: StaffedWorkflow = {
  source,
  selectAffected: (changed) => sql`
    select county, case_id from cases.turn t where done_on is null and node_id is not null
      and ${changed === undefined ? sql`not ${hasEligiblePerson}` : sql`node_id = ${changed.id}`}
    union select county, case_id from cases.turn t where done_on is null and node_id is not null and ${isPassedUp}
      and (starts_with(t.path, ${changed?.path ?? ''}) or starts_with(${changed?.path ?? ''}, t.path))`,
  async recheck(ctx, services, { county, id }) {
    const isThisCase = sql`k.county = ${county} and k.id = ${id}`
    const open = await ctx.find(
      sql`select from cases.case k where ${isThisCase} and closed_on is null and key_sealed is not null for update`,
    )
    if (open === undefined) return clearVacancies(ctx, source, id)
    const detail = await readCaseDetail(ctx, services, isThisCase)
    const turns = await ctx.query(sql<PendingTurn & { staysAssigned: boolean }>`
      select side, node_id, ${hasEligiblePerson} and not ${isPassedUp} as stays_assigned from cases.turn t
      where county = ${county} and case_id = ${id} and done_on is null and node_id is not null`)
    for (const [side, own] of Map.groupBy(turns, (turn) => turn.side))
      if (!own.some(({ staysAssigned }) => staysAssigned))
        await rerouteSide(
          ctx,
          detail,
          side,
          own.map(({ nodeId }) => nodeId),
        )
    return putVacancies(ctx, source, detail, listRequiredSteps(detail, turns, dayOf(ctx.now)))
  },
}
