/**
 * Writes single ledger entries: voluntary contribution, remittance, allotment, confirmation of receipt, spending, opening balance and
 * reversal.
 */
import type { putEntry } from '#contract/membership/dues'
import type { BodyOf } from '#contract/operation'
import { findNode } from '#modules/directory/organisations'
import { domainError, type Context, DomainError, hashOf, advisoryLock, type Node, sql, notifyAll, validationError } from '#platform'
import { inYuan, voluntaryDues } from '#rules'
import { holdAccounts, takeAccounts, whenAt } from './accounts.ts'
import { booksBelow, centre, collects, findSuperior, readBook } from './clerks.ts'
import { tellPayers } from './collect.ts'
import { type Entry, figuresOf, getEntry, listRemittances, moneyOf, type NewEntry, recordEntries } from './entries.ts'
import { holdKeeper, holdLiving } from './projections.ts'

type Asked = BodyOf<typeof putEntry>
type Of<Kind> = Extract<Asked, { kind: Kind }>
type Content = Omit<NewEntry, 'id' | 'contentHash'>

const notTheAmount = (zh: string, en: string) => validationError('NOT_THE_AMOUNT', 'body.fen', zh, en)

/** Serializes writes by the sender and the recipient of a remittance. */
const holdRemittance = (ctx: Context, id: string) => advisoryLock(ctx, `remittance ${id}`)

const otherOf = ({ id, path, name }: Node) => ({ otherId: id, otherPath: path, name })

/** @throws DomainError WRONG_STATE if the sender was dissolved, because a difference would go into a closed ledger */
async function senderOf(ctx: Context, id: string): Promise<Node> {
  const sender = await holdKeeper(ctx, id)
  if (sender !== undefined) return sender
  throw domainError(
    'WRONG_STATE',
    '对方已经撤销，账已结清，这一笔不能再改。有出入的请报告上级党委。',
    'The sender was dissolved and its book is settled, so this stays. Report a difference to the superior.',
  )
}

async function contribution(ctx: Context, node: Node, { memberId, fen }: Of<'VOLUNTARY'>): Promise<Content> {
  const [giver] = await takeAccounts(ctx, node, [{ memberId }], () => 'body')
  const { toCentre, sentence } = voluntaryDues(fen, whenAt(ctx, node))
  return { kind: 'VOLUNTARY', fen, central: toCentre ? fen : 0, memberId, name: giver?.account.name ?? '', note: sentence.zh }
}

async function remittance(ctx: Context, node: Node, { fen }: Of<'REMITTED'>): Promise<Content> {
  const [{ toRemit, balance, central }, superior] = await Promise.all([moneyOf(ctx, node.id, collects(node)), findSuperior(ctx, node)])
  if (collects(node) && fen !== toRemit)
    throw notTheAmount(
      `支部收到的党费要全额上缴，现在应上缴${inYuan(toRemit)}元。`,
      `A branch remits all that it has collected: ${inYuan(toRemit)} yuan by now.`,
    )
  if (!collects(node) && fen > balance) throw notTheAmount(`账上只有${inYuan(balance)}元。`, `The book holds only ${inYuan(balance)} yuan.`)
  const to = superior === undefined ? { name: centre } : otherOf(await holdLiving(ctx, superior))
  return { kind: 'REMITTED', fen, central: Math.min(central, fen), ...to }
}

