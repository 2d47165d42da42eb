/** Collections from lower levels. Each version is an `info-request` case, which provides the approval, tasks, objections and expiry. */
import { randomUUID } from 'node:crypto'
import { cut } from '#contract/characters'
import { openCase } from '#contract/core/cases'
import type { ReturnsOf } from '#contract/operation'
import { addressees, caseStepsHook, currentPeriod, isExcused, matchExistingData, nthDueDate, requestFormHook } from '#modules/core/cases'
import {
  type Context,
  DomainError,
  type HookImplementation,
  type Node,
  type RawBuilder,
  type Services,
  sql,
  validationError,
} from '#platform'
import { type DesignFault, type DesignField, type FormDesign, getCaseState, isChosen } from '#procedures'
import { dayOf } from '#rules'
import { moveCase } from './moveCase.ts'
import { type CollectionInput, findActiveReplyId, isCounted, loadForm, type StoredVersion } from './storage.ts'

const knownData = {
  zh: '平台已有该数据，不得要求下级填报。请删除或改为自动填写',
  en: 'The platform already has this, so lower units cannot be asked for it. Remove or prefill it',
}

/** Finds the fields of a collection whose label names data that the platform has. */
export const findKnownDataFaults = ({ audience, fields }: FormDesign): DesignFault[] =>
  fields.flatMap(({ label, prefill }, index) =>
    audience === 'COLLECTION' && prefill === undefined && matchExistingData(label)['match'] === 'SAME'
      ? [{ path: `fields.${index}.label`, sentence: knownData }]
      : [],
  )

const describeField = ({ label, type, columns = [] }: DesignField): string =>
  type === 'TABLE' ? `${label}（${columns.map(describeField).join('/')}）` : label

/** Opens the burden approval. @throws DomainError INVALID under `body.collection` */
export async function requestCollection(
  ctx: Context,
  services: Services,
  node: Node,
  { title, fields }: FormDesign,
  collection: CollectionInput | undefined,
): Promise<Pick<StoredVersion, 'collection' | 'requestId' | 'times'>> {
  if (collection === undefined)
    throw validationError(
      'INVALID',
      'body.collection',
      '向下级收集须经审核，请填写依据、报送层级和期限。',
      'A collection needs approval. Give its purpose, level and dates.',
    )
  const asked = fields.filter(({ prefill }) => prefill === undefined)
  const rest = cut(`《${title}》：${asked.map(describeField).join('；')}`, 300)
  if (asked.length === 0 || matchExistingData(rest)['match'] === 'SAME')
    throw validationError('INVALID', 'body.design.title', knownData.zh, knownData.en)
  try {
    const { id, entries } = (await services.perform(ctx, openCase, ctx.caller, {
      params: { organisationId: node.id, caseId: randomUUID() },
      body: { procedure: 'info-request', version: 1, answers: { ...collection, rest } },
    })) as ReturnsOf<typeof openCase>
    return { collection, requestId: id, times: Number(entries[0]?.answers['times']) }
  } catch (error) {
    if (!(error instanceof DomainError) || error.fields.length === 0) throw error
    const moved = error.fields.map((field) => ({ ...field, path: field.path.replace('body.answers', 'body.collection') }))
    throw new DomainError(error.code, { status: error.status, sentence: error.sentence, fields: moved })
  }
}

export const hasOpenRequest = ({ requestState }: StoredVersion): boolean => requestState === 'TO_AGREE' || requestState === 'ASKED'

/** Ends the open requests of these versions, and with them the units' tasks. */
export async function stopRequests(ctx: Context, services: Services, versions: readonly StoredVersion[]): Promise<void> {
  for (const { requestId } of versions.filter(hasOpenRequest)) if (requestId !== null) await moveCase(ctx, services, requestId, 'stop')
}

type Schedule = Pick<StoredVersion, 'collection' | 'times'>

