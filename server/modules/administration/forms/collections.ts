/** Collections from lower levels. Each version is an `info-request` case, which provides the approval, tasks, objections and expiry. */
import { randomUUID } from 'node:crypto'
import { cut } from '#contract/characters'
import { openCase } from '#contract/core/cases'
import { addressees, caseStepsHook, isExcused, matchExistingData, nthDueDate, requestFormHook } from '#modules/core/cases'
import {
  type Context,
  DomainError,
  type HookImplementation,
  insert,
  type Node,
  type RawBuilder,
  type Services,
  sql,
  validationError,
} from '#platform'
import { type DesignFault, type DesignField, type FormDesign, getCaseState, isChosen } from '#procedures'
import { dayOf } from '#rules'
import { moveCase } from './moveCase.ts'
import { findMovedPeriod, periodOn } from './periods.ts'
import { type CollectionInput, findActiveReplyId, type FormWithVersions, isCounted, loadForm, type StoredVersion } from './storage.ts'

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

/** A revision that keeps the live schedule asks approval only for the due dates that remain. `passed` counts the others. */
function getRemainingSchedule(
  { firstOn, every }: CollectionInput,
  live: StoredVersion | undefined,
  today: string,
): { nextOn: string; passed: number } {
  if (firstOn >= today || live?.collection?.firstOn !== firstOn || live.collection.every !== every) return { nextOn: firstOn, passed: 0 }
  if (every === 'ONCE') return { nextOn: today, passed: 0 }
  let passed = 0
  while (nthDueDate(firstOn, every, passed) < today) passed += 1
  return { nextOn: nthDueDate(firstOn, every, passed), passed }
}

/** Stores the draft as a new version and opens its burden approval. @throws DomainError INVALID under `body.collection` */
export async function requestCollection(
  ctx: Context,
  services: Services,
  node: Node,
  { id: formId, design, versions, live }: FormWithVersions,
  collection: CollectionInput | undefined,
  sameMeaning: string[],
): Promise<void> {
  const { title, fields } = design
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
  const requestId = randomUUID()
  const { nextOn, passed } = getRemainingSchedule(collection, live, dayOf(ctx.now))
  const isPastLastDueDate = passed > 0 && nextOn > collection.until
  const firstOn = isPastLastDueDate ? dayOf(ctx.now) : nextOn
  // The case reads this row as it opens.
  await ctx.query(
    insert('forms.version', { formId, version: versions.length + 1, design, publishedAt: ctx.now, collection, requestId, sameMeaning }),
  )
  try {
    const { entries } = await services.perform(ctx, openCase, ctx.caller, {
      params: { organisationId: node.id, caseId: requestId },
      body: { procedure: 'info-request', version: 1, answers: { ...collection, firstOn, rest } },
    })
    const times = passed + (isPastLastDueDate ? 0 : Number(entries[0]?.answers['times']))
    await ctx.query(sql`update forms.version set times = ${times} where request_id = ${requestId}`)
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
      const { versions, live } = await loadForm(ctx, sql`f.id = ${formId} for update`)
      const moved = live && findMovedPeriod(live, requested, dayOf(ctx.now))
      if (moved !== undefined)
        await ctx.query(sql`
          update forms.reply set period = ${moved.to} where form_id = ${formId} and period is not distinct from ${moved.from}::date`)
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
    findScheduleStart: async (ctx, requestId) => (await findRequestedVersion(ctx, requestId))?.collection?.firstOn,
    async findSubmission(ctx, requestId, unitId) {
      const requested = await findRequestedVersion(ctx, requestId)
      if (requested === undefined) return undefined
      const { formId, design, collection } = requested
      const period = periodOn(requested, dayOf(ctx.now))
      const replyId = await findActiveReplyId(ctx, formId, unitId, period)
      const exemption = await ctx.find(sql`select where ${isExcusedFromForm(formId, sql`${unitId}`)}`)
      return {
        title: design.title,
        href: `/forms/${formId}?of=${unitId}`,
        due: period ?? collection?.firstOn ?? null,
        isOwed: (replyId ?? exemption) === undefined,
      }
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
