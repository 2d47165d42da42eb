/** Two-person approval (双人办理): routes, and notifications for approvers and requesters. */
import type { z } from 'zod'
import { agenciesAbove } from '#modules/directory/agencies'
import * as contract from '#contract/portal/agreements'
import { isOffice } from '#contract/roles'
import { namesOf, listAlternateApprovers } from '#modules/directory/organisations'
import {
  type Agreement,
  type Context,
  decide,
  defineHook,
  DomainError,
  done,
  handle,
  type RouteHandler,
  listAgreements,
  type Projection,
  type Services,
  sql,
  retractNotifications,
  notifyAll,
  withdraw,
} from '#platform'

type Asked = Parameters<Services['perform']>[3]

/** Hooks for an approval request that describes a record whose reads are audited. Notifications to approvers omit the description. */
export interface WatchedWish {
  /** Audits the caller's read. @returns false if the caller must not see the request */
  read(ctx: Context, services: Services, wish: Agreement, asked: Asked): Promise<boolean>
  /** Returns the page where the requester continues after approval. */
  hrefOf(wish: Agreement, asked: Asked): string
}

/** Approval requests whose reads are audited by another module, keyed by operation id. */
export const auditedApprovalsHook = defineHook<WatchedWish>('identity.auditedApprovals')

async function askedIn(ctx: Context, { secrets }: Services, { county, id }: Agreement): Promise<Asked> {
  const { sealed } = await ctx.get(
    sql<{ sealed: Buffer }>`select asked_sealed as sealed from platform.agreement where county = ${county} and id = ${id}`,
  )
  return JSON.parse(secrets.open(sealed)) as Asked
}

const read = async (ctx: Context, services: Services, wish: Agreement): Promise<boolean> =>
  (await ctx.hooks.find(auditedApprovalsHook, wish.operation)?.read(ctx, services, wish, await askedIn(ctx, services, wish))) ?? true

/** Notifies the requester of the decision. Both the route and the projection may call this; only the first call notifies. */
function tellOutcome(ctx: Context, { id, accountId, about, fetched, reason }: Agreement, agreed: boolean, href = '/agreements') {
  return notifyAll(ctx, [accountId], {
    kind: 'identity.agreement',
    href,
    body: about,
    once: `platform.agreement.${agreed ? 'agreed' : 'refused'}:${id}`,
    title: agreed
      ? { zh: fetched ? '已同意，请回原处再办一次' : '已同意，并已办好', en: fetched ? 'Agreed: fetch it now' : 'Agreed and done' }
      : { zh: `没有同意：${reason}`, en: `Not agreed: ${reason}` },
    because: { zh: '这是您提出的。', en: 'You asked for it.' },
  })
}

async function present(ctx: Context, rows: readonly Agreement[]): Promise<z.output<typeof contract.Agreement>[]> {
  const names = await namesOf(ctx, [...new Set(rows.map(({ nodeId }) => nodeId))])
  return rows.map(({ id, operation, about, nodeId: organisationId, byName, state, fetched, madeAt, goodUntil, decidedByName, reason }) => {
    const organisationName = names.get(organisationId) ?? ''
    return { id, operation, about, organisationId, organisationName, byName, state, fetched, madeAt, goodUntil, decidedByName, reason }
  })
}

export const agreementRoutes = (services: Services): RouteHandler[] => [
  handle(contract.listAgreements, async (ctx) => {
    const { others, mine, decided } = await listAgreements(ctx)
    const open = []
    for (const wish of others) if (await read(ctx, services, wish)) open.push(wish)
    return { others: await present(ctx, open), mine: await present(ctx, mine), decided: await present(ctx, decided) }
  }),
  handle(contract.decideAgreement, async (ctx, { params, body }) => {
    const wish = (await listAgreements(ctx)).others.find(({ id }) => id === params.agreementId)
    if (wish !== undefined && !(await read(ctx, services, wish))) throw new DomainError('NOT_FOUND')
    const decided = await decide(ctx, services, services.operations, params.agreementId, body)
    const watched = ctx.hooks.find(auditedApprovalsHook, decided.operation)
    if (watched !== undefined && body.agreed)
      await tellOutcome(ctx, decided, true, watched.hrefOf(decided, await askedIn(ctx, services, decided)))
    ctx.audit({ operation: contract.decideAgreement.id, county: decided.county, subjectId: decided.nodeId, rows: 1 })
    const [shown] = await present(ctx, [decided])
    if (shown === undefined) throw new Error('failed to serialize the approval')
    return shown
  }),
  handle(contract.withdrawAgreement, (ctx, { params }) => done(withdraw(ctx, params.agreementId))),
]

const untold = { zh: '内容打开后才显示，查阅会留下记录。', en: 'It is shown once you open it, and your look is recorded.' }

const nobody = {
  title: { zh: '现在没有别人能同意', en: 'Nobody else can agree now' },
  because: {
    zh: '重要的事由两个人办理。请上级为另一名同志授予岗位；第二名安全管理员由运维人员设立。',
    en: 'What matters takes two people. Ask the superior to give a post to another person; a second security administrator is set up by who runs the machine.',
  },
}

/** Notifies approvers of new requests and requesters of decisions, and retracts notifications that no longer apply. */
export const tellAgreements: Projection = {
  name: 'identity.tellAgreements',
  listens: ['platform.agreement.'],
  async apply(ctx, events) {
    for (const { type, county, subjectId } of events) {
      const asked = await ctx.find(sql<Agreement>`
        select id, operation, needs, node_id, path, about, account_id, by_name, concerns, fetched, reason
        from platform.agreement where county = ${county} and id = ${subjectId}`)
      if (asked === undefined) continue
      if (type.endsWith('.asked')) {
        const common = { kind: 'identity.toAgree', href: '/agreements', body: asked.about, once: `${type}:${subjectId}` }
        const node = { id: asked.nodeId, path: asked.path, name: '', above: await agenciesAbove(ctx, asked.path) }
        const others = await listAlternateApprovers(ctx, node, asked.needs, { accounts: [asked.accountId, ...asked.concerns] }, isOffice)
        if (others.length === 0) await notifyAll(ctx, [asked.accountId], { ...common, ...nobody })
        await notifyAll(ctx, others, {
          ...common,
          ...(ctx.hooks.find(auditedApprovalsHook, asked.operation) !== undefined && { body: untold }),
          title: { zh: `请您同意：${asked.byName}提出的一件事`, en: `Please decide on what ${asked.byName} asks for` },
          because: { zh: '重要的事由两个人办理，您负责这个范围。', en: 'What matters takes two people, and you answer for this place.' },
        })
        continue
      }
      await retractNotifications(ctx, [`platform.agreement.asked:${subjectId}`])
      if (type.endsWith('.withdrawn')) continue
      await tellOutcome(ctx, asked, type.endsWith('.agreed'))
    }
  },
  async reset() {},
}
