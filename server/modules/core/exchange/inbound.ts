/** Imports packages. One transaction verifies the file and stages its items. A job then applies the items one by one, as the system. */
import {
  addJob,
  type Context,
  DomainError,
  insert,
  type Job,
  put,
  type LocalizedText,
  type Services,
  sql,
  validationError,
} from '#platform'
import { purgeConfirmedPackages } from './retention.ts'
import { type PackagePayload, decodePackage } from './envelope.ts'
import { isAmongItems, listSentPackages } from './outbound.ts'
import { saveLink, listReceivedPackages, lockLink, recordFindings, getPeerCard } from './pairing.ts'
import {
  classifyArrival,
  type Finding,
  applyReceipt,
  applyReceiptCode,
  type Acknowledgements,
  type PackageHeader,
  mayLeaveZone,
  filterNewerItems,
} from './protocol.ts'
import { isBulk, streamsHook } from './streams.ts'

/** Queues the rejected items again, because they may depend on data that has just arrived. */
export async function retryRejectedItems(ctx: Context): Promise<void> {
  await ctx.query(sql`update exchange.incoming set waits = true where refusal is not null`)
  await addJob(ctx, 'exchange.enterItems', {}, { key: 'exchange.enterItems' })
}

async function stageItems(
  ctx: Context,
  { zone, secrets }: Services,
  mark: PackageHeader,
  { code, items }: PackagePayload,
): Promise<Finding[]> {
  const allowed = items.filter((item) => mayLeaveZone(zone === 'extranet' ? 'intranet' : 'extranet', item))
  const known = await ctx.query(sql<{ stream: string; key: string; stamp: number }>`
    select stream, key, stamp from exchange.incoming where ${isAmongItems(allowed)}`)
  const stamps = new Map(known.map(({ stream, key, stamp }) => [`${stream} ${key}`, stamp]))
  const rows = filterNewerItems(allowed, mark.stamp, ({ stream, key }) => stamps.get(`${stream} ${key}`)).map(
    ({ stream, key, value }, place) => ({
      stream,
      key,
      stamp: mark.stamp,
      place,
      valueSealed: secrets.seal(JSON.stringify(value)),
      waits: true,
      refusal: null,
    }),
  )
  await ctx.query(put('exchange.incoming', ['stream', 'key'], rows))
  await ctx.query(insert('exchange.held', { ...mark, code }))
  await retryRejectedItems(ctx)
  return allowed.length < items.length ? [{ code: 'NOT_RELEASED', numbers: [items.length - allowed.length] }] : []
}

/**
 * Stores the peer's acknowledgements and marks the requested packages for resending.
 * @returns all findings
 */
async function saveAcknowledgements(
  ctx: Context,
  services: Services,
  { known, findings }: { known: Acknowledgements; findings: Finding[] },
): Promise<Finding[]> {
  await saveLink(ctx, { heard: known.heard, typed: known.typed, reach: known.reach })
  const requested = findings.flatMap(({ code, numbers }) => (code === 'ASKED' ? numbers : []))
  await ctx.query(sql`update exchange.package set has_left = false where number = any(${requested}::int[])`)
  return [...findings, ...(await purgeConfirmedPackages(ctx, services, known))]
}

/** The furthest that a receipt can advance this zone's logical clock: ten years, in milliseconds. */
const maxClockAdvanceMs = 3653 * 86_400_000

/** Imports a package or receipt file. A faulty file gives a finding instead of an error, so that its journal entry is committed. */
export async function importPackageFile(ctx: Context, services: Services, file: Buffer) {
  const link = await lockLink(ctx)
  const opened = await decodePackage(services.zone, services.secrets, getPeerCard(link), file)
  if ('fault' in opened) return recordFindings(ctx, [{ code: opened.fault, numbers: [] }])
  const { mark, from, letter } = opened
  const findings: Finding[] =
    mark.number === 0 ? [{ code: 'RECEIPT', numbers: [] }] : classifyArrival(await listReceivedPackages(ctx), mark)
  if (mark.number > 0) {
    if (findings[0]?.code !== 'TWICE') findings.push(...(await stageItems(ctx, services, mark, letter)))
    await saveLink(ctx, { owesReceipt: true })
  }
  const update = applyReceipt(link, await listSentPackages(ctx), letter.receipt)
  if (update !== undefined) {
    findings.push(...(await saveAcknowledgements(ctx, services, update)))
    // Accept the new keys, which a known key has signed. Only a newer receipt gets here, so an old file cannot restore an old key.
    await saveLink(ctx, { peer: from, clock: Math.max(link.clock, Math.min(update.known.reach, ctx.now.getTime() + maxClockAdvanceMs)) })
  }
  return recordFindings(ctx, findings)
}

