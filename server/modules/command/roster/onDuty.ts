/** Who is on duty. Dispatch and escalation call these people in order. */
import type { DutyPerson } from '#contract/command/roster'
import { type Context, sql, isUsablePostSql } from '#platform'
import { listRunningShifts, preferReachable } from './shifts.ts'

export interface OnDuty {
  shiftId: string
  /** The duty telephone. */
  phone: string
  officer: DutyPerson
  deputy: DutyPerson | null
  leader: DutyPerson | null
}

/**
 * Finds who is on duty at each unit, whatever the caller's scope. A unit without a running shift is not in the result. A second officer
 * stands in for a missing deputy. A deputy who has taken over the shift is not its deputy any more.
 */
export async function findOnDuty(ctx: Context, unitIds: readonly string[], at: Date = ctx.now): Promise<Map<string, OnDuty>> {
  const onDuty = new Map<string, OnDuty>()
  for (const [unitId, { id, phone, officers, deputy, leader }] of await listRunningShifts(ctx, unitIds, at)) {
    const officer = preferReachable(officers)
    if (officer === undefined) continue
    const others = [deputy ?? [], officers].flat().filter(({ name, accountId }) => name !== officer.name || accountId !== officer.accountId)
    onDuty.set(unitId, { shiftId: id, phone, officer, deputy: preferReachable(others) ?? null, leader })
  }
  return onDuty
}

/** Like `findOnDuty`, for display: the deputy replaces an officer who has left the unit, and without a deputy nobody is on duty. */
export async function findStaffedShifts(ctx: Context, unitIds: readonly string[]): Promise<Map<string, OnDuty>> {
  const shifts = await findOnDuty(ctx, unitIds)
  const unmatched = [...shifts].filter(([, { officer }]) => officer.accountId === null)
  if (unmatched.length === 0) return shifts
  const leavers = await ctx.query(sql<{ unitId: string; name: string }>`
    select p.node_id as unit_id, a.name from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = any(${unmatched.map(([id]) => id)}::uuid[]) group by 1, 2 having not bool_or(${isUsablePostSql})`)
  for (const [id, shift] of unmatched) {
    if (!leavers.some(({ unitId, name }) => unitId === id && name === shift.officer.name)) continue
    if (shift.deputy === null) shifts.delete(id)
    else shifts.set(id, { ...shift, officer: shift.deputy, deputy: null })
  }
  return shifts
}
