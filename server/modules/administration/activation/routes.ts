import { searchAgencies } from '#modules/directory/agencies'
import * as contract from '#contract/administration/activation'
import type { BodyOf, QueryOf } from '#contract/operation'
import { searchOrganisations } from '#modules/directory/organisations'
import {
  type Context,
  done,
  handle,
  handleAuditedRead,
  handleInSteps,
  hasPhoneKeySql,
  invalidCursor,
  isId,
  listApproved,
  matchesSearch,
  pageBy,
  type RouteHandler,
  type Services,
  sql,
} from '#platform'
import { activate, activateWithPhoneKey, checkCode } from './activate.ts'
import { findCandidates } from './candidates.ts'
import { issueCodes, reset } from './issue.ts'
import { link } from './link.ts'
import { getPlace, listPeople, type Person, presentPerson, seesAgencies } from './people.ts'
import { findDueIds, needsCodeForNewPhone } from './phoneChanges.ts'
import { needsCodeForPost } from './postHolders.ts'
import { resetPhoneKey } from './resetPhoneKey.ts'

const placesShown = 15
const reasons = { PHONE_CHANGED: needsCodeForNewPhone, HOLDS_POST: needsCodeForPost }

function after(cursor: string | undefined) {
  if (cursor === undefined) return sql`true`
  const [path = '', id] = cursor.split('~')
  if (!/^[\da-z/]+$/.test(path) || !isId(id)) throw invalidCursor()
  return sql`(path, id) > (${path}, ${id}::uuid)`
}

async function list(
  ctx: Context,
  services: Services,
  { placeId, q, state, reason, cursor, limit }: QueryOf<typeof contract.listActivationPeople>,
) {
  const place = await getPlace(ctx, services, placeId)
  const where = sql`${after(cursor)} and ${matchesSearch({ names: [sql`name`] }, q)} and ${state === undefined ? sql`true` : sql`state = ${state}`}
    and ${state === 'IN_USE' ? sql`holds_post` : sql`true`} and ${reason === undefined ? sql`true` : reasons[reason]}`
  const ids = reason === 'PHONE_CHANGED' ? await findDueIds(ctx) : await findCandidates(ctx, place, q, state)
  const people = await listPeople(ctx, place, where, limit + 1, ids)
  const { items, next } = pageBy(people, limit, ({ path, id }) => `${path}~${id}`)
  const approved = (await listApproved(ctx, contract.issueActivationCodes.id)).map(({ id, about, askedSealed }) => {
    const { body } = JSON.parse(services.secrets.open(askedSealed)) as { body: BodyOf<typeof contract.issueActivationCodes> }
    return { id, about, personIds: body.personIds ?? [], validDays: body.validDays }
  })
  const withKeys = await ctx.query(sql<{ id: string }>`
    select a.id from platform.account a where a.id = any(${items.flatMap(({ accountId }) => accountId ?? [])}::uuid[]) and ${hasPhoneKeySql}`)
  const present = (person: Person) => ({
    ...presentPerson(services, person),
    ...(withKeys.some(({ id }) => id === person.accountId) && { hasPhoneKey: true as const }),
  })
  return { items: items.map(present), next, approved }
}

export const routes = (services: Services): RouteHandler[] => [
  handleAuditedRead(contract.listActivationPeople, services, (ctx, { query }) => list(ctx, services, query)),
  handle(contract.listActivationPlaces, async (ctx, { query: { q } }) => {
    const organisations = q === '' ? [ctx.post.node] : (await searchOrganisations(ctx, ctx.scope, { q, limit: placesShown })).items
    const agencies = seesAgencies(ctx) ? await searchAgencies(ctx, ctx.scope, q, placesShown) : []
    return { items: [...organisations, ...agencies].map(({ id, name }) => ({ id, name })) }
  }),
  // With chosen people the place is irrelevant; leaving it out makes an approved request repeatable from the list.
  handle(contract.issueActivationCodes, (ctx, { body: { personIds, placeId, validDays } }) =>
    issueCodes(ctx, services, personIds === undefined ? { placeId, validDays } : { personIds, validDays }),
  ),
  handle(contract.resetAccount, (ctx, { params, body }) => done(reset(ctx, services, params.personId, body))),
  handle(contract.resetPhoneKey, (ctx, { params, body }) => done(resetPhoneKey(ctx, services, params.personId, body))),
  handle(contract.linkMemberAccount, (ctx, { params }) => done(link(ctx, services, params.personId))),
  handleInSteps(contract.activate, (call, within) => activate(services, call, within)),
  handle(contract.checkActivationCode, (ctx, call) => checkCode(ctx, services, call)),
  handleInSteps(contract.activateWithPhoneKey, (call, within) => activateWithPhoneKey(services, call, within)),
]
