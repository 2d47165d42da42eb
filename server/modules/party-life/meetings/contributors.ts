/**
 * Who changed any part of a record: whoever wrote it, marked others on the roll, or let a guest in. None of them confirms it, nor does anybody who
 * was not there; it is up to the others of the branch, or to its superior where none is left, and those are told.
 */
import { holds, ofMembership } from '#contract/roles'
import { another, isSeated, type Other, listAlternateApprovers } from '#modules/directory/organisations'
import { type Context, DomainError, type Contributors, type Node, sql, retractNotifications, notifyAll } from '#platform'
import type { MeetingScope } from './scope.ts'
import { type ListRow, type Stored, stored } from './read.ts'
import { assertMay } from './states.ts'
import { set } from './steps.ts'

/** The hands of a gathering, locked, with the caller's among them. */
export const withHand = (ctx: Context, { hands }: Pick<Stored, 'hands'>): string[] => [...new Set([...hands, ctx.account.id])]

type Held = Pick<Stored, 'id' | 'hands' | 'recorderAccountId'>

/** Who may not confirm it. Whoever is marked as away has not heard what it says. */
const notOf = ({ county }: MeetingScope, { id, hands, recorderAccountId }: Held): Contributors => ({
  accounts: recorderAccountId === null ? hands : [...hands, recorderAccountId],
  subjects: sql`array(select r.member_id from meetings.attendance r
    where r.county = ${county} and r.gathering_id = ${id} and r.state in ('ABSENT', 'LEAVE', 'EXCUSED_LONG_TERM'))`,
})

/** Was it given back, and not written again since? Where the branch has ended nobody is left to write it. */
export const isGivenBack = ({ ended }: MeetingScope, { recordHash }: Pick<Stored, 'recordHash'>): boolean =>
  !ended && recordHash?.length === 0

/** Whose turn it is to confirm. */
export const confirmersOf = async (ctx: Context, branch: MeetingScope, gathering: Held & Pick<Stored, 'recordHash'>): Promise<Other[]> =>
  isGivenBack(branch, gathering) ? [] : listAlternateApprovers(ctx, branch, 'confirm:gathering', notOf(branch, gathering))

/** May the caller confirm it, in the post they act in? */
export const mayConfirm = async (ctx: Context, branch: MeetingScope, others: readonly Other[]): Promise<boolean> => {
  const { account, post } = ctx.caller
  if (post === null || !holds(post.role, 'confirm:gathering') || !others.some(({ accountId }) => accountId === account?.id)) return false
  return !ofMembership.includes(post.role) || isSeated(ctx, branch.id)
}

/** Does this record wait for the caller, where they work? */
export async function waitsForMe(ctx: Context, { id, state, organisationId }: ListRow): Promise<boolean> {
  const { node } = ctx.post
  if (state !== 'DRAFT_MINUTES' || organisationId !== node.id) return false
  return mayConfirm(ctx, node, await confirmersOf(ctx, node, await stored(ctx, node, id)))
}

/**
 * Who may not confirm this gathering; nobody, unless it waits for confirmation. Locks it first and looks at its state then: a record may be on its way in
 * the same moment, by whoever asks.
 */
export async function handsIn(ctx: Context, branch: MeetingScope, gatheringId: string): Promise<Contributors> {
  const gathering = await ctx.find(sql<Held & Pick<Stored, 'state'>>`
    select id, state, hands, recorder_account_id from meetings.gathering
    where county = ${branch.county} and id = ${gatheringId} and organisation_id = ${branch.id} for update`)
  if (gathering?.state !== 'DRAFT_MINUTES') return {}
  return another(ctx, branch, 'confirm:gathering', notOf(branch, gathering))
}

/** Tells those whose turn it is to confirm, each once; nobody else is asked any more. Nobody is while it is given back. */
export async function tellConfirmers(ctx: Context, branch: MeetingScope, gathering: Stored): Promise<void> {
  if (isGivenBack(branch, gathering)) return
  const others = await confirmersOf(ctx, branch, gathering)
  await retractNotifications(ctx, [toCorrect(gathering.id)])
  await retractNotifications(
    ctx,
    [toConfirm(gathering.id)],
    others.map(({ accountId }) => accountId),
  )
  await notifyAll(ctx, others, {
    kind: 'meetings.toConfirm',
    title: { zh: `请您确认会议记录：${gathering.title}`, en: `Please confirm the record: ${gathering.title}` },
    body: { zh: `${branch.name}的记录写好了，看过没有出入就可以确认。`, en: `${branch.name} has written it; confirm it if it is right.` },
    because: {
      zh: '记录由没有改过它的人确认，现在轮到您。',
      en: 'A record is confirmed by somebody who changed no part of it; it is your turn.',
    },
    href: `/meetings/${branch.id}/${gathering.id}`,
    once: toConfirm(gathering.id),
  })
}

/** Asks for every confirmation that is waited for at these branches: records that came from elsewhere have asked nobody yet. */
export async function askConfirmers(ctx: Context, branches: readonly Node[]): Promise<void> {
  for (const branch of branches) {
    const waiting = await ctx.query(sql<{ id: string }>`
      select id from meetings.gathering where county = ${branch.county} and organisation_id = ${branch.id} and state = 'DRAFT_MINUTES'`)
    for (const { id } of waiting) await tellConfirmers(ctx, branch, await stored(ctx, branch, id))
  }
}

/** Under what they are told. */
const toConfirm = (gatheringId: string) => `meetings.toConfirm:${gatheringId}`
const toCorrect = (gatheringId: string) => `meetings.toCorrect:${gatheringId}`

/** It is confirmed: nobody is asked any more. */
export const askNobody = (ctx: Context, gatheringId: string) => retractNotifications(ctx, [toConfirm(gatheringId), toCorrect(gatheringId)])

/**
 * Gives the record back to whoever wrote it, with a word what is wrong; twice is once. Until it is written again nobody is asked to confirm it.
 * @throws DomainError WRONG_STATE, STALE_VERSION
 */
export async function giveBack(
  ctx: Context,
  branch: MeetingScope,
  id: string,
  { reason, version }: { reason: string; version: number },
): Promise<void> {
  const gathering = await stored(ctx, branch, id, true)
  if (isGivenBack(branch, gathering) && version < gathering.version) return
  assertMay('giveBack', gathering.state)
  if (version !== gathering.version) throw new DomainError('STALE_VERSION')
  // Whoever finds it right as it is may send the same once more.
  await set(ctx, gathering, { recordHash: '' })
  await askNobody(ctx, id)
  const { name } = ctx.account
  if (gathering.recorderAccountId !== null) {
    await notifyAll(ctx, [gathering.recorderAccountId], {
      kind: 'meetings.toCorrect',
      title: { zh: `请改会议记录：${gathering.title}`, en: `Please correct the record: ${gathering.title}` },
      body: { zh: `${name}：${reason}`, en: `${name}: ${reason}` },
      because: { zh: '记录是您写的，确认的人把它退给您改。', en: 'You wrote it, and whoever was to confirm it gave it back.' },
      href: `/meetings/${branch.id}/${id}/record`,
      once: toCorrect(id),
    })
  }
  ctx.happened('meetings.gathering.givenBack', branch, id)
}
