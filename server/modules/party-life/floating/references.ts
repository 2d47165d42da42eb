/** Guests go to the successor of a merged host or branch. After a dissolution they need a new one. */
import { type Context, type NodeChange, nodeReference, type Reference, sql, update } from '#platform'
import { dayOf } from '#rules'
import { notifyPendingSteps } from './pendingSteps.ts'
import { isAbsenceOver, selectRegistrations, withoutBranch, withoutHost } from './rows.ts'
import { recordStep } from './steps.ts'

async function releaseGuests(ctx: Context, { from }: NodeChange): Promise<void> {
  const today = dayOf(ctx.now)
  for (const guest of await selectRegistrations(ctx, sql`r.host_id = ${from.id} and not ${isAbsenceOver}`)) {
    const step = { action: 'MOVE', on: today, side: 'HOST', note: '流入地党组织已经撤销' } as const
    await recordStep(ctx, guest, step, { state: 'MOVED', movedOn: today, ...withoutHost })
  }
}

async function unassignGuests(ctx: Context, { from }: NodeChange): Promise<void> {
  for (const guest of await selectRegistrations(ctx, sql`r.branch_id = ${from.id} and r.state in ('ASSIGNED', 'PARTICIPATING')`)) {
    const { county, id } = guest
    await ctx.query(update('floating.registration', { county, id }, { state: 'REPORTED_IN', ...withoutBranch }))
    await notifyPendingSteps(ctx, guest)
  }
}

export const hostReference: Reference = nodeReference(
  { on: ['merged'], policy: 'follow', path: 'host_path', set: sql`version = version + 1` },
  {
    on: ['dissolved'],
    policy: 'end',
    isLive: () => sql`exists (select from floating.registration r where (r.county, r.id) = (t.county, t.id) and not ${isAbsenceOver})`,
    run: releaseGuests,
    undo: {
      policy: 'keep',
      warning: { zh: '因此离开的流入党员须重新报到。', en: 'The floating members who had to leave must report again.' },
    },
  },
)

export const guestBranchReference: Reference = nodeReference(
  { on: ['merged'], policy: 'follow', path: 'branch_path', set: sql`group_id = null, version = version + 1` },
  {
    on: ['dissolved'],
    policy: 'end',
    isLive: () => sql`t.state in ('ASSIGNED', 'PARTICIPATING')`,
    run: unassignGuests,
    undo: { policy: 'keep', warning: { zh: '流入党员须重新编入支部。', en: 'Floating members must be assigned to the branch again.' } },
  },
)
