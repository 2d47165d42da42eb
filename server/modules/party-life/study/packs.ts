/** Study packs. A committee submits a pack, and all organisations below it can read it once it has passed its reviews. */
import type { z } from 'zod'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import { editorialRoles, holds } from '#contract/roles'
import type { listPacks, listPublished as listPublishedPacks, Pack, Part, putPack } from '#contract/party-life/study'
import { cancelReview, submitForReview, withStaffingNotice } from '#modules/core/cases'
import { getPlayableAsset, holdAssets, releaseAssets } from '#modules/media/library'
import { namesOf, superiorsOf, ancestorsOf } from '#modules/directory/organisations'
import {
  advisoryLock,
  checkIdempotency,
  type Context,
  domainError,
  DomainError,
  hashOf,
  holdFiles,
  insert,
  listPage,
  matchesSearch,
  newestFirst,
  type Node,
  type RawBuilder,
  Scope,
  type Services,
  sql,
} from '#platform'
import { dayOf } from '#rules'
import { hasOutdatedQuiz } from './outdatedQuizzes.ts'
import { assetIdsOf, buildParts, countDownloadBytes, withCurrentAssets, partDefaults } from './parts.ts'
import type { PackContent } from './review.ts'

type PackInput = BodyOf<typeof putPack>
type StoredPack = Omit<z.output<typeof Pack>, 'organisationName' | 'kinds' | 'partCount'> & {
  county: string
  path: string
  pending: PackContent | null
}

const columns = sql`p.county, p.id, p.organisation_id, p.path, p.title, p.summary, p.topic, p.bytes, p.minutes,
  p.expires_on, p.published_at, p.withdrawn_at, p.withdraw_reason, p.version, p.is_published, p.pending, p.review`
/** A list needs only the kind of each chapter. */
const partKindsOnly = sql`(select jsonb_agg(jsonb_build_object('kind', part -> 'kind')) from jsonb_array_elements(p.parts) part) as parts`

/** Publishers and reviewers see the latest content. Readers see the published content, and nothing of its review. */
const forEditors = <Row extends StoredPack>(row: Row): Row => ({ ...row, ...row.pending })
const forReaders = (row: StoredPack): StoredPack => ({ ...row, review: null })

const kindsOf = (parts: readonly Part[]) => [...new Set(parts.map(({ kind }) => kind))]

async function serializePacks(ctx: Context, rows: readonly StoredPack[]): Promise<z.output<typeof Pack>[]> {
  const names = await namesOf(ctx, [...new Set(rows.map(({ organisationId }) => organisationId))])
  return rows.map(({ county: _county, path: _path, pending: _pending, ...row }) => ({
    ...row,
    kinds: kindsOf(row.parts),
    partCount: row.parts.length,
    organisationName: names.get(row.organisationId) ?? '',
  }))
}

/** SQL condition: the pack is published and not withdrawn, and has not expired on this day. */
export const isOffered = (ctx: Context, day = dayOf(ctx.now)): RawBuilder<boolean> =>
  sql<boolean>`p.is_published and p.withdrawn_at is null and (p.expires_on is null or p.expires_on >= ${day})`

/** Returns the organisation of the caller's post, if that post can read gatherings or is editorial. */
export const findReaderOrganisation = ({ caller: { post } }: Context): Node | undefined =>
  post !== null && (holds(post.role, 'read:gathering') || editorialRoles.includes(post.role)) ? post.node : undefined

/** Packs that meet the condition, the newest first. */
async function listWhere(ctx: Context, where: RawBuilder<unknown>, view: typeof forReaders, query: QueryOf<typeof listPublishedPacks>) {
  const { items, next } = await listPage(ctx, query, {
    columns: sql<StoredPack>`${columns}, ${partKindsOnly}`,
    from: sql`study.pack p`,
    where,
    order: newestFirst(sql`p.published_at`, sql`p.id`),
  })
  return { items: (await serializePacks(ctx, items.map(view))).map(({ parts: _parts, ...row }) => row), next }
}

/** Lists the current packs published by the caller's organisation or its superiors. */
export async function listOffered(ctx: Context, query: QueryOf<typeof listPacks>) {
  const node = findReaderOrganisation(ctx)
  if (node === undefined) return { items: [], next: null, topics: [] }
  const { q, topic = null } = query
  const offered = sql`${await publishedHereOrAbove(ctx, node)} and ${isOffered(ctx)}`
  const matches = matchesSearch({ texts: [sql`p.title`, sql`p.summary`, sql`p.topic`, sql`study.text_of(p.parts)`] }, q)
  const [found, topics] = await Promise.all([
    listWhere(ctx, sql`${offered} and p.topic = coalesce(${topic}, p.topic) and ${matches}`, forReaders, query),
    ctx.query(
      sql<{
        topic: string
      }>`select topic from study.pack p where ${offered} and topic <> '' group by topic order by count(*) desc, topic limit 30`,
    ),
  ])
  return { ...found, topics: topics.map((row) => row.topic) }
}

