/** Reads halls. Visitors get the reviewed content; curators and reviewers can ask for the draft. */
import type * as contract from '#contract/education/exhibition'
import type { ParamsOf, QueryOf, ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import { type ContentReview, withStaffingNotice } from '#modules/core/cases'
import { selectActiveSubtreeIds, selectOwnAndSuperiorIds } from '#modules/directory/organisations'
import { describeDownloads, getPlayableAsset } from '#modules/media/library'
import { openReducibleFile } from '#modules/media/news'
import { countsOf } from '#modules/portal/overview'
import {
  type Context,
  DomainError,
  type FileOnDisk,
  listPage,
  matchesSearch,
  newestFirst,
  type Node,
  type RawBuilder,
  type RowSource,
  type RunInTransaction,
  selectFrom,
  type Services,
  sql,
} from '#platform'
import { dayOf } from '#rules'
import { assetIdsOf, type HallContent, pictureIdsOf } from './content.ts'

export interface StoredHall {
  id: string
  organisationId: string
  organisationName: string
  county: string
  path: string
  draft: HallContent
  published: HallContent | null
  review: ContentReview | null
  hasDraft: boolean
  contentHash: Buffer
  version: number
}

type HallPage = ReturnsOf<typeof contract.listHalls>
type Figure = contract.Hall['figures'][number]['figure']

const hallRows: RowSource<StoredHall> = {
  columns: sql`h.*, o.short_name as organisation_name, o.county, o.path, h.draft is distinct from h.published as has_draft`,
  from: sql`exhibition.hall h join organisations.organisation o on o.id = h.organisation_id`,
}

/** SQL: the halls `h` that meet a condition, with their organisations `o`. */
export const selectHalls = (condition: RawBuilder<unknown>): RawBuilder<StoredHall> => selectFrom(hallRows, condition)

const isCurator = ({ caller: { post } }: Context, { path }: StoredHall): boolean =>
  post !== null && holds(post.role, 'handle:content') && path.startsWith(post.node.path)

/** @throws DomainError NOT_FOUND if the hall is closed and the caller does not get its draft */
function viewOf(ctx: Context, hall: StoredHall, wantsDraft: boolean): contract.HallRow & HallContent {
  const isDraft = wantsDraft && isCurator(ctx, hall)
  const content = isDraft ? hall.draft : hall.published
  if (content === null) throw new DomainError('NOT_FOUND')
  const { id, organisationId, organisationName, version } = hall
  return {
    ...content,
    id,
    organisationId,
    organisationName,
    version,
    coverId: pictureIdsOf(content.exhibits)[0] ?? null,
    exhibitCount: content.exhibits.length,
    isOpen: hall.published !== null,
    review: isDraft ? hall.review : null,
    hasDraft: isDraft && hall.hasDraft,
  }
}

async function listWhere(
  ctx: Context,
  where: RawBuilder<unknown>,
  query: QueryOf<typeof contract.listHalls>,
  wantsDraft: boolean,
): Promise<HallPage> {
  const { items, next } = await listPage(ctx, query, { ...hallRows, where, order: newestFirst(sql`h.created_at`, sql`h.id`) })
  return { items: items.map((hall) => viewOf(ctx, hall, wantsDraft)).map(({ exhibits: _exhibits, ...row }) => row), next }
}

export function listOpenHalls(ctx: Context, { q = '', ...paging }: QueryOf<typeof contract.listOpenHalls>): Promise<HallPage> {
  const searched = { names: [sql`o.short_name`], texts: [sql`h.published ->> 'title'`, sql`h.published ->> 'summary'`] }
  return listWhere(ctx, sql`h.published is not null and ${matchesSearch(searched, q)}`, paging, false)
}

export function listHalls(ctx: Context, { path }: Node, query: QueryOf<typeof contract.listHalls>): Promise<HallPage> {
  const isOpenAbove = sql`h.published is not null and o.id in (${selectOwnAndSuperiorIds(path)})`
  return listWhere(ctx, sql`(o.id in (${selectActiveSubtreeIds(path)}) or (${isOpenAbove}))`, query, true)
}

/** The dashboard's measure behind each figure. */
const measures: Readonly<Record<Figure, string>> = {
  MEMBER_COUNT: 'members',
  BRANCH_COUNT: 'branches',
  MEETING_COUNT: 'gatherings',
  THEME_DAY_COUNT: 'held.THEME_DAY',
}

async function readFigures(
  ctx: Context,
  { organisationId: id, county }: StoredHall,
  figures: readonly Figure[],
): Promise<contract.Hall['figures']> {
  if (figures.length === 0) return []
  const months = Array.from({ length: 12 }, (_, n) => `${dayOf(ctx.now).slice(0, 4)}-${String(n + 1).padStart(2, '0')}`)
  // Each measure is counted either now or by month, so the sum over all periods is its value.
  const periods = [...(await countsOf(ctx, [{ id, county }], ['now', ...months])).values()]
  return [...new Set(figures)].map((figure) => ({
    figure,
    value: periods.reduce((sum, counts) => sum + (counts[measures[figure]] ?? 0), 0),
  }))
}

/** @throws DomainError NOT_FOUND */
export async function getHall(ctx: Context, id: string, wantsDraft: boolean): Promise<contract.Hall> {
  const hall = await ctx.get(selectHalls(sql`h.id = ${id}`))
  const view = await withStaffingNotice(ctx, viewOf(ctx, hall, wantsDraft))
  const pictures = await ctx.query(sql<{ id: string; bytes: number; sha256: string }>`
    select id, bytes, encode(sha256, 'hex') as sha256 from platform.file where id = any(${pictureIdsOf(view.exhibits)}::uuid[])`)
  const licensed = await ctx.query(sql<{ id: string }>`
    select id from library.asset where id = any(${assetIdsOf(view.exhibits)}::uuid[]) and coalesce(licence_ends_on, 'infinity') >= platform.today()`)
  const assets = await describeDownloads(
    ctx,
    licensed.map((asset) => asset.id),
  )
  const files = [
    ...pictures.map((picture) => ({ ...picture, captions: [] })),
    ...[...assets].map(([assetId, { bytes, sha256, captions }]) => ({ id: assetId, bytes, sha256, captions })),
  ]
  const figures = view.exhibits.flatMap((exhibit) => exhibit.figures)
  return { ...view, files, figures: await readFigures(ctx, hall, figures), readAt: ctx.now.toISOString() }
}

/** Opens a picture, reduced if a size is asked for, or an asset's download. @throws DomainError NOT_FOUND */
export async function openHallFile(
  services: Services,
  within: RunInTransaction,
  { hallId, fileId }: ParamsOf<typeof contract.getHallFile>,
  { draft, size }: QueryOf<typeof contract.getHallFile>,
): Promise<FileOnDisk> {
  const storedId = await within(async (ctx) => {
    const { exhibits } = viewOf(ctx, await ctx.get(selectHalls(sql`h.id = ${hallId}`)), draft !== undefined)
    if (pictureIdsOf(exhibits).includes(fileId)) return fileId
    return assetIdsOf(exhibits).includes(fileId) ? (await getPlayableAsset(ctx, fileId)).downloadFileId : null
  })
  if (storedId === null) throw new DomainError('NOT_FOUND')
  const [file] = await openReducibleFile(services, within, { fileId: storedId, size }, () => Promise.resolve())
  return file
}

/** Is one of these halls open? Its assets are then public. */
export const isAnyOpen = async (ctx: Context, ids: readonly string[]): Promise<boolean> =>
  (await ctx.find(sql`select from exhibition.hall where id = any(${ids}::uuid[]) and published is not null`)) !== undefined
