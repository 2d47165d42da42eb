/**
 * Two people for one act. What somebody asks for waits, sealed, until another person who answers for the same place agrees; then it is done in the name
 * of whoever asked, by itself where that is possible. Who had a hand in it, or gains by it, is not that other person.
 */
import { randomUUID } from 'node:crypto'
import type { Operation } from '#contract/operation'
import { holds, isOffice, type Permission, permissionsOf, roleNames, roles } from '#contract/roles'
import { requireRecentAuth } from './operations/authorize.ts'
import { type Caller, onBehalfOf, type Node } from './db/caller.ts'
import type { Context } from './db/context.ts'
import { type RawBuilder, sql } from './db/database.ts'
import { domainError, DomainError, type LocalizedText } from './runtime/errors.ts'
import { isOneOf } from './operations/guards.ts'
import { hashOf } from './runtime/hash.ts'
import type { Services } from './module.ts'
import type { Asked } from './operations/perform.ts'

/** What waits is forgotten after so long, and so is an agreement that nobody used. */
const goodDays = 7

/** Wishes of one person that wait; more would hide those of others from whoever agrees. */
const mostOpen = 20

const tooMany = () =>
  new DomainError('TOO_MANY_ATTEMPTS', {
    retryAfter: 3600,
    sentence: {
      zh: `您已有${mostOpen}件事在等别人同意，请等办完几件再提。`,
      en: `${mostOpen} of your wishes wait for another person already; ask again when some are decided.`,
    },
  })

export interface Wish {
  operation: Operation
  /** What the other person must hold at this node, or above it where that reaches down. */
  needs: Permission
  node: Pick<Node, 'id' | 'path' | 'county'>
  /** What is asked for, in a sentence that the other person can judge. */
  about: LocalizedText
  /** What they should know beside it. It may be different by the time they agree, and is no part of what they agree to. */
  beside?: LocalizedText | undefined
  /** The call as it came, to be done again. */
  asked: Asked
  /** Accounts that gain by it and so cannot agree. */
  concerns?: readonly string[]
  /** The answer goes to whoever asked (a file), so they come back for it. */
  fetched?: true
  /** What a later wish must have in common with this one to take its place; the path of the call when left out. */
  matter?: readonly unknown[]
}

/** So that another sentence can follow. */
const ended = (sentence: string, stop: string): string => (/[。！？.!?]$/.test(sentence) ? sentence : `${sentence}${stop}`)

function waiting({ about, needs }: Pick<Wish, 'about' | 'needs'>): DomainError {
  const others = roleNames.filter((role) => isOffice(role) && holds(role, needs, true)).map((role) => roles[role])
  const zh = others.map((role) => role.zh).join('或')
  const en = others.map((role) => role.en.toLowerCase()).join(' or ')
  return new DomainError('AGREEMENT_NEEDED', {
    status: 409,
    keepsWrites: true,
    sentence: {
      zh: `已提交，等另一个人（${zh}）同意后办理：${ended(about.zh, '。')}对方已经收到提醒，有结果会告诉您。`,
      en: `Handed in; it is done once another person agrees (${en}): ${ended(about.en, '.')} They have been told, and you will hear of it.`,
    },
  })
}

/** What was agreed to is not what would be done now. */
const otherByNow = () =>
  domainError(
    'STALE_VERSION',
    '提出之后情况变了，现在办理的结果会和这里写的不同。请不同意，并请对方重新提出。',
    'Things have changed since this was asked for, and it would now do something else. Refuse it, and have it asked for again.',
  )

/**
 * Goes on only when another person has agreed to exactly this. Call it before anything is written. What the same person asked for before in the same
 * matter is withdrawn: of two that wait, the other person would not know which is meant.
 * @throws DomainError PROOF_NEEDED, and AGREEMENT_NEEDED after what is asked for was written down
 */
