/**
 * Notifies the responsible administrators when a branch has no secretary, and retracts the notification once it has one. Source:
 * ORG-NO-COMMITTEE.
 */
import { findNode, findTerm, affectedOrganisationIds, listAlternateApprovers } from '#modules/directory/organisations'
import { type Context, type Projection, sql, retractNotifications, notifyAll } from '#platform'
import { dayOf, lacksSecretary } from '#rules'
import { memberCounts } from './roster.ts'

export const missingSecretaryProjection: Projection = {
  name: 'members.seekSecretaries',
  listens: [
    'organisations.organisation.termSet',
    'organisations.organisation.seatsEnded',
    'organisations.organisation.merged',
    'organisations.organisation.dissolved',
    'organisations.organisation.restored',
    'members.member.transferred',
  ],
  async apply(ctx, events) {
    for (const id of affectedOrganisationIds(events)) await checkSecretary(ctx, id)
  },
  // Notifications already sent stay valid, so there is nothing to clear.
  async reset() {},
}

async function checkSecretary(ctx: Context, id: string): Promise<void> {
  const branch = await findNode(ctx, id)
  if (branch === undefined) return
  const once = `members.toSeat:${id}`
  const counts = await memberCounts(ctx, sql`select ${branch.county}::text, ${id}::uuid`)
  const today = dayOf(ctx.now)
  const term = await findTerm(ctx, id, today)
  if (branch.ended || !lacksSecretary({ kind: branch.kind, term }, counts, { on: today, at: branch.county }))
    return retractNotifications(ctx, [once])
  await notifyAll(ctx, await listAlternateApprovers(ctx, branch, 'change:organisation', { accounts: [] }), {
    kind: 'members.toSeat',
    title:
      term === null
        ? { zh: `${branch.name}尚未登记书记`, en: `${branch.name} has no secretary on record` }
        : { zh: `${branch.name}书记空缺`, en: `${branch.name} has no secretary` },
    body: { zh: '请组织选举或指定书记，并登记届次和班子。', en: 'Elect or appoint a secretary, then record the term and leadership.' },
    because: { zh: `您负责${branch.name}的组织设置。`, en: `You manage the structure of ${branch.name}.` },
    href: `/console/o/${id}/changes?new=TERM`,
    once,
  })
}
