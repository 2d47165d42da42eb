/** An office's side of a form: saving the draft, publishing, closing and reopening. */
import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type * as contract from '#contract/administration/forms'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import { holds, isAgency } from '#contract/roles'
import { audiencePathOf } from '#modules/directory/agencies'
import {
  assertUnchanged,
  type Context,
  domainError,
  DomainError,
  insert,
  listPage,
  type Node,
  type Post,
  type RowSource,
  selectFrom,
  type Services,
  sql,
  validationError,
  versionOf,
} from '#platform'
import { checkDesign } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { dayOf } from '#rules'
import { findKnownDataFaults, hasOpenRequest, requestCollection, stopRequests } from './collections.ts'
import { type FormWithVersions, isCounted, isFormOpen, loadForm, releasedDesigns, type StoredForm } from './storage.ts'

type OfficeForm = ReturnsOf<typeof contract.getForm>
type FormList = ReturnsOf<typeof contract.listForms>

const maxVersions = 100

const formState = sql`case when ${isFormOpen} then 'OPEN'
  when exists (select from forms.version v join cases.case k on k.id = v.request_id where v.form_id = f.id and k.state = 'TO_AGREE') then 'IN_REVIEW'
  when f.live_version is null then 'DRAFT' else 'CLOSED' end`

const formRows: RowSource<FormList['items'][number]> = {
  columns: sql`f.id, f.design ->> 'title' as title, f.design ->> 'audience' as audience, (f.design -> 'anonymous')::boolean as anonymous, ${formState} as state,
    f.live_version, f.closes_on, f.updated_at, (select count(*)::int from forms.reply r where r.form_id = f.id and ${isCounted}) as replies`,
  from: sql`forms.form f`,
}

/** Lists an office's forms, most recently changed first. */
export const listForms = (ctx: Context, node: Node, query: QueryOf<typeof contract.listForms>): Promise<FormList> =>
  listPage(ctx, query, {
    ...formRows,
    where: sql`f.node_id = ${node.id}`,
    filters: { state: formState },
    search: { texts: [sql`f.design ->> 'title'`] },
    order: sql`f.updated_at desc, f.id`,
    sorts: { title: ['text', sql`f.design ->> 'title'`], closesOn: ['day', sql`f.closes_on`], updatedAt: ['moment', sql`f.updated_at`] },
  })

/** @throws DomainError NOT_FOUND */
export const getOwnForm = (ctx: Context, node: Node, id: string): Promise<FormWithVersions> =>
  loadForm(ctx, sql`f.id = ${id} and f.node_id = ${node.id}`)

const lockOwnForm = (ctx: Context, node: Node, id: string): Promise<FormWithVersions> =>
  loadForm(ctx, sql`f.id = ${id} and f.node_id = ${node.id} for update`)

/** Checks whether a post that has the publishing office in scope may read the replies and totals. */
export const mayReadReplies = ({ role, node }: Post, { live, nodeId }: FormWithVersions): boolean =>
  holds(role, live?.design.sensitive === true ? 'decide:case' : 'take:case', node.id === nodeId)

const statusOf = ({ closedAt, closesOn }: StoredForm) => ({ open: closedAt === null, closesOn })

/** @throws DomainError NOT_FOUND */
export async function getForm(ctx: Context, node: Node, id: string): Promise<OfficeForm> {
  const form = await getOwnForm(ctx, node, id)
  const latest = form.versions.findLast((version) => version.releasedAt !== null || hasOpenRequest(version))
  return {
    ...(await ctx.get(selectFrom(formRows, sql`f.id = ${id}`))),
    design: form.design,
    revision: form.revision,
    statusVersion: versionOf(statusOf(form)),
    hasUnpublishedChanges: !isDeepStrictEqual(form.design, latest?.design),
    mayReadReplies: mayReadReplies(ctx.post, form),
    versions: form.versions.map(({ version, design, publishedAt, collection, sameMeaning, requestId: caseId, requestState: state }) => {
      const stateWords = findProcedure('info-request')?.states[state ?? '']?.words
      return {
        version,
        design,
        publishedAt,
        collection,
        sameMeaning,
        request: caseId && state && stateWords ? { caseId, state, stateWords } : null,
      }
    }),
  }
}

/** Saves the draft, also if it is faulty. @throws DomainError NOT_FOUND if the form was deleted meanwhile, ID_TAKEN, STALE_VERSION */
export async function putForm(ctx: Context, node: Node, id: string, { design, revision }: BodyOf<typeof contract.putForm>): Promise<void> {
  const before = await ctx.find(
    sql<Pick<StoredForm, 'nodeId' | 'design' | 'revision'>>`select node_id, design, revision from forms.form where id = ${id} for update`,
  )
  if (before === undefined) {
    if (revision > 0) throw new DomainError('NOT_FOUND')
    await ctx.query(
      insert('forms.form', {
        id,
        nodeId: node.id,
        path: audiencePathOf(node.path),
        design,
        revision: 1,
        ticket: randomUUID(),
        updatedAt: ctx.now,
      }),
    )
  } else {
    if (before.nodeId !== node.id) throw new DomainError('ID_TAKEN')
    if (isDeepStrictEqual(before.design, design)) return
    if (before.revision !== revision) throw new DomainError('STALE_VERSION')
    await ctx.query(
      sql`update forms.form set design = ${JSON.stringify(design)}::jsonb, revision = revision + 1, updated_at = ${ctx.now} where id = ${id}`,
    )
  }
  ctx.happened('forms.form.saved', node, id)
}