export async function requireApproval(ctx: Context, { secrets }: Pick<Services, 'secrets'>, wish: Wish): Promise<void> {
  const {
    operation,
    needs,
    node,
    about,
    beside = { zh: '', en: '' },
    asked,
    concerns = [],
    fetched = false,
    matter = Object.values(asked.params ?? {}),
  } = wish
  requireRecentAuth(ctx.account)
  // Somebody agreed to what they read: when it would do something else by now, they are asked again. A file is of its day anyway.
  const hash = hashOf([operation.id, asked, fetched ? null : about])
  const known = await ctx.find(sql<{ id: string; state: string }>`
    select id, state from platform.agreement where county = ${node.county} and account_id = ${ctx.account.id} and hash = ${hash}
      and state in ('ASKED', 'AGREED') and good_until > ${ctx.now} order by made_at desc limit 1 for update`)
  if (known?.state === 'AGREED') {
    await ctx.query(sql`update platform.agreement set state = 'DONE' where county = ${node.county} and id = ${known.id}`)
    return
  }
  if (known !== undefined) throw waiting(wish)
  // Files are fetched one beside the other: last year's does not take the place of this year's.
  const matterHash = fetched ? hash : hashOf([operation.id, matter])
  await withdrawn(ctx, sql`matter = ${matterHash}`)
  const { open } = await ctx.get(sql<{ open: number }>`
    select count(*)::int as open from platform.agreement where account_id = ${ctx.account.id} and state = 'ASKED' and good_until > ${ctx.now}`)
  if (open >= mostOpen) throw tooMany()
  const id = randomUUID()
  const shown = { zh: about.zh + beside.zh, en: `${about.en} ${beside.en}`.trim() }
  await ctx.query(sql`
    insert into platform.agreement (county, id, operation, needs, node_id, path, about, asked_sealed, hash, matter, account_id, post_id, by_name, concerns, fetched,
      good_until)
    values (${node.county}, ${id}, ${operation.id}, ${needs}, ${node.id}, ${node.path}, ${JSON.stringify(shown)}::jsonb,
      ${secrets.seal(JSON.stringify(asked))}, ${hash}, ${matterHash}, ${ctx.account.id}, ${ctx.post.id}, ${ctx.account.name}, ${concerns}::uuid[], ${fetched},
      ${new Date(ctx.now.getTime() + goodDays * 86_400_000)})`)
  told(ctx, { ...wish, id }, 'asked')
  throw waiting(wish)
}

export interface Agreement {
  id: string
  county: string
  operation: string
  needs: Permission
  nodeId: string
  path: string
  about: LocalizedText
  accountId: string
  byName: string
  concerns: string[]
  fetched: boolean
  state: 'ASKED' | 'AGREED' | 'DONE' | 'REFUSED' | 'WITHDRAWN'
  madeAt: string
  goodUntil: string
  decidedByName: string
  reason: string
}

const columns = sql`id, county, operation, needs, node_id, path, about, account_id, by_name, concerns, fetched, state,
  made_at, good_until, decided_by_name, reason`

function told(
  ctx: Context,
  { id, node, operation }: { id: string; node: Wish['node']; operation: { id: string } },
  what: 'asked' | 'agreed' | 'refused' | 'withdrawn',
): void {
  ctx.emit({ type: `platform.agreement.${what}`, county: node.county, nodeId: node.id, path: node.path, subjectId: id })
  if (what === 'asked') ctx.audit({ operation: operation.id, county: node.county, subjectId: node.id, rows: 0 })
}

/** Takes back what the caller asked for and nobody has decided on. @returns how many it were */
async function withdrawn(ctx: Context, which: RawBuilder<unknown>): Promise<number> {
  const gone = await ctx.query(sql<Pick<Agreement, 'id' | 'county' | 'nodeId' | 'path' | 'operation'>>`
    update platform.agreement set state = 'WITHDRAWN', decided_at = ${ctx.now}
    where account_id = ${ctx.account.id} and state = 'ASKED' and ${which} returning id, county, node_id, path, operation`)
  for (const { id, county, nodeId, path, operation } of gone) {
    told(ctx, { id, node: { id: nodeId, path, county }, operation: { id: operation } }, 'withdrawn')
  }
  return gone.length
}

const tooLate = () =>
  domainError('NOT_FOUND', '已经有人办了这件事，不能再撤回。', 'Somebody has decided on it already; it cannot be taken back.')

/** Takes back a wish of the caller's own; twice is once. @throws DomainError NOT_FOUND when somebody has decided on it */
export async function withdraw(ctx: Context, id: string): Promise<void> {
  if ((await withdrawn(ctx, sql`id = ${id}`)) > 0) return
  const before = await ctx.find(
    sql`select from platform.agreement where account_id = ${ctx.account.id} and id = ${id} and state = 'WITHDRAWN'`,
  )
  if (before === undefined) throw tooLate()
}

