/** Announcements (通知公告): notices to lower organisations, which sign for them. */
import { announcementStates } from '#contract/administration/announcements'
import { lazySeed, type Module, nodeReference, sql } from '#platform'
import { continueDelivery, deliveryJobName, deliveryKinds } from './delivery.ts'
import { routes } from './routes.ts'
import { sendNextScheduled } from './schedule.ts'
import { listAnnouncementTasks } from './tasks.ts'
import { audienceReference } from './references.ts'

export { searchAnnouncements } from './search.ts'

export const announcements: Module = {
  name: 'announcements',
  tables: [
    {
      table: 'announcements.announcement',
      placement: 'local',
      values: { state: announcementStates },
      open: 'read from below the sender; every query selects by sender or recipient',
      files: { held: ['files'] },
      references: {
        organisation_id: nodeReference({
          on: ['merged'],
          policy: 'follow',
          what: { zh: '份起草或发出的通知', en: 'drafted or sent announcements' },
        }),
        audience: audienceReference,
      },
    },
    {
      table: 'announcements.recipient',
      placement: 'local',
      open: 'no persons',
      references: {
        organisation_id: nodeReference({
          on: ['merged'],
          policy: 'follow',
          uniqueBy: ['announcement_id'],
          countBy: 'original_id',
          what: { zh: '份收到的通知', en: 'received announcements' },
        }),
      },
    },
    {
      table: 'announcements.receipt',
      placement: 'local',
      open: 'names the signing officer; the sender reads it also after a move',
      references: {
        organisation_id: nodeReference({
          on: ['merged'],
          policy: 'follow',
          uniqueBy: ['original_id'],
          // If both received the notice, the recipient has stayed, and the successor signs for itself.
          isLive: () =>
            sql`not exists (select from announcements.recipient r where (r.organisation_id, r.original_id) = (t.organisation_id, t.original_id))`,
        }),
      },
    },
    { table: 'announcements.delivery', placement: 'local', values: { kind: deliveryKinds }, open: 'no persons' },
  ],
  handlers: routes,
  tasks: listAnnouncementTasks,
  jobs: () => [
    {
      name: deliveryJobName,
      cron: '* * * * *',
      // A notice must leave in its scheduled minute, and reach a province in two.
      urgent: 'timer',
      work: async (ctx) => ((await sendNextScheduled(ctx)) || (await continueDelivery(ctx)) ? 'again' : undefined),
    },
  ],
  seedHistory: lazySeed(async () => (await import('./demo/seed.ts')).seedHistory),
}
