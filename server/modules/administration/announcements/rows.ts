/** Stored announcements, their locks and their states. */
import { announcementStates, type getSentAnnouncement } from '#contract/administration/announcements'
import type { ReturnsOf } from '#contract/operation'
import { type Context, type RawBuilder, sql, type TableRow } from '#platform'

export type Sent = ReturnsOf<typeof getSentAnnouncement>
export type Audience = Sent['audience']
export type Announcement = TableRow<'announcements.announcement'> & Pick<Sent, 'state' | 'audience' | 'files' | 'corrections'>

export const lifecycle = { record: { zh: '该通知', en: 'this announcement' }, states: announcementStates.words }

/** SQL: the announcement with this id, from any sender. */
export const selectAnnouncement = (id: string): RawBuilder<Announcement> =>
  sql<Announcement>`select * from announcements.announcement where id = ${id}`

/** SQL: the announcement with this id, if the caller's organisation sent it. */
export const selectOwn = (ctx: Context, id: string): RawBuilder<Announcement> =>
  sql<Announcement>`${selectAnnouncement(id)} and organisation_id = ${ctx.post.node.id}`

/**
 * Locks the original of an announcement. Every change and delivery does this first, so that none of them misses a withdrawal.
 * @param mode `key share` lets forwards, reminders and batches run side by side
 */
export async function lockOriginal(ctx: Context, id: string, mode: 'update' | 'key share'): Promise<void> {
  await ctx.query(sql`
    select from announcements.announcement where id = (select original_id from announcements.announcement where id = ${id})
    for ${sql.raw(mode)}`)
}

/** Returns the address of a received announcement. */
export const receivedHref = (originalId: string, organisationId: string): string => `/announcements/${originalId}/${organisationId}`
