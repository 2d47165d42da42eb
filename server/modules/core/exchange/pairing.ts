/**
 * This zone's state about the other zone, and pairing: one person uploads the other zone's key card, and a second types the fingerprint
 * displayed there.
 */
import { domainError, type Context, insert, isContributorSql, type Node, put, type Services, sql, validationError } from '#platform'
import { type KeyCard, fingerprintOf, parseKeyCard } from './envelope.ts'
import { type Finding, type Acknowledgements, type PackageHeader, nextStamp, type Receipt, contiguousRuns } from './protocol.ts'
import { formatFinding } from './messages.ts'

interface Link extends Acknowledgements {
  peer: KeyCard | null
  offered: KeyCard | null
  offeredBy: string | null
  offeredByName: string | null
  clock: number
  owesReceipt: boolean
}

const columns = sql`peer, offered, offered_by, offered_by_name, clock, heard, typed, reach, owes_receipt`

export const findLink = (ctx: Context): Promise<Link | undefined> => ctx.find(sql<Link>`select ${columns} from exchange.link`)

/** Locks the link row, so that packages are created, approved and imported one at a time. */
export const lockLink = (ctx: Context): Promise<Link> =>
  ctx.get(sql<Link>`insert into exchange.link default values on conflict (is_it) do update set is_it = true returning ${columns}`)

export const saveLink = (ctx: Context, link: Partial<Link>) => ctx.query(put('exchange.link', ['isIt'], { isIt: true, ...link }))

export function getPeerCard(link: Link | undefined): KeyCard {
  if (link?.peer) return link.peer
  throw domainError('NOT_PAIRED', '内外网尚未配对，请先交换公钥文件。', 'The zones are not paired. Exchange public key files first.')
}

export const listReceivedPackages = (ctx: Context) =>
  ctx.query(sql<PackageHeader & { code: string }>`select number, stamp, previous, code from exchange.held order by stamp`)

export const countRejectedItems = async (ctx: Context): Promise<number> =>
  (await ctx.get(sql<{ count: number }>`select count(*)::int as count from exchange.incoming where refusal is not null`)).count

/**
 * Builds a receipt for the packages received so far, with a new timestamp.
 * @param link must be locked
 */
export async function makeReceipt(ctx: Context, link: Link): Promise<Receipt> {
  const stamp = nextStamp(link.clock, ctx.now.getTime())
  await saveLink(ctx, { clock: stamp })
  return { stamp, runs: contiguousRuns(await listReceivedPackages(ctx)), refused: await countRejectedItems(ctx) }
}

/**
 * Writes findings to the journal.
 * @returns the findings with their messages
 */
export async function recordFindings(ctx: Context, findings: readonly Finding[]) {
  await ctx.query(
    insert(
      'exchange.journal',
      findings.map((finding) => ({ ...finding, at: ctx.now })),
    ),
  )
  return findings.map((finding) => ({ code: finding.code, sentence: formatFinding(finding) }))
}

/** SQL: true if this account belongs to the same person as the caller's account. */
export const isCallersAccount = (ctx: Context, account: ReturnType<typeof sql>) =>
  sql<boolean>`exists (select from platform.account a where a.id = ${ctx.account.id} and ${isContributorSql({ accounts: sql`array[${account}]` })})`

export const callerOfferedCard = async (ctx: Context): Promise<boolean> =>
  (await ctx.find(sql`select from exchange.link l where ${isCallersAccount(ctx, sql`l.offered_by`)}`)) !== undefined

export async function offerPeerCard(ctx: Context, { zone, secrets }: Services, node: Node, text: string): Promise<void> {
  const offered = parseKeyCard(text)
  if (offered === undefined)
    throw validationError(
      'NOT_A_CARD',
      'body.card',
      '文件无效，请选择对方的公钥文件。',
      'Invalid file. Select the other zone’s public key file.',
    )
  if (offered.zone === zone || offered.signers.some((key) => secrets.signers.includes(key)))
    throw validationError(
      'NOT_A_CARD',
      'body.card',
      '该公钥文件不属于对方，或内外网使用了相同密钥。请使用对方下载的公钥文件。',
      'This key is not the other zone’s, or both zones share the same keys. Use the file downloaded there.',
    )
  await saveLink(ctx, { offered, offeredBy: ctx.account.id, offeredByName: ctx.account.name })
  ctx.happened('exchange.card.offered', node, node.id)
}

/**
 * Resets the link on re-pairing, because the old keys may have been stolen. Discards future timestamps, and prevents earlier files from
 * restoring their keys.
 */
async function resetLink(ctx: Context, { heard, reach }: Link): Promise<void> {
  const now = ctx.now.getTime()
  await ctx.query(sql`delete from exchange.held where stamp > ${now}`)
  await ctx.query(sql`update exchange.incoming set stamp = 0 where stamp > ${now}`)
  await saveLink(ctx, { heard: { runs: [], refused: 0, ...heard, stamp: now }, reach: Math.min(reach, now) })
}

export async function confirmPeerCard(ctx: Context, node: Node, typed: string): Promise<void> {
  const link = await lockLink(ctx)
  const { offered, peer } = link
  const card = offered ?? peer
  const normalize = (text: string) => text.normalize('NFKC').toUpperCase().replaceAll(/[\s-]/g, '')
  if (card === null || normalize(fingerprintOf(card)) !== normalize(typed))
    throw validationError(
      'WRONG_FINGERPRINT',
      'body.fingerprint',
      '校验码与公钥文件不符，请核对后重新输入。如仍不符，文件可能已被替换，请重新导入。',
      'The fingerprint does not match the key file. Enter it again. If it still differs, the file was replaced: import it again.',
    )
  if (offered === null) return
  if (await callerOfferedCard(ctx))
    throw domainError('SAME_PERSON', '公钥文件须由导入人以外的人员核对。', 'You imported this key, so another person must verify it.')
  if (peer !== null) await resetLink(ctx, link)
  await saveLink(ctx, { peer: offered, offered: null, offeredBy: null, offeredByName: null })
  ctx.happened('exchange.zones.paired', node, node.id)
}