/** SQL: does this wait for the caller's word, in any of their offices? */
function waitsFor(ctx: Context): RawBuilder<boolean> {
  const { id, posts } = ctx.account
  const reach = posts
    .filter(({ role }) => isOffice(role))
    .flatMap(({ role, node }) => permissionsOf(role, true).map((needs) => ({ needs, within: node.path, below: holds(role, needs) })))
  return sql<boolean>`state = 'ASKED' and good_until > ${ctx.now}
    and not exists (select from platform.account a where a.id = ${id} and ${isOneOf({ accounts: sql`(account_id || concerns)` })})
    and exists (
      select from unnest(${reach.map(({ needs }) => needs)}::text[], ${reach.map(({ within }) => within)}::text[],
        ${reach.map(({ below }) => below)}::boolean[]) may(needs, within, below)
      where may.needs = agreement.needs and (path = may.within or (may.below and starts_with(path, may.within))))`
}

/** What waits for the caller's word, and of the last 30 days what they have asked for and what they have decided. */
export async function listAgreements(ctx: Context): Promise<{ mine: Agreement[]; others: Agreement[]; decided: Agreement[] }> {
  const lately = sql`made_at > ${ctx.now}::timestamptz - interval '30 days'`
  const mine = await ctx.query(sql<Agreement>`
    select ${columns} from platform.agreement where account_id = ${ctx.account.id} and ${lately} order by made_at desc limit 50`)
  const decided = await ctx.query(sql<Agreement>`
    select ${columns} from platform.agreement where decided_by = ${ctx.account.id} and ${lately} order by decided_at desc limit 50`)
  const others = await ctx.query(sql<Agreement>`
    select ${columns} from platform.agreement where ${waitsFor(ctx)} order by made_at limit 500`)
  return { mine, others, decided }
}

/**
 * Agrees or refuses. What was agreed to is done at once in the name of whoever asked, unless they must come for it.
 * @throws DomainError NOT_FOUND when it does not wait for the caller, and whatever the act itself is refused for
 */
export async function decide(
  ctx: Context,
  services: Services,
  operations: readonly Operation[],
  id: string,
  { agreed, reason }: { agreed: boolean; reason: string },
): Promise<Agreement> {
  const asked = await ctx.find(sql<Agreement>`select ${columns} from platform.agreement where id = ${id} and ${waitsFor(ctx)}`)
  if (asked === undefined) throw new DomainError('NOT_FOUND')
  const row = await ctx.get(sql<{ sealed: Buffer; postId: string }>`
    update platform.agreement set state = ${agreed ? 'AGREED' : 'REFUSED'}, decided_by = ${ctx.account.id}, decided_by_name = ${ctx.account.name},
      decided_at = ${ctx.now}, reason = ${reason}
    where county = ${asked.county} and id = ${id} and state = 'ASKED' returning asked_sealed as sealed, post_id`)
  const node = { id: asked.nodeId, path: asked.path, county: asked.county }
  told(ctx, { id, node, operation: { id: asked.operation } }, agreed ? 'agreed' : 'refused')
  const operation = operations.find((one) => one.id === asked.operation)
  if (agreed && !asked.fetched && operation !== undefined) {
    const who = await callerOf(ctx, services, asked, row.postId)
    await services.perform(ctx, operation, who, JSON.parse(services.secrets.open(row.sealed)) as Asked).catch((error: unknown) => {
      throw error instanceof DomainError && error.code === 'AGREEMENT_NEEDED' ? otherByNow() : error
    })
    // Also when there was nothing left to do: an agreement is good for one time.
    await ctx.query(sql`update platform.agreement set state = 'DONE' where county = ${asked.county} and id = ${id}`)
  }
  return ctx.get(sql<Agreement>`select ${columns} from platform.agreement where county = ${asked.county} and id = ${id}`)
}

/** Whoever asked, in the post they asked in, if they still hold it. They proved who they are when they asked. */
async function callerOf(ctx: Context, { identity }: Services, { accountId, byName }: Agreement, postId: string): Promise<Caller> {
  const posts = await identity.posts(ctx, accountId)
  return onBehalfOf(
    { id: accountId, name: byName, provenAt: ctx.now.toISOString(), posts },
    posts.find((post) => post.id === postId) ?? null,
  )
}

/** The caller's wishes in this post that were agreed to and are still to be fetched. @param operation its id */
export const listApproved = (ctx: Context, operation: string) =>
  ctx.query(sql<Pick<Agreement, 'id' | 'about'> & { askedSealed: Buffer }>`
    select id, about, asked_sealed from platform.agreement where county = ${ctx.post.node.county} and account_id = ${ctx.account.id} and post_id = ${ctx.post.id}
      and operation = ${operation} and state = 'AGREED' and good_until > ${ctx.now}`)
