/** Live broadcasts 直播: from a browser or an RTMP encoder to HLS, with an announcement before and a replay after. */
import { broadcastAudiences, broadcastStates } from '#contract/media/live'
import { holderAccessHook } from '#modules/media/library'
import { lazySeed, type Module, nodeReference, sql } from '#platform'
import { mayReplay } from './audience.ts'
import { ingestOf } from './ingest.ts'
import { jobs } from './jobs.ts'
import { broadcastTasks } from './notifications.ts'
import { routes } from './routes.ts'
import { listenForRtmp } from './rtmp.ts'

export { Encoder, type Quality } from './encoder.ts'
export { getPlaylist, readSegment } from './segments.ts'
export { isForStation, listStationBroadcasts } from './stations.ts'

export const live: Module = {
  name: 'live',
  tables: [
    {
      table: 'live.broadcast',
      placement: 'local',
      values: { state: broadcastStates, audience: broadcastAudiences },
      open: 'read by visitors and subordinate organisations; every query checks the audience',
      files: { held: ['standby_file_id'] },
      references: {
        organisation_id: nodeReference({
          on: ['merged'],
          policy: 'follow',
          isLive: () => sql`t.state in ('SCHEDULED', 'LIVE')`,
          what: { zh: '场直播', en: 'broadcasts' },
        }),
      },
    },
    { table: 'live.segment', placement: 'local', open: 'no persons' },
  ],
  handlers: routes,
  hooks: [holderAccessHook.implement('live', mayReplay)],
  whileServing(services) {
    const stopListening = listenForRtmp(services)
    return () => {
      stopListening()
      ingestOf(services).stop()
    }
  },
  tasks: broadcastTasks,
  jobs,
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
}