async function arrival(ctx: Context, node: Node, { remittanceId, fen, note }: Of<'RECEIVED'>): Promise<Content> {
  await holdRemittance(ctx, remittanceId)
  const from = await ctx.get(sql<{ organisationId: string; accountId: string }>`
    select organisation_id, account_id from dues.entry where id = ${remittanceId} and kind in ('REMITTED', 'USED') and other_id = ${node.id}`)
  const [sent] = await listRemittances(ctx, sql`e.id = ${remittanceId}`)
  if (sent?.received !== null)
    throw domainError(
      'WRONG_STATE',
      '这一笔已经核对过，或已被对方冲销。请刷新再看。',
      'It was checked already, or reversed by its sender. Look again.',
    )
  if (from.accountId === ctx.account.id)
    throw domainError('SAME_PERSON', '这一笔是您交出的，须由另一个人核对。', 'You sent it; another person checks that it has arrived.')
  const [said, by] = [inYuan(sent.fen), inYuan(Math.abs(sent.fen - fen))]
  if (sent.isAllotment && fen > sent.fen)
    throw notTheAmount(
      `${sent.from}只记了下拨${said}元。多到的请他们补记一笔。`,
      `${sent.from} has allotted only ${said} yuan. Ask them to write the rest.`,
    )
  if (fen !== sent.fen && note === undefined)
    throw validationError(
      'REASON_NEEDED',
      'body.note',
      `对方${sent.isAllotment ? '下拨' : '上缴'}${said}元，相差${by}元，请写明情况。`,
      `${said} yuan were sent, a difference of ${by}. Say what you found.`,
    )
  return {
    kind: sent.isAllotment ? 'ALLOTTED' : 'RECEIVED',
    fen,
    central: Math.min(sent.central, fen),
    ...otherOf(await senderOf(ctx, from.organisationId)),
    name: sent.from,
    aboutId: remittanceId,
    note: note ?? '',
  }
}

/** Returns the recipient of an allotment. It must be an organisation that remits here, and it later confirms receipt. */
async function receiverOf(ctx: Context, node: Node, { use, toId }: Of<'USED'>): Promise<Partial<Content>> {
  if (use !== 'ALLOTMENT' && toId === undefined) return {}
  const to = (await booksBelow(ctx, node)).find(({ id }) => id === toId)
  if (use === 'ALLOTMENT' && to !== undefined) return otherOf(await holdLiving(ctx, to))
  throw validationError(
    'INVALID',
    'body.toId',
    '下拨的，请选一个向这里上缴党费的党组织。',
    'For an allotment, choose one of those who remit their dues here.',
  )
}

async function fromCentre(ctx: Context, node: Node, asked: Of<'ALLOTTED'>): Promise<Content> {
  const superior = await findSuperior(ctx, node)
  if (superior === undefined) return { ...asked, name: centre }
  const { name } = superior
  throw domainError(
    'KIND_NOT_APPLICABLE',
    `请${name}先记下拨，再在这里核对到账。`,
    `${name} writes the allotment first; then check here that it has arrived.`,
  )
}

async function carried(ctx: Context, node: Node, asked: Of<'CARRIED'>): Promise<Content> {
  if ((await figuresOf(ctx, node.id)).kinds.CARRIED === 0) return asked
  throw domainError(
    'WRONG_STATE',
    '建账时的结余只记一次。记错了请先冲销那一笔。',
    'What was held before is written once. If it is wrong, reverse that entry first.',
  )
}

async function spending(ctx: Context, node: Node, asked: Of<'USED'>): Promise<Content> {
  const { use, fen, note } = asked
  const to = await receiverOf(ctx, node, asked)
  const { toUse } = await moneyOf(ctx, node.id, collects(node))
  if (fen <= toUse) return { kind: 'USED', use, fen, note, ...to }
  throw notTheAmount(
    `可以使用的只有${inYuan(toUse)}元：${collects(node) ? '支部只能使用上级下拨的党费' : '要上缴中央的不能动用'}。`,
    `Only ${inYuan(toUse)} yuan may be used: ${collects(node) ? 'a branch uses what was allotted to it' : 'what goes to the centre is not touched'}.`,
  )
}

