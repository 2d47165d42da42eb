/** Updates open transfers when the letter expires, the member dies or moves elsewhere, or the receiving branch ends. */
import { randomUUID } from 'node:crypto'
import { applyAutomaticStep, applyStepForDeparture, readCaseDetail, type CaseDetail } from '#modules/core/cases'
import { findMergerSuccessor } from '#modules/directory/organisations'
import {
  addJob,
  type Context,
  type Job,
  type Projection,
  type Services,
  sql,
  forEachItem,
  nodeReference,
  type RawBuilder,
  type Reference,
} from '#platform'
import { getCaseState } from '#procedures'
import { addDays, dayOf } from '#rules'
import { getCurrentAffiliation } from './outbound.ts'
import { findChosenNode, memberIdOf, textAnswer, inTransitStates } from './row.ts'

const batchSize = 100

async function queueRecheck(ctx: Context, condition: RawBuilder<unknown>): Promise<void> {
  const touched = await ctx.query(sql`update transfers.transfer set look_on = platform.today() where is_open and ${condition} returning id`)
  if (touched.length > 0) await addJob(ctx, 'transfers.look', {}, { key: 'transfers.look' })
}

export const transferProjection: Projection = {
  name: 'transfers.followOthers',
  listens: ['members.member.changed', 'members.member.transferred', 'organisations.organisation.moved'],
  async apply(ctx, events) {
    const ids = events.map(({ subjectId }) => subjectId)
    const branchCondition = events.some(({ type }) => type.startsWith('organisations.')) ? sql`or branch_id = any(${ids}::uuid[])` : sql``
    await queueRecheck(ctx, sql`(member_id = any(${ids}::uuid[]) ${branchCondition})`)
  },
  // Rechecking a transfer is idempotent, so there is nothing to reset.
  async reset() {},
}

/** The job places the member in the successor, or returns the transfer to the receiving committee. */
export const newBranchReference: Reference = nodeReference({
  on: ['merged', 'dissolved'],
  policy: 'follow',
  isLive: () => sql`t.is_open`,
  run: (ctx, { from }) => queueRecheck(ctx, sql`branch_id = ${from.id}`),
  undo: {
    policy: 'keep',
    warning: {
      zh: '正在转入的党员可能已改派其他支部，请核对转接办件。',
      en: 'Incoming members may have been placed in another branch. Check their transfers.',
    },
  },
})

/** Returns the automatic step that is due for this case, with its answers. */
async function findAutomaticStep(ctx: Context, detail: CaseDetail): Promise<[step: string, brought?: Record<string, unknown>] | undefined> {
  const { life, procedure, offices } = detail
  const affiliation = procedure === 'transfer' ? await getCurrentAffiliation(ctx, detail) : undefined
  if (typeof affiliation === 'string') return ['lapse', { lapsed: affiliation }]
  const until = textAnswer(life.answers, 'validUntil')
  if (inTransitStates.includes(getCaseState(life)) && until !== '' && until < dayOf(ctx.now)) return ['expire']
  const branch = getCaseState(life) === 'ACCEPTED' ? await findChosenNode(ctx, life.answers, 'newBranch') : undefined
  const isUnderReceiver = ({ ended, path }: { ended: boolean; path: string }) =>
    !ended && path.startsWith(offices.get('receiver')?.path ?? '-')
  if (branch === undefined || isUnderReceiver(branch)) return undefined
  const into = await findMergerSuccessor(ctx, branch.id)
  return into !== undefined && isUnderReceiver(into)
    ? ['follow', { newBranch: { entryId: into.id, name: into.name, organisationId: into.id } }]
    : ['unplace']
}

async function recheckTransfer(ctx: Context, services: Services, { county, id }: { county: string; id: string }): Promise<void> {
  const detail = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true)
  const until = inTransitStates.includes(getCaseState(detail.life)) ? textAnswer(detail.life.answers, 'validUntil') : ''
  const next = until === '' ? null : sql`greatest(${until}::date, platform.today()) + 1`
  await ctx.query(sql`update transfers.transfer set look_on = ${next} where county = ${county} and id = ${id}`)
  const [step, answers = {}] = (await findAutomaticStep(ctx, detail)) ?? []
  if (step === 'lapse')
    await applyStepForDeparture(ctx, services, detail, { step, answers, causeId: memberIdOf(detail.life.answers) ?? id })
  else if (step !== undefined) await applyAutomaticStep(ctx, services, detail, step, randomUUID(), answers)
}

/**
 * Rechecks due transfers, each in its own transaction. Runs after relevant events, and nightly at 00:05 Asia/Shanghai, before overdue cases
 * are escalated.
 */
export const recheckTransfersJob = (services: Services): Job => ({
  name: 'transfers.look',
  cron: '5 16 * * *',
  queue: 'cases.keepTime',
  async steps(within) {
    const due = await within((ctx) =>
      ctx.query(sql<{ county: string; id: string }>`
        select county, id from transfers.transfer where is_open and look_on <= ${dayOf(ctx.now)} limit ${batchSize}`),
    )
    const failed = await forEachItem(within, due, (one) => within((ctx) => recheckTransfer(ctx, services, one)))
    for (const one of failed)
      await within((ctx) =>
        ctx.query(
          sql`update transfers.transfer set look_on = ${addDays(dayOf(ctx.now), 1)} where county = ${one.county} and id = ${one.id}`,
        ),
      )
    return due.length === batchSize ? 'again' : undefined
  },
})
