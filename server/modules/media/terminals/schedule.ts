/** The weekly schedule: each organisation's slots, and which of them apply to a terminal. */
import type { listSlots, putSlot } from '#contract/media/terminals'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { superiorPaths } from '#modules/directory/organisations'
import type { ReleasedFilm } from '#modules/media/library'
import {
  advisoryLock,
  assertUnchanged,
  type Context,
  DomainError,
  domainError,
  type Node,
  put,
  sql,
  validationError,
  versionOf,
} from '#platform'
import { findFilms, rememberFilm } from './films.ts'
import { isPairedWithin } from './terminals.ts'

type Slot = ReturnsOf<typeof listSlots>['items'][number]
type Period = Pick<Slot, 'weekday' | 'time' | 'durationSeconds'>

/** Per organisation: four a day. */
const maxSlots = 28
const weekSeconds = 7 * 86_400

const settingsOf = ({ weekday, time, filmId }: Pick<Slot, 'weekday' | 'time' | 'filmId'>) => ({ weekday, time, filmId })

const startOf = ({ weekday, time }: Period): number => weekday * 86_400 + Number(time.slice(0, 2)) * 3600 + Number(time.slice(3)) * 60
/** A film may run past midnight on Sunday. */
const startsDuring = (a: Period, b: Period): boolean => (startOf(a) - startOf(b) + weekSeconds) % weekSeconds < b.durationSeconds
const overlap = (a: Period, b: Period): boolean => startsDuring(a, b) || startsDuring(b, a)

/** Returns the slots of the organisation and its superiors in the order of the week, and the films that are still released. */
export async function resolveSchedule(ctx: Context, node: Node): Promise<{ slots: Slot[]; films: ReleasedFilm[] }> {
  const nearestFirst = await ctx.query(sql<Omit<Slot, 'state' | 'version'>>`
    select s.id, s.organisation_id, o.short_name as organisation_name, s.weekday, s.time, s.film_id, f.title, f.duration_seconds
    from terminals.slot s join terminals.film f on f.id = s.film_id join organisations.organisation o on o.id = s.organisation_id
    where s.path = any(${[...superiorPaths(node.path), node.path]}::text[]) order by s.path desc, s.id`)
  const filmIds = nearestFirst.map(({ filmId }) => filmId)
  const films = await findFilms(ctx, node, filmIds)
  const slots: Slot[] = []
  for (const slot of nearestFirst) {
    const isReleased = films.some(({ id }) => id === slot.filmId)
    const isTaken = slots.some((nearer) => nearer.state === 'ACTIVE' && overlap(nearer, slot))
    slots.push({ ...slot, state: isReleased ? (isTaken ? 'OVERRIDDEN' : 'ACTIVE') : 'UNAVAILABLE', version: versionOf(settingsOf(slot)) })
  }
  return { slots: slots.toSorted((a, b) => startOf(a) - startOf(b)), films }
}

/** The terminals are out of date until they report the new line-up. */
async function announceChange(ctx: Context, node: Node, slotId: string): Promise<void> {
  await ctx.query(sql`update terminals.terminal t set is_current = false where ${isPairedWithin(node)} and is_current`)
  ctx.happened('terminals.schedule.changed', node, slotId)
}

/**
 * Adds or changes a slot. The same content again changes nothing.
 * @throws DomainError INVALID for a film that is not released here or an overlap with the organisation's own slot; ID_TAKEN, QUOTA_FULL,
 * STALE_VERSION
 */
export async function saveSlot(ctx: Context, node: Node, id: string, { version, ...input }: BodyOf<typeof putSlot>): Promise<void> {
  await advisoryLock(ctx, `terminal schedule of ${node.id}`)
  const before = await ctx.find(sql<Pick<Slot, 'organisationId' | 'weekday' | 'time' | 'filmId'>>`
    select organisation_id, weekday, time, film_id from terminals.slot where id = ${id}`)
  if (before !== undefined && before.organisationId !== node.id) throw new DomainError('ID_TAKEN')
  if (before?.weekday === input.weekday && before.time === input.time && before.filmId === input.filmId) return
  await assertUnchanged(ctx, { key: `slot ${id}`, version, read: async () => before && settingsOf(before) })
  const [film] = await findFilms(ctx, node, [input.filmId])
  if (film === undefined)
    throw validationError('INVALID', 'body.filmId', '该节目未上线或已下线，请重新选择。', 'This film is not released here. Choose another.')
  const others = (await resolveSchedule(ctx, node)).slots.filter((slot) => slot.organisationId === node.id && slot.id !== id)
  if (others.length >= maxSlots)
    throw domainError(
      'QUOTA_FULL',
      `本级每周最多排播${maxSlots}场，请先删除部分排播。`,
      `A week has at most ${maxSlots} slots. Delete one first.`,
    )
  const clash = others.find((slot) => slot.state === 'ACTIVE' && overlap(slot, { ...input, durationSeconds: film.durationSeconds }))
  if (clash !== undefined) {
    const zh = `与${clash.time}播出的《${clash.title}》时间重叠，请调整播出时间。`
    throw validationError('INVALID', 'body.time', zh, `This overlaps “${clash.title}” at ${clash.time}. Choose another time.`)
  }
  await rememberFilm(ctx, film)
  await ctx.query(put('terminals.slot', ['id'], { id, organisationId: node.id, path: node.path, ...input }))
  await announceChange(ctx, node, id)
}

/** Deletes a slot of this organisation, if it exists. */
export async function removeSlot(ctx: Context, node: Node, id: string): Promise<void> {
  const removed = await ctx.find(sql`delete from terminals.slot where id = ${id} and organisation_id = ${node.id} returning id`)
  if (removed !== undefined) await announceChange(ctx, node, id)
}