/** Processes a typed receipt code, which confirms its package and all earlier ones. */
export async function acceptReceiptCode(ctx: Context, services: Services, typed: string) {
  const link = await lockLink(ctx)
  const code = typed.normalize('NFKC').toUpperCase().replaceAll(/[\s-]/g, '').replaceAll('O', '0').replaceAll(/[IL]/g, '1')
  const sent = await listSentPackages(ctx)
  const one = sent.find((mark) => mark.code === code)
  if (one === undefined)
    throw validationError(
      'WRONG_CODE',
      'body.code',
      '回执码不正确，请核对对方显示的8位回执码后重新输入。',
      'Incorrect receipt code. Enter the eight characters shown in the other zone.',
    )
  return recordFindings(ctx, await saveAcknowledgements(ctx, services, applyReceiptCode(link, sent, one)))
}

interface StagedItem {
  stream: string
  key: string
  stamp: number
  valueSealed: Buffer
}

const rejectionError = (zh: string, en: string) => new DomainError('REFUSED', { sentence: { zh, en } })

async function applyItem(ctx: Context, services: Services, { stream: name, key, valueSealed }: StagedItem): Promise<void> {
  const stream = ctx.hooks.find(streamsHook, name)
  if (stream === undefined || stream.from === services.zone)
    throw rejectionError('本网不支持此类数据，请核对内外网版本。', 'This data type is not supported. Check the versions of both zones.')
  const parsed = stream.schema.nullable().safeParse(JSON.parse(services.secrets.open(valueSealed)))
  if (!parsed.success) {
    const field = parsed.error.issues[0]?.path.join('.') ?? ''
    throw rejectionError(
      `数据格式有误（${field}），请对方更正后重发。`,
      `Invalid data (${field}). Ask the sender to correct and resend it.`,
    )
  }
  await stream.receive(ctx, services, key, parsed.data)
}

const unexpectedErrorMessage: LocalizedText = {
  zh: '入库失败，请重试。如仍失败，请联系系统管理员。',
  en: 'Import failed. Try again or contact the system administrator.',
}

const markItemProcessed = (ctx: Context, { stream, key, stamp }: StagedItem, refusal: LocalizedText | null) =>
  ctx.query(sql`
    update exchange.incoming set waits = false, refusal = ${refusal && JSON.stringify(refusal)}::jsonb
      ${refusal === null ? sql`, value_sealed = null` : sql``}
    where stream = ${stream} and key = ${key} and stamp = ${stamp}`)

export const applyItemsJob = (services: Services): Job => ({
  name: 'exchange.enterItems',
  slow: true,
  async steps(within) {
    for (let count = 0; count < 200; count++) {
      const tried: { item?: StagedItem | undefined } = {}
      try {
        await within(async (ctx) => {
          tried.item = await ctx.find(sql<StagedItem>`
            select stream, key, stamp, value_sealed from exchange.incoming where waits
            order by refusal is not null, ${isBulk}, stamp, place limit 1 for update`)
          if (tried.item === undefined) return
          await applyItem(ctx, services, tried.item)
          await markItemProcessed(ctx, tried.item, null)
        })
      } catch (error) {
        const { item } = tried
        if (item === undefined) throw error
        if (!(error instanceof DomainError)) services.log.error({ error, stream: item.stream }, 'failed to apply an imported item')
        await within((ctx) => markItemProcessed(ctx, item, error instanceof DomainError ? error.sentence : unexpectedErrorMessage))
      }
      if (tried.item === undefined) return undefined
    }
    return 'again'
  },
})
