/** Released films (党员教育片): connects the `film` procedure with its asset, and lists the films for readers and terminals. */
import type * as contract from '#contract/media/playback'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { type CaseDetail, type ChoiceProvider, readCaseDetail, type StepHooks } from '#modules/core/cases'
import { placeName } from '#modules/directory/agencies'
import {
  type Context,
  type Job,
  listPage,
  matchesSearch,
  newestFirst,
  put,
  type RawBuilder,
  type Services,
  sql,
  validationError,
} from '#platform'
import { getCaseState, isChosen } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { dayOf } from '#rules'
import { holdAssets, isEditorOf, releaseAssets } from './access.ts'
import { mediaFileUrl, type Viewer } from './playback.ts'

type FilmRow = ReturnsOf<typeof contract.getFilm>

/** The answers that the forms of the procedure `film` have validated. */
type FilmAnswers = { asset?: unknown; title?: string; kind?: string; about?: string; where?: string; minutes?: number; ends?: string }

/** Copies a released film into `library.film`, or removes one that is no longer released. The film's licence end becomes its asset's. */
async function indexFilm(ctx: Context, { county, id, receivedBy, defined, life, closedOn }: CaseDetail): Promise<void> {
  const { asset, title, kind, about, where, minutes, ends } = life.answers as FilmAnswers
  const [state, assetId] = [getCaseState(life), isChosen(asset) ? asset.entryId : null]
  if (closedOn !== null || state === 'RETURNED') await releaseAssets(ctx, id)
  else await holdAssets(ctx, id, assetId === null ? [] : [assetId], 'body.answers.asset')
  if (defined.states[state]?.shown === undefined) return void (await ctx.query(sql`delete from library.film where id = ${id}`))
  const published = await ctx.get(sql<{ audiencePath: string; releasedAt: string }>`
    select shown_below as audience_path, coalesce(shown_at, shown_on::timestamptz) as released_at from cases.case where county = ${county} and id = ${id}`)
  const details = {
    title,
    kind,
    synopsis: about,
    assetId,
    source: assetId === null ? where : '',
    durationSeconds: Number(minutes) * 60,
    endsOn: ends,
  }
  await ctx.query(put('library.film', ['id'], { id, county, organisationId: receivedBy, ...published, ...details }))
  await ctx.query(sql`update library.asset set licence_ends_on = ${String(ends)} where id = ${assetId}`)
}

export const filmHooks: Partial<StepHooks> = {
  /** Takes the length and the source from the asset. A film without one must state both. */
  async brings(ctx, { defined }, step, { asset, where, minutes }) {
    if (defined.steps[step]?.form !== 'film') return {}
    if (isChosen(asset)) {
      const { seconds } = await ctx.get(
        sql<{ seconds: number }>`select duration_seconds as seconds from library.asset where id = ${asset.entryId}`,
      )
      return { minutes: Math.max(0.1, Math.round(seconds / 6) / 10), where: asset.name }
    }
    if (where !== undefined && minutes !== undefined) return {}
    throw validationError(
      'INVALID',
      `body.answers.${where === undefined ? 'where' : 'minutes'}`,
      '请从媒体库选择成片；未上传的，请填写片源和片长。',
      'Select the film from the media library, or enter its source and length.',
    )
  },
  moved: (ctx, _services, detail) => indexFilm(ctx, detail),
  erased: async (ctx, { id }) => {
    await ctx.query(sql`delete from library.film where id = ${id}`)
    await releaseAssets(ctx, id)
  },
}

