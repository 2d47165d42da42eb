/** The broadcasts that a station's television shows: those of its organisation and its superiors, whatever their audience. */
import { superiorPaths } from '#modules/directory/organisations'
import { type Context, type Node, type RawBuilder, sql, type TableRow } from '#platform'
import { broadcastsWithOrganisation } from './audience.ts'
import { hasSignal } from './read.ts'

type StationBroadcast = Pick<TableRow<'live.broadcast'>, 'id' | 'title' | 'speaker' | 'startsAt'> & { isLive: boolean; hasSignal: boolean }

/** SQL about the broadcast's organisation `o`: may a television of this organisation show it? */
export const isForStation = ({ path }: Node): RawBuilder<boolean> => sql<boolean>`o.path = any(${[...superiorPaths(path), path]}::text[])`

/** Lists the running broadcasts, the nearest level first, and then the announced ones by their start. At most ten. */
export const listStationBroadcasts = (ctx: Context, node: Node): Promise<StationBroadcast[]> =>
  ctx.query(sql<StationBroadcast>`
    select b.id, b.title, b.speaker, b.starts_at, b.state = 'LIVE' as is_live, (${hasSignal}) is true as has_signal
    from ${broadcastsWithOrganisation}
    where b.state in ('SCHEDULED', 'LIVE') and (b.state = 'LIVE' or b.ends_at > ${ctx.now}) and ${isForStation(node)}
    order by case when b.state = 'LIVE' then length(o.path) else 0 end desc, b.starts_at, b.id limit 10`)
