/** The status of the exchange, for its page and for the tasks on 今天. */
import type { getExchange } from '#contract/core/exchange'
import type { ReturnsOf } from '#contract/operation'
import { holds, isAgency } from '#contract/roles'
import { superiorPaths } from '#modules/directory/organisations'
import { type Context, type Node, type LocalizedText, type Services, sql, type Task, type TaskSource } from '#platform'
import { dayOf, countDaysInclusive } from '#rules'
import { keyCardOf, fingerprintOf, encodeKeyCard } from './envelope.ts'
import { isQueued } from './outbound.ts'
import { countRejectedItems, findLink, callerOfferedCard, isCallersAccount, listReceivedPackages } from './pairing.ts'
import { deliveryStatus, type Finding, type Acknowledgements, type PackageHeader, summariseReceived } from './protocol.ts'
import { formatFinding } from './messages.ts'
import { formatItem, streamLabel } from './streams.ts'

type Exchange = ReturnsOf<typeof getExchange>

/**
 * Checks whether a node is the top organisation, which alone handles packages because they contain every county's data. A node whose
 * superior has not been imported yet is not the top.
 */
export const isAtTop = (node: Pick<Node, 'parentId' | 'path' | 'kind'>): boolean =>
  node.parentId === null && superiorPaths(node.path).length === 0 && !isAgency(node)

async function listPackages(ctx: Context, acknowledgements: Acknowledgements | undefined): Promise<Exchange['packages']> {
  const rows = await ctx.query(sql<Omit<Exchange['packages'][number], 'state'> & PackageHeader & { hasLeft: boolean }>`
    select id, number, stamp, previous, count, made_at, made_by_name as made_by, approved_by_name as approved_by, has_left,
      approved_by_name is null and ${isCallersAccount(ctx, sql`p.made_by`)} as is_mine
    from exchange.package p order by number desc`)
  return rows
    .map(({ stamp, previous, hasLeft, ...one }): Exchange['packages'][number] => {
      const delivery = acknowledgements && deliveryStatus(acknowledgements, { number: one.number, stamp, previous })
      return {
        ...one,
        state: one.approvedBy === null ? 'MADE' : delivery === 'CONFIRMED' ? delivery : hasLeft ? 'LEFT' : (delivery ?? 'APPROVED'),
      }
    })
    .filter(({ state }, place) => state !== 'CONFIRMED' || place < 20)
}

export async function getExchangeStatus(ctx: Context, { zone, secrets }: Services): Promise<Exchange> {
  const link = await findLink(ctx)
  const card = keyCardOf(zone, secrets)
  const { newest, missing, whole } = summariseReceived(await listReceivedPackages(ctx))
  const waiting = await ctx.query(sql<{ stream: string; count: number }>`
    select stream, count(*)::int as count from exchange.outgoing where ${isQueued} group by stream order by stream`)
  const withheld = await ctx.query(sql<{ stream: string; key: string; valueSealed: Buffer; by: string }>`
    select stream, key, value_sealed, kept_by as by from exchange.outgoing where kept_by is not null order by turn limit 200`)
  const refused = await ctx.query(sql<{ stream: string; key: string; valueSealed: Buffer; refusal: LocalizedText }>`
    select stream, key, value_sealed, refusal from exchange.incoming where refusal is not null order by stamp, place limit 20`)
  const journal = await ctx.query(sql<Finding & { id: number; at: string }>`
    select id, at, code, numbers from exchange.journal order by id desc limit 30`)
  return {
    zone,
    card: encodeKeyCard(card),
    fingerprint: fingerprintOf(card),
    pairedWith: link?.peer ? fingerprintOf(link.peer) : null,
    offered: link?.offered ? { by: link.offeredByName ?? '', isMine: await callerOfferedCard(ctx) } : null,
    waiting: waiting.map(({ stream, count }) => ({ words: streamLabel(ctx, stream), count })),
    keptBack: withheld.map(({ valueSealed, ...one }) => ({
      ...one,
      words: streamLabel(ctx, one.stream),
      line: formatItem(ctx, one.stream, JSON.parse(secrets.open(valueSealed))),
    })),
    packages: await listPackages(ctx, link),
    newest,
    missing,
    code: whole === undefined ? null : { number: whole.number, text: `${whole.code.slice(0, 4)}-${whole.code.slice(4)}` },
    ...(await ctx.get(sql<{ entering: number }>`select count(*)::int as entering from exchange.incoming where waits`)),
    refused: refused.map(({ stream, key, valueSealed, refusal }) => ({
      words: streamLabel(ctx, stream),
      key,
      line: formatItem(ctx, stream, JSON.parse(secrets.open(valueSealed))) ?? '',
      why: refusal,
    })),
    refusedHere: await countRejectedItems(ctx),
    refusedThere: link?.heard?.refused ?? 0,
    journal: journal.map(({ id, at, ...finding }) => ({ id, at, code: finding.code, sentence: formatFinding(finding) })),
  }
}

/** The title and button label of each task. `#` is replaced by the count. */
const taskLabels = {
  pair: ['核对对方校验码，完成配对', 'Verify the other zone’s fingerprint', '去核对', 'Verify'],
  approve: ['# 个交换包待审批', 'Packages to approve: #', '去审批', 'Review'],
  carry: ['# 个交换包待导出', 'Packages to export: #', '去下载', 'Download'],
  silent: ['# 个交换包发出一周未收到回执', 'Packages without a receipt after a week: #', '去核对', 'Check'],
  make: ['# 条数据待打包', 'Items to pack: #', '去打包', 'Pack'],
  kept: ['# 条暂扣数据待处理', 'Withheld items: #', '去处理', 'Resolve'],
  missing: ['缺少对方 # 个交换包', 'Missing incoming packages: #', '下载回执', 'Download receipt'],
  refused: ['# 条数据入库失败', 'Items not imported: #', '去查看', 'View'],
} as const

export const exchangeTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'carry:package') || !isAtTop(post.node)) return []
  const link = await findLink(ctx)
  if (link === undefined) return []
  const packages = await listPackages(ctx, link)
  const counts: Record<keyof typeof taskLabels, number> = {
    pair: Number(link.offered !== null && !(await callerOfferedCard(ctx))),
    approve: packages.filter((one) => one.state === 'MADE' && !one.isMine).length,
    carry: packages.filter(({ state }) => state === 'APPROVED' || state === 'ASKED').length,
    // The other zone cannot request a lost last package, because it does not know that it exists.
    silent: packages.filter(({ state, madeAt }) => state === 'LEFT' && countDaysInclusive(dayOf(new Date(madeAt)), dayOf(ctx.now)) >= 7)
      .length,
    ...(await ctx.get(sql<{ make: number; kept: number }>`
      select count(*) filter (where ${isQueued})::int as make, count(kept_by)::int as kept from exchange.outgoing`)),
    missing: summariseReceived(await listReceivedPackages(ctx)).missing.length,
    refused: await countRejectedItems(ctx),
  }
  return Object.entries(taskLabels).flatMap(([what, [zh, en, actZh, actEn]]): Task[] => {
    const count = String(counts[what as keyof typeof taskLabels])
    if (count === '0') return []
    const title = { zh: zh.replace('#', count), en: en.replace('#', count) }
    const labels = { title, note: { zh: '内外网交换', en: 'Data exchange' }, act: { zh: actZh, en: actEn } }
    return [
      { key: `exchange.${what}`, kind: `exchange.${what}`, ...labels, href: '/console/exchange', postId: post.id, since: null, due: null },
    ]
  })
}