/** SQL: published by this organisation or one of its superiors. */
export async function publishedHereOrAbove(ctx: Context, node: Node): Promise<RawBuilder<unknown>> {
  const publishers = [...ancestorsOf(node.path, await superiorsOf(ctx, [node.path])), node]
  return sql`p.county = any(${[...new Set(publishers.map(({ county }) => county))]}::text[])
    and p.organisation_id = any(${publishers.map(({ id }) => id)}::uuid[])`
}

/**
 * Loads a pack that is offered to the caller's organisation or, for a publisher or reviewer, any pack within their scope.
 * @throws DomainError NOT_FOUND
 */
async function getReadablePack(ctx: Context, id: string): Promise<StoredPack> {
  const node = findReaderOrganisation(ctx)
  if (node === undefined) throw new DomainError('NOT_FOUND')
  const edits = ctx.caller.post !== null && holds(ctx.caller.post.role, 'handle:content')
  const own = edits ? new Scope(node.path).covers(sql`p.path`) : sql`false`
  const { isOwn, ...row } = await ctx.get(sql<StoredPack & { isOwn: boolean }>`
    select ${columns}, p.parts, ${own} as is_own from study.pack p
    where p.id = ${id} and ((${await publishedHereOrAbove(ctx, node)} and ${isOffered(ctx)}) or ${own})`)
  return isOwn ? forEditors(row) : forReaders(row)
}

export async function getPack(ctx: Context, id: string): Promise<z.output<typeof Pack>> {
  const pack = await getReadablePack(ctx, id)
  return withStaffingNotice(ctx, firstOrThrow(await serializePacks(ctx, [{ ...pack, parts: await withCurrentAssets(ctx, pack.parts) }])))
}

/** Gets the published content of a pack that was offered to the caller on a day. @throws DomainError NOT_FOUND */
export async function getPackOfferedOn(ctx: Context, id: string, day: string): Promise<StoredPack> {
  const node = findReaderOrganisation(ctx)
  if (node === undefined) throw new DomainError('NOT_FOUND')
  return ctx.get(sql<StoredPack>`
    select ${columns}, p.parts from study.pack p where p.id = ${id} and ${await publishedHereOrAbove(ctx, node)} and ${isOffered(ctx, day)}`)
}

/** Is one of these packs offered to the caller? An asset that only the pending content holds has no address that a reader knows. */
export async function mayReadPacks(ctx: Context, ids: readonly string[]): Promise<boolean> {
  const node = findReaderOrganisation(ctx)
  if (node === undefined) return false
  const offered = sql`${await publishedHereOrAbove(ctx, node)} and ${isOffered(ctx)}`
  return (await ctx.find(sql`select from study.pack p where p.id = any(${ids}::uuid[]) and ${offered}`)) !== undefined
}

function firstOrThrow<T>([first]: readonly T[]): T {
  if (first === undefined) throw new DomainError('NOT_FOUND')
  return first
}

/** The file of a chapter, or an attachment, of a pack that the caller may read. @throws DomainError NOT_FOUND */
export async function fileOfPart(ctx: Context, packId: string, partId: string): Promise<string> {
  const { parts } = await getReadablePack(ctx, packId)
  if (parts.some((part) => ({ ...partDefaults, ...part }).attachments.some(({ id }) => id === partId))) return partId
  const part = parts.find(({ id }) => id === partId)
  const fileId = part?.assetId ? (await getPlayableAsset(ctx, part.assetId)).downloadFileId : (part?.fileId ?? null)
  if (fileId === null) throw new DomainError('NOT_FOUND')
  return fileId
}

/** Returns titles by pack id, for packs published by this organisation or its superiors. */
export async function getPackTitles(ctx: Context, node: Node, ids: readonly string[]): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map()
  const rows = await ctx.query(sql<{ id: string; title: string }>`
    select p.id, p.title from study.pack p where ${await publishedHereOrAbove(ctx, node)} and p.is_published and p.id = any(${ids}::uuid[])`)
  return new Map(rows.map(({ id, title }) => [id, title]))
}

/** Returns those of the packs that this organisation's members can open today. */
export async function findOfferedPackIds(ctx: Context, node: Node, ids: readonly string[]): Promise<Set<string>> {
  if (ids.length === 0) return new Set()
  const rows = await ctx.query(sql<{ id: string }>`
    select p.id from study.pack p where ${await publishedHereOrAbove(ctx, node)} and ${isOffered(ctx)} and p.id = any(${ids}::uuid[])`)
  return new Set(rows.map(({ id }) => id))
}

