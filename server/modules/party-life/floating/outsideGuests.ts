/** Guests whose home branch is not on the platform. Each is an open case of the procedure `floating-in`, and has no member record. */
import { randomUUID } from 'node:crypto'
import { applyAutomaticStep, findCasesOfPerson, readCaseDetail, type StepHooks } from '#modules/core/cases'
import { assertIdentityNumberFree, isOnRoster } from '#modules/directory/members'
import type { OpenWork } from '#modules/directory/organisations'
import { refreshRosters } from '#modules/party-life/meetings'
import {
  addJob,
  type Context,
  domainError,
  forEachItem,
  type Job,
  type Node,
  type Projection,
  type RawBuilder,
  type Services,
  sql,
  validationError,
} from '#platform'
import type { Person } from '#procedures'
import { isBranch } from '#rules/branches'

/** SQL condition on `k` (cases.case): the guest is still here. */
export const isOutsideGuest: RawBuilder<boolean> = sql`(k.procedure = 'floating-in' and k.closed_on is null)`

/** SQL: the county code of the guest's home. The id of a chosen area ends in its twelve-digit code. */
export const guestHomeCounty: RawBuilder<string> = sql`left(right(k.about_id::text, 12), 6)`

/** SQL: a branch's guests who were registered by that day. The case id stands in for the member id. */
export const selectOutsideGuests = (branchId: string, day: string): RawBuilder<unknown> => sql`
  select k.id as member_id, c.name from cases.case k join cases.concerned c on c.county = k.county and c.case_id = k.id
  where k.received_by = ${branchId} and ${isOutsideGuest} and k.opened_on <= ${day}`

/** Blocks the end of a branch that still has guests, because their home organisations know only that branch. */
export async function findGuestBlockers(ctx: Context, { id }: { id: string }): Promise<OpenWork> {
  const guests = await ctx.query(sql`select from cases.case k where k.received_by = ${id} and ${isOutsideGuest} limit 1`)
  const blocker = {
    zh: '仍有外地流入党员，请支部先为其登记离开。',
    en: 'It still hosts floating members from elsewhere. Record their departure first.',
  }
  return { effects: [], blockers: guests.length === 0 ? [] : [blocker] }
}

/** Locks the identity number. @throws DomainError IDENTITY_NUMBER_TAKEN for a member, INVALID for a current guest */
export async function assertNewGuest(ctx: Context, services: Services, branch: Node, person: Person): Promise<void> {
  const identityNumber = person.identityNumber.toUpperCase()
  await assertIdentityNumberFree(ctx, services, branch, identityNumber, randomUUID())
  const [other] = await findCasesOfPerson(ctx, sql`${services.secrets.lookups('identity', identityNumber)}::bytea[]`, isOutsideGuest)
  if (other === undefined) return
  throw validationError(
    'INVALID',
    'body.answers.person',
    `该党员已登记流入（尾号${other.number.slice(-4)}）。更换支部的，请原支部先登记离开。`,
    `This member is already hosted (…${other.number.slice(-4)}). That branch must record the departure first.`,
  )
}

export const outsideGuestHooks: Partial<StepHooks> = {
  isOffered: (_ctx, at) => Promise.resolve(isBranch(at)),
  async opens(ctx, services, { organisation }, answers) {
    if (organisation === null || !isBranch(organisation))
      throw domainError('KIND_NOT_APPLICABLE', '流入党员由接收的支部登记，请先选择支部。', 'Select the branch that hosts the member.')
    await assertNewGuest(ctx, services, organisation, answers['person'] as Person)
    return {}
  },
  async moved(ctx, _services, { organisationId }) {
    if (organisationId !== null) await refreshRosters(ctx, organisationId, true)
  },
}

/** SQL: the open stays of guests who now have a member record `m`. */
const settledGuests = sql<{ county: string; id: string }>`
  select k.county, k.id from cases.case k join cases.concerned c on c.county = k.county and c.case_id = k.id
  join members.member m on m.identity_hash = c.identity_hash where ${isOutsideGuest} and ${isOnRoster}`

const settleJobName = 'floating.settleGuests'

/** Queues the job below as soon as a guest joins the roster. */
export const settledGuestsProjection: Projection = {
  name: 'floating.findSettledGuests',
  listens: ['members.member.registered', 'members.member.changed'],
  async apply(ctx, events) {
    const found = await ctx.find(sql`${settledGuests} and m.id = any(${events.map(({ subjectId }) => subjectId)}::uuid[]) limit 1`)
    if (found !== undefined) await addJob(ctx, settleJobName, {}, { key: settleJobName })
  },
  // Nothing to reset: the job reads the current records.
  async reset() {},
}

/** Ends the stays of guests who have become members. Also runs at 00:10 Asia/Shanghai, for records that arrive in an archive. */
export const settleGuestsJob = (services: Services): Job => ({
  name: settleJobName,
  cron: '10 16 * * *',
  queue: 'cases.keepTime',
  async steps(within) {
    await forEachItem(within, await within((ctx) => ctx.query(settledGuests)), ({ county, id }) =>
      within(async (ctx) => {
        const detail = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true)
        await applyAutomaticStep(ctx, services, detail, 'settle')
      }),
    )
    return undefined
  },
})