/** Deletes a form and ends its pending burden approval. @throws DomainError WRONG_STATE if respondents have seen it */
export async function deleteForm(ctx: Context, services: Services, node: Node, id: string): Promise<void> {
  if ((await ctx.find(sql`select from forms.form where id = ${id} and node_id = ${node.id} for update`)) === undefined) return
  const form = await getOwnForm(ctx, node, id)
  if (form.live !== undefined)
    throw domainError('WRONG_STATE', '已发布的表单不能删除，可停止收集。', 'A published form cannot be deleted. Close it instead.')
  await stopRequests(ctx, services, form.versions)
  await ctx.query(sql`delete from forms.form where id = ${id}`)
  ctx.happened('forms.form.deleted', node, id)
}

function assertPublishable(form: FormWithVersions, owner: Node): void {
  const faults = [...checkDesign(form.design, releasedDesigns(form)), ...findKnownDataFaults(form.design)]
  if (form.design.audience === 'MEMBERS' && isAgency(owner))
    faults.push({
      path: 'audience',
      sentence: {
        zh: '面向党员的表单须由党组织发布，请重新选择',
        en: 'Only a party organisation can address members. Choose another audience',
      },
    })
  const fields = faults.map(({ path, sentence }) => ({ path: `body.design.${path}`, message: `${sentence.zh} / ${sentence.en}` }))
  if (faults[0] !== undefined) throw new DomainError('INVALID', { sentence: faults[0].sentence, fields })
  if (form.versions.length >= maxVersions)
    throw domainError(
      'WRONG_STATE',
      `每个表单最多${maxVersions}个版本，请复制新建。`,
      `A form has at most ${maxVersions} versions. Copy it instead.`,
    )
}

/** @param closesOn undefined keeps the stored date */
async function openForm(ctx: Context, form: FormWithVersions, version: number, closesOn: string | null = form.closesOn): Promise<void> {
  if (closesOn !== null && closesOn < dayOf(ctx.now))
    throw validationError(
      'INVALID',
      'body.closesOn',
      '截止日期不能早于今天，请修改或清除。',
      'The closing date has passed. Change or clear it.',
    )
  await ctx.query(
    sql`update forms.form set live_version = ${version}, closes_on = ${closesOn}, closed_at = null, updated_at = ${ctx.now} where id = ${form.id}`,
  )
}

/**
 * Publishes the draft and opens the form. A collection waits for its burden approval instead, and its previous version stays in use.
 * An unchanged draft makes no new version.
 * @throws DomainError INVALID with every fault of the design, NOT_FOUND, STALE_VERSION, WRONG_STATE after 100 versions
 */
export async function publishForm(
  ctx: Context,
  services: Services,
  node: Node,
  id: string,
  input: BodyOf<typeof contract.publishForm>,
): Promise<void> {
  const form = await lockOwnForm(ctx, node, id)
  if (form.revision !== input.revision) throw new DomainError('STALE_VERSION')
  assertPublishable(form, node)
  const { design, versions } = form
  const unchanged = versions.slice(-1).find((last) => isDeepStrictEqual(last.design, design))
  const sameMeaning = input.sameMeaning ?? unchanged?.sameMeaning ?? []
  const row = { formId: id, version: versions.length + 1, design, publishedAt: ctx.now, sameMeaning }
  // Publishing the same draft again corrects the answer about its meaning.
  if (unchanged !== undefined && input.sameMeaning !== undefined)
    await ctx.query(
      sql`update forms.version set same_meaning = ${sameMeaning}::text[] where form_id = ${id} and design = ${JSON.stringify(design)}::jsonb`,
    )
  const unreleased = versions.filter(({ releasedAt }) => releasedAt === null)
  if (design.audience === 'COLLECTION') {
    if (unchanged !== undefined && hasOpenRequest(unchanged) && isDeepStrictEqual(unchanged.collection, input.collection)) return
    await requestCollection(ctx, services, node, form, input.collection, sameMeaning)
  } else {
    if (unchanged === undefined) await ctx.query(insert('forms.version', { ...row, releasedAt: ctx.now }))
    await openForm(ctx, form, (unchanged ?? row).version, input.closesOn)
  }
  await stopRequests(ctx, services, unreleased)
  ctx.happened('forms.form.published', node, id)
}

/** @throws DomainError NOT_FOUND, INVALID, STALE_VERSION; WRONG_STATE on opening a draft or a collection */
export async function putFormStatus(
  ctx: Context,
  services: Services,
  node: Node,
  id: string,
  { open, closesOn, version }: BodyOf<typeof contract.putFormStatus>,
): Promise<void> {
  const form = await lockOwnForm(ctx, node, id)
  const next = { open, closesOn: open && closesOn !== undefined ? closesOn : form.closesOn }
  await assertUnchanged(ctx, { key: `form status ${id}`, version, read: () => Promise.resolve(statusOf(form)), next })
  if (!open) {
    await stopRequests(ctx, services, form.versions)
    await ctx.query(sql`update forms.form set closed_at = ${ctx.now} where id = ${id} and closed_at is null`)
    ctx.happened('forms.form.closed', node, id)
    return
  }
  if (form.live === undefined) throw domainError('WRONG_STATE', '请先发布表单。', 'Publish the form first.')
  if (form.live.collection !== null)
    throw domainError(
      'WRONG_STATE',
      '恢复或延长报送须重新审核，请重新发布。',
      'Reopening or extending a collection needs a new approval. Publish it again.',
    )
  await openForm(ctx, form, form.live.version, closesOn)
  ctx.happened('forms.form.reopened', node, id)
}