/** Returns the due date for which a reply of that day counts; null unless the form is a periodic collection. */
export const periodOn = ({ collection, times }: Schedule, day: string): string | null =>
  collection === null || collection.every === 'ONCE' ? null : currentPeriod({ ...collection, times }, day, day).due

/** Lists the due dates of a periodic collection, up to the current one. */
export function listPeriods(schedule: Schedule, today: string): string[] {
  const { collection, times } = schedule
  const current = periodOn(schedule, today)
  if (collection === null || current === null) return []
  return Array.from({ length: times ?? 0 }, (_, n) => nthDueDate(collection.firstOn, collection.every, n)).filter((day) => day <= current)
}

/** An exemption also holds for later versions. */
const isExcusedFromForm = (formId: string, unitId: RawBuilder<unknown>): RawBuilder<boolean> =>
  sql`exists (select from forms.version v where v.form_id = ${formId} and ${isExcused(sql`v.request_id`, unitId)})`

/** SQL: the units that must answer a collection, with `id`, `name`, `path`, `area_code` and `is_missing`. */
export const expectedUnits = (owner: Node, { formId, collection }: StoredVersion, period: string | null): RawBuilder<unknown> => sql`
  select u.*, not exists (select from forms.reply r
    where r.sender_id = u.id and r.form_id = ${formId} and r.period is not distinct from ${period}::date and ${isCounted}) as is_missing
  from (${addressees(owner, collection ?? {})}) u where not ${isExcusedFromForm(formId, sql`u.id`)}`

/** Finds the version that an `info-request` case asks for. A free-text request has none. */
export const findRequestedVersion = (ctx: Context, requestId: string): Promise<Omit<StoredVersion, 'requestState'> | undefined> =>
  ctx.find(sql`select * from forms.version where request_id = ${requestId}`)

export const collectionHooks: HookImplementation[] = [
  requestFormHook.implement({
    async moved(ctx, services, { id, life, closedOn }) {
      const requested = await findRequestedVersion(ctx, id)
      if (requested === undefined) return
      const { formId, version, collection, releasedAt } = requested
      if (closedOn !== null)
        await ctx.query(
          sql`update forms.form set closed_at = ${ctx.now} where id = ${formId} and live_version = ${version} and closed_at is null`,
        )
      if (getCaseState(life) !== 'ASKED' || releasedAt !== null) return
      const { versions } = await loadForm(ctx, sql`f.id = ${formId} for update`)
      await ctx.query(sql`update forms.version set released_at = ${ctx.now} where request_id = ${id}`)
      await ctx.query(sql`
        update forms.form set live_version = ${version}, closes_on = ${collection?.until}, closed_at = null, updated_at = ${ctx.now} where id = ${formId}`)
      await stopRequests(
        ctx,
        services,
        versions.filter((other) => other.version < version),
      )
    },
    async isSuperseded(ctx, requestId) {
      const found = await ctx.find(sql`
        select from forms.version v join forms.form f on f.id = v.form_id where v.request_id = ${requestId} and f.live_version > v.version`)
      return found !== undefined
    },
    async findSubmission(ctx, requestId, unitId) {
      const requested = await findRequestedVersion(ctx, requestId)
      if (requested === undefined) return undefined
      const { formId, design } = requested
      const replyId = await findActiveReplyId(ctx, formId, unitId, periodOn(requested, dayOf(ctx.now)))
      const exemption = await ctx.find(sql`select where ${isExcusedFromForm(formId, sql`${unitId}`)}`)
      return { title: design.title, href: `/forms/${formId}?of=${unitId}`, isOwed: (replyId ?? exemption) === undefined }
    },
  }),
  caseStepsHook.implement('info-answer', {
    async opens(ctx, _services, _at, { request }) {
      if (!isChosen(request) || (await findRequestedVersion(ctx, request.entryId)) === undefined) return {}
      throw validationError(
        'INVALID',
        'body.answers.request',
        '该任务须填写表单，请从“待办事项”进入。',
        'This request has a form. Open it from your to-do list.',
      )
    },
  }),
]
