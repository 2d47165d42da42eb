/** The released films that an organisation's terminals may play. */
import { listReleasedFilms, type ReleasedFilm } from '#modules/media/library'
import { type Context, type Node, sql } from '#platform'

/** Returns those of the films that the members of the organisation may see today. */
export const findFilms = async (ctx: Context, { path, county }: Node, ids: readonly string[]): Promise<ReleasedFilm[]> =>
  ids.length === 0 ? [] : listReleasedFilms(ctx, { path, county, ids, limit: ids.length })

/** @param q searches the title and the synopsis */
export const listNewestFilms = (ctx: Context, { path, county }: Node, q?: string): Promise<ReleasedFilm[]> =>
  listReleasedFilms(ctx, { path, county, q, limit: 50 })

/** Keeps the title and the length, which schedules and statistics still need after a withdrawal. */
export const rememberFilm = (ctx: Context, { id, title, durationSeconds }: ReleasedFilm): Promise<unknown> =>
  ctx.query(
    sql`insert into terminals.film (id, title, duration_seconds) values (${id}, ${title}, ${durationSeconds}) on conflict do nothing`,
  )

/** The fields that a terminal needs. */
export function toTerminalFilm({
  id,
  title,
  durationSeconds,
  bytes,
  sha256,
  captionsVersion,
  endsOn,
}: ReleasedFilm): Omit<ReleasedFilm, 'assetId'> {
  return { id, title, durationSeconds, bytes, sha256, captionsVersion, endsOn }
}