/** Indexes the open films of earlier releases. Their answers are encrypted, so the migration can only queue this job. */
async function indexFilms(ctx: Context, services: Pick<Services, 'secrets'>): Promise<void> {
  const missing = await ctx.query(sql<{ county: string; id: string }>`
    select county, id from cases.case k where procedure = 'film' and closed_on is null and not exists (select from library.film f where f.id = k.id)`)
  for (const { county, id } of missing)
    await indexFilm(ctx, await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`))
}

export const indexFilmsJob = (services: Services): Job => ({ name: 'library.indexFilms', work: (ctx) => indexFilms(ctx, services) })

/** Offers an editor the playable assets of the organisation that owns the case, newest first. */
export const assetChoices: ChoiceProvider = async (ctx, { from, q, id }) => {
  if (from === undefined || !isEditorOf(ctx, from.path)) return []
  return ctx.query(sql<{ entryId: string; name: string; organisationId: string; organisationName: string }>`
    select id as entry_id, title as name, organisation_id, ${from.name}::text as organisation_name from library.asset
    where organisation_id = ${from.id} and state = 'READY' and ${id === undefined ? sql`true` : sql`id = ${id}`}
      and ${matchesSearch({ texts: [sql`title`] }, q)}
    order by created_at desc limit 50`)
}

/** SQL: may a post at this path see film `f` with asset `a` today? @param path empty for a visitor */
function isReleasedTo(ctx: Context, path: string): RawBuilder<boolean> {
  return sql<boolean>`starts_with(${path}, f.audience_path) and least(f.ends_on, a.licence_ends_on) >= ${dayOf(ctx.now)}`
}
const isReleasedToCaller = (ctx: Context): RawBuilder<boolean> => isReleasedTo(ctx, ctx.caller.post?.node.path ?? '')

/** SQL: is film `f` from this county, its prefecture or the province, or addressed to the reader's own organisations? */
const isAround = (county: string | undefined): RawBuilder<unknown> =>
  county === undefined
    ? sql`true`
    : sql`(f.audience_path <> '' or f.county in (${county}, ${`${county.slice(0, 4)}00`}, ${`${county.slice(0, 2)}0000`}))`
const matches = (q: string | undefined): RawBuilder<unknown> => matchesSearch({ texts: [sql`f.title`, sql`f.synopsis`] }, q)

const films = sql`library.film f left join library.asset a on a.id = f.asset_id`

/** Implements `holderAccessHook`. */
export const mayReadFilms = async (ctx: Context, ids: readonly string[]): Promise<boolean> =>
  (await ctx.find(sql`select from ${films} where f.id = any(${ids}::uuid[]) and ${isReleasedToCaller(ctx)}`)) !== undefined

type StoredFilm = Omit<FilmRow, 'kindName' | 'posterUrl' | 'releasedOn'> & { hasPoster: boolean; releasedAt: string }
const filmColumns = sql<StoredFilm>`f.id, f.title, f.kind, f.synopsis, ${placeName(sql`f.organisation_id`)} as organisation_name, f.released_at, f.asset_id, f.source,
  coalesce(a.duration_seconds, f.duration_seconds) as duration_seconds, a.poster_file_id is not null as has_poster`

const serialize = ({ hasPoster, releasedAt, ...film }: StoredFilm, viewer: Viewer): FilmRow => ({
  ...film,
  kindName: findProcedure('film')?.forms['topic']?.['kind']?.options?.[film.kind] ?? { zh: film.kind, en: film.kind },
  releasedOn: dayOf(new Date(releasedAt)),
  posterUrl: hasPoster && film.assetId !== null ? mediaFileUrl(film.assetId, 'poster.jpg', viewer) : null,
})

/** Lists the films released to the caller, newest first. */
export async function listFilms(
  ctx: Context,
  query: QueryOf<typeof contract.listFilms>,
  viewer: Viewer,
): Promise<ReturnsOf<typeof contract.listFilms>> {
  const { items, next } = await listPage(ctx, query, {
    columns: filmColumns,
    from: films,
    where: sql`${isReleasedToCaller(ctx)} and ${isAround(query.county)}`,
    filters: { kind: sql`f.kind`, q: matches },
    order: newestFirst(sql`f.released_at`, sql`f.id`),
  })
  return { items: items.map((film) => serialize(film, viewer)), next }
}

/** @throws DomainError NOT_FOUND unless the film is released to the caller */
export const getFilm = async (ctx: Context, id: string, viewer: Viewer): Promise<FilmRow> =>
  serialize(await ctx.get(sql<StoredFilm>`select ${filmColumns} from ${films} where f.id = ${id} and ${isReleasedToCaller(ctx)}`), viewer)

/** A playable film. `bytes` and `sha256` describe its small file. */
export interface ReleasedFilm {
  id: string
  title: string
  assetId: string
  durationSeconds: number
  bytes: number
  sha256: string
  /** Changes whenever the captions do. */
  captionsVersion: string
  endsOn: string
}

/** Lists the playable films that the members of the organisation at `path` may see today, newest first. The caller's post does not matter. */
export const listReleasedFilms = (
  ctx: Context,
  {
    path,
    county,
    ids,
    q,
    limit,
  }: { path: string; county: string; ids?: readonly string[] | undefined; q?: string | undefined; limit: number },
): Promise<ReleasedFilm[]> =>
  ctx.query(sql<ReleasedFilm>`
    select f.id, f.title, f.asset_id, a.duration_seconds, d.bytes, encode(d.sha256, 'hex') as sha256, least(f.ends_on, a.licence_ends_on) as ends_on,
      coalesce((select string_agg(left(revision::text, 8), '' order by language) from library.caption where asset_id = a.id), '') as captions_version
    from ${films} join platform.file d on d.id = a.download_file_id
    where ${isReleasedTo(ctx, path)} and ${isAround(county)} and ${matches(q)} and ${ids === undefined ? sql`true` : sql`f.id = any(${ids}::uuid[])`}
    order by f.released_at desc, f.id desc limit ${limit}`)
