/** Loads agencies and party organisations with the people to ring there. */
import type { DirectoryUnit } from '#contract/command/conferences'
import { callers } from '#contract/core/rooms'
import { findStaffedShifts } from '#modules/command/roster'
import { type Context, sql, isUsablePostSql } from '#platform'

export interface Unit extends DirectoryUnit {
  /** The accounts to ring: the person on duty, or else all staff. Never the caller. */
  accountIds: string[]
}

type UnitRow = Pick<Unit, 'id' | 'name' | 'superiorName' | 'hasChildren' | 'phone'> & { staffIds: string[] }

/** Loads units in the order of `ids`, skipping unknown ones. It does not check the caller's jurisdiction. */
export async function loadUnits(ctx: Context, ids: readonly string[]): Promise<Unit[]> {
  const rows = await ctx.query(sql<UnitRow>`
    select u.*, array(select distinct account_id::text from platform.post p where node_id = u.id and role = any(${callers}::text[])
      and ${isUsablePostSql}) as staff_ids
    from (
      select g.id, g.name, coalesce(p.name, '') as superior_name, g.phone,
        exists (select from agencies.agency c where c.parent_id = g.id and c.closed_on is null) as has_children
      from agencies.agency g left join agencies.agency p on p.id = g.parent_id where g.id = any(${ids}::uuid[])
      union all
      select o.id, o.short_name, coalesce(p.short_name, ''), coalesce(o.particulars ->> 'contactPhone', ''),
        exists (select from organisations.organisation c where c.parent_id = o.id and c.dissolved_on is null and c.kind <> 'GROUP')
      from organisations.organisation o left join organisations.organisation p on p.id = o.parent_id where o.id = any(${ids}::uuid[])
    ) u order by array_position(${ids}::uuid[], u.id)`)
  const shifts = await findStaffedShifts(ctx, ids)
  return rows.map(({ staffIds, ...unit }) => {
    const shift = shifts.get(unit.id)
    const officerId = shift?.officer.accountId ?? null
    const accountIds = officerId === null || officerId === ctx.account.id ? staffIds.filter((id) => id !== ctx.account.id) : [officerId]
    return {
      ...unit,
      phone: shift === undefined || shift.phone === '' ? unit.phone : shift.phone,
      onDuty: shift === undefined ? null : { officerName: shift.officer.name, leaderName: shift.leader?.name ?? null },
      canCall: accountIds.length > 0,
      accountIds,
    }
  })
}