/** Lists an organisation's own packs with their latest content, for its editors. */
export async function listPublished(
  ctx: Context,
  node: Node,
  query: QueryOf<typeof listPublishedPacks>,
): Promise<Omit<ReturnsOf<typeof listPublishedPacks>, 'reach'>> {
  const { items, next } = await listWhere(ctx, sql`p.county = ${node.county} and p.organisation_id = ${node.id}`, forEditors, query)
  const covers = await ctx.query(sql<{ id: string; coverId: string | null }>`
    select id, jsonb_path_query_first(coalesce(pending -> 'parts', parts), '$[*].attachments[*] ? (@.mediaType starts with "image/")') ->> 'id' as cover_id
    from study.pack where county = ${node.county} and id = any(${items.map(({ id }) => id)}::uuid[])`)
  const coverIds = new Map(covers.map(({ id, coverId }) => [id, coverId]))
  return { items: items.map((pack) => ({ ...pack, coverId: coverIds.get(pack.id) ?? null })), next }
}

const lockPack = (ctx: Context, node: Node, id: string) =>
  ctx.find(sql<StoredPack & { contentHash: Buffer }>`
    select ${columns}, p.parts, p.content_hash from study.pack p where p.county = ${node.county} and p.id = ${id} for update`)

/**
 * Checks that no other county uses this id, because packs are looked up by id alone. The lookup runs after the lock is acquired, so two
 * counties cannot take the same id concurrently.
 * @throws DomainError ID_TAKEN
 */
async function assertIdUnused(ctx: Context, county: string, id: string): Promise<void> {
  const [, taken] = await Promise.all([
    advisoryLock(ctx, `study.pack ${id}`),
    ctx.find(sql`select from study.pack where id = ${id} and county <> ${county}`),
  ])
  if (taken !== undefined) throw new DomainError('ID_TAKEN')
}

/**
 * Submits a new or changed pack for review. Idempotent.
 * @throws DomainError ID_TAKEN, STALE_VERSION, NOT_FOUND, WRONG_STATE, INVALID
 */
export async function submitPack(
  ctx: Context,
  services: Services,
  node: Node,
  id: string,
  input: PackInput,
): Promise<z.output<typeof Pack>> {
  const { version, ...content } = input
  const contentHash = hashOf([node.id, content])
  const stored = await lockPack(ctx, node, id)
  const before = stored && forEditors(stored)
  const review = before?.review ?? null
  const isUnchanged = checkIdempotency(before, { organisationId: node.id }, { contentHash }, version) !== undefined
  // A returned, cancelled or outdated pack may be resubmitted as it is. A retried request differs from that by its older version.
  const isResubmitted =
    version === before?.version &&
    (review?.state === 'RETURNED' || review?.state === 'DROPPED' || (await hasOutdatedQuiz(ctx, node.county, id)))
  if (isUnchanged && !isResubmitted) return getPack(ctx, id)
  if (before !== undefined && before.withdrawnAt !== null) throw alreadyWithdrawnError()
  if (before === undefined) await assertIdUnused(ctx, node.county, id)
  const parts = await buildParts(ctx, node, input.parts, [...(stored?.parts ?? []), ...(before?.parts ?? [])])
  await holdAssets(ctx, id, assetIdsOf([...parts, ...(stored?.isPublished === true ? stored.parts : [])]), 'body.parts')
  const topic = input.topic ?? before?.topic ?? ''
  const pending = { ...content, topic, parts, bytes: countDownloadBytes(parts), version: (before?.version ?? 0) + 1 }
  const owner = { county: node.county, organisationId: node.id, path: node.path }
  const write =
    before === undefined
      ? insert('study.pack', { id, ...owner, ...pending, isPublished: false, pending, contentHash })
      : sql`update study.pack set pending = ${JSON.stringify(pending)}::jsonb, content_hash = ${contentHash} where county = ${node.county} and id = ${id}`
  await holdFiles(ctx, 'study.pack', id, await ctx.get(sql`${write} returning parts, pending`))
  await submitForReview(ctx, services, node, { procedure: 'study-pack', answers: { title: input.title, packId: id }, review })
  ctx.happened('study.pack.submitted', node, id, { data: { title: input.title } })
  return getPack(ctx, id)
}

const alreadyWithdrawnError = () =>
  domainError('WRONG_STATE', '学习资料已撤回，无法修改，请重新发布。', 'Withdrawn study material cannot be edited. Publish it again.')

/**
 * Withdraws a pack and ends its review. Phones delete it at their next sync. Idempotent.
 * @throws DomainError NOT_FOUND
 */
export async function withdrawPack(
  ctx: Context,
  services: Services,
  node: Node,
  id: string,
  reason: string,
): Promise<z.output<typeof Pack>> {
  const before = await lockPack(ctx, node, id)
  if (before?.organisationId !== node.id) throw new DomainError('NOT_FOUND')
  if (before.withdrawnAt === null) {
    await ctx.query(sql`
      update study.pack set withdrawn_at = platform.now(), withdraw_reason = ${reason}, version = ${forEditors(before).version + 1},
        pending = pending - 'version' where county = ${node.county} and id = ${id}`)
    await cancelReview(ctx, services, before.review)
    await releaseAssets(ctx, id)
    ctx.happened('study.pack.withdrawn', node, id)
  }
  return getPack(ctx, id)
}