async function reversal(ctx: Context, node: Node, { entryId, note }: Of<'REVERSAL'>): Promise<Content> {
  const links = await ctx.get(sql<Pick<NewEntry, 'memberId' | 'otherId' | 'otherPath' | 'aboutId'>>`
    select member_id, other_id, other_path, about_id from dues.entry where id = ${entryId} and organisation_id = ${node.id}`)
  await (typeof links.memberId === 'string' ? holdAccounts(ctx, [links.memberId]) : holdRemittance(ctx, links.aboutId ?? entryId))
  const { kind, fen, central, name, months, way, use, reverses, reversed } = await getEntry(ctx, entryId)
  if (reversed || reverses !== null)
    throw domainError(
      'WRONG_STATE',
      '这一笔已经冲销，或本身就是冲销。要恢复请重新记一笔。',
      'It is reversed already, or is a reversal. Write it anew instead.',
    )
  if (way === 'ONLINE')
    throw domainError(
      'WRONG_STATE',
      '网上交的钱已经到账，不能冲销；多交的下次自动抵扣。',
      'What was paid online has arrived; too much is set off next time.',
    )
  const [sent] = await listRemittances(ctx, sql`e.id = ${entryId}`)
  if (typeof sent?.received === 'number')
    throw domainError(
      'WRONG_STATE',
      `${name}已经核对过这一笔，请他们先冲销。`,
      `${name} has checked it already; they reverse theirs first.`,
    )
  const sender = links.aboutId ? otherOf(await senderOf(ctx, links.otherId ?? '')) : {}
  const back = months.map((part) => ({ ...part, fen: -part.fen }))
  return { ...links, ...sender, kind, fen: -fen, central: -central, name, months: back, way, use, reverses: entryId, note }
}

function contentOf(ctx: Context, node: Node, asked: Asked): Content | Promise<Content> {
  if (asked.kind === 'VOLUNTARY') return contribution(ctx, node, asked)
  if (asked.kind === 'REMITTED') return remittance(ctx, node, asked)
  if (asked.kind === 'RECEIVED') return arrival(ctx, node, asked)
  if (asked.kind === 'USED') return spending(ctx, node, asked)
  if (asked.kind === 'ALLOTTED') return fromCentre(ctx, node, asked)
  return asked.kind === 'CARRIED' ? carried(ctx, node, asked) : reversal(ctx, node, asked)
}

/**
 * Validates and records one entry, and sends its notifications. Idempotent.
 * @throws DomainError NOT_FOUND, NOT_ON_ROSTER, NOT_THE_AMOUNT, REASON_NEEDED, WRONG_STATE, SAME_PERSON, ID_TAKEN
 */
export async function write(ctx: Context, node: Node, id: string, asked: Asked): Promise<Entry> {
  await holdLiving(ctx, node)
  await advisoryLock(ctx, `book of ${node.id}`)
  const contentHash = hashOf([node.id, asked])
  const before = await ctx.find(sql<{ contentHash: Buffer }>`select content_hash from dues.entry where id = ${id}`)
  if (before?.contentHash.equals(contentHash) === false) throw new DomainError('ID_TAKEN')
  if (before !== undefined) return getEntry(ctx, id)
  const entry = { ...(await contentOf(ctx, node, asked)), id, contentHash }
  await recordEntries(ctx, node, [entry])
  await tellPayers(ctx, [entry])
  if (typeof entry.aboutId === 'string') await tellSender(ctx, node, entry)
  return getEntry(ctx, id)
}

async function tellSender(ctx: Context, { name }: Node, { id, kind, otherId, reverses, note = '' }: NewEntry): Promise<void> {
  const sender = await findNode(ctx, otherId ?? '')
  if (sender === undefined) return
  const [zh, en] = kind === 'ALLOTTED' ? ['下拨', 'allotted'] : ['上缴', 'remitted']
  const isPlain = note === '' && typeof reverses !== 'string'
  await notifyAll(ctx, (await readBook(ctx, sender)).clerks, {
    kind: 'dues.received',
    title: isPlain
      ? { zh: `${zh}的党费${name}收到了`, en: `${name} has received the dues you ${en}` }
      : { zh: `${name}核对${zh}的党费，有情况要看`, en: `${name} has something to say about the dues you ${en}` },
    body: isPlain ? { zh: '核对无误。', en: 'The sums agree.' } : { zh: note, en: note },
    because: { zh: `您管${sender.name}的党费。`, en: `You keep the dues of ${sender.name}.` },
    href: '/dues/book?part=money',
    once: `dues.received:${id}`,
  })
}
