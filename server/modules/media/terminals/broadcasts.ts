/** Live broadcasts on a terminal. A media element cannot send the terminal's secret, so the stream's addresses carry a ticket. */
import { timingSafeEqual } from 'node:crypto'
import type { listTerminalBroadcasts } from '#contract/media/terminals'
import type { ReturnsOf } from '#contract/operation'
import { isForStation, listStationBroadcasts } from '#modules/media/live'
import { type Context, DomainError, hashOf, type RawBuilder, type Secrets, sql } from '#platform'
import { asTerminalWithId, type PairedTerminal } from './pairing.ts'

/** Valid for one terminal and one broadcast. */
const ticketOf = (secrets: Secrets, terminalId: string, broadcastId: string): string =>
  `${terminalId}.${secrets.passing('terminal-broadcast', `${terminalId} ${broadcastId.toLowerCase()}`).toString('base64url')}`

/** Also keeps the title of a running broadcast among the films, so that its plays are counted like theirs. */
export async function listBroadcasts(
  ctx: Context,
  secrets: Secrets,
  terminal: PairedTerminal,
): Promise<ReturnsOf<typeof listTerminalBroadcasts>> {
  const broadcasts = await listStationBroadcasts(ctx, terminal.node)
  for (const { id, title } of broadcasts.filter(({ isLive }) => isLive))
    await ctx.query(
      sql`insert into terminals.film (id, title, duration_seconds) values (${id}, ${`${title}（直播）`}, 0) on conflict do nothing`,
    )
  const urlOf = (id: string) => `/api/terminal/broadcasts/${id}/playlists/master.m3u8?ticket=${ticketOf(secrets, terminal.id, id)}`
  return { items: broadcasts.map(({ hasSignal, ...broadcast }) => ({ ...broadcast, hlsUrl: hasSignal ? urlOf(broadcast.id) : null })) }
}

/**
 * Returns the SQL condition for the broadcasts that the ticket's terminal may show.
 * @throws DomainError NOT_FOUND for a wrong ticket; NOT_PAIRED
 */
export async function getAudienceOfTicket(
  ctx: Context,
  secrets: Secrets,
  broadcastId: string,
  ticket: string,
): Promise<RawBuilder<boolean>> {
  const [terminalId = ''] = ticket.split('.')
  if (!timingSafeEqual(hashOf(ticket), hashOf(ticketOf(secrets, terminalId, broadcastId)))) throw new DomainError('NOT_FOUND')
  return isForStation(await asTerminalWithId(ctx, terminalId, (_own, { node }) => Promise.resolve(node)))
}
