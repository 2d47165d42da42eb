/** Lists wishes, projects and agreements. No list has a resident's contact details. */
import type { QueryOf, ReturnsOf } from '#contract/operation'
import * as contract from '#contract/public-services/partnerships'
import { holds } from '#contract/roles'
import { loadListedAnswers } from '#modules/core/cases'
import { findPlaces, placeName, placesWithin } from '#modules/directory/agencies'
import { type Context, createMatcher, listPage, type Node, type RawBuilder, type Services, slicePage, sql, type TableRow } from '#platform'
import { type Answers, getAttachedFiles, isChosen } from '#procedures'
import { findProcedure, findRegister } from '#procedures/definitions'
import { isWithinReach } from './wishes.ts'

type Page = ReturnsOf<typeof contract.listPartnerships>
type Row = Page['items'][number]
type Search = Omit<QueryOf<typeof contract.listWishes>, 'county'>
type CaseRow = Pick<TableRow<'cases.case'>, 'id' | 'county' | 'procedure' | 'version' | 'state' | 'openedOn' | 'late'> &
  Pick<Row, 'due' | 'openAt' | 'mayClaim'> & { ownerName: string; receivedBy: string }

const statesByStage: Record<Row['stage'], string[]> = {
  REVIEW: ['POSTED', 'UNCLAIMED', 'NEEDED', 'REPORTED'],
  OPEN: ['OPEN', 'ASKED'],
  ACTIVE: ['CLAIMED', 'DELIVERED', 'DOING', 'HEARING', 'REVIEW', 'AGREED'],
  DONE: ['FULFILLED', 'RATED', 'OVER'],
  STOPPED: ['DROPPED', 'WITHDRAWN', 'REFUSED'],
}

const textOf = (answer: unknown): string => (isChosen(answer) ? answer.name : typeof answer === 'string' ? answer : '')

/** @param providers the names of the units that offer resources, by id */
function toRow(
  { county: _county, version, state, ownerName, receivedBy, ...row }: CaseRow,
  answers: Answers,
  providers: Map<string, string>,
): Row {
  const { what, terms, kind, community, unit, resource, contact, until } = answers
  const isAgreement = row.procedure === 'co-building'
  // A declined project keeps its last resource.
  const provider = isChosen(resource) && state !== 'NEEDED' ? providers.get(resource.organisationId) : undefined
  // A unit that was taken off the work does not see another's result.
  const parties = [null, receivedBy, ...[community, unit, resource].flatMap((party) => (isChosen(party) ? party.organisationId : []))]
  const { result, photos, spent } = parties.includes(row.openAt) ? answers : {}
  return {
    ...row,
    title: textOf(what ?? terms),
    category: findRegister('resources')?.fields['kind']?.options?.[textOf(kind)] ?? null,
    communityName: isAgreement ? textOf(community) : ownerName,
    unitName: isAgreement ? ownerName : (provider ?? textOf(unit)),
    stage: contract.partnershipStages.find((stage) => statesByStage[stage].includes(state)) ?? 'ACTIVE',
    stateWords: findProcedure(row.procedure, version)?.states[state]?.words ?? { zh: '', en: '' },
    result: textOf(result),
    photos: getAttachedFiles({ photos }),
    spent: typeof spent === 'number' ? spent : null,
    contact: isAgreement ? textOf(contact) : '',
    until: textOf(until) || null,
  }
}

/** SQL expressions on `cases.case k`. */
type Selection = Record<'condition' | 'openAt' | 'mayClaim', RawBuilder<unknown>>

async function listRows(ctx: Context, services: Services, { condition, openAt, mayClaim }: Selection, search: Search): Promise<Page> {
  const { stage, category, q = '' } = search
  const matches = createMatcher(q)
  const searchesAnswers = q !== '' || category !== undefined
  const { items: cases, next } = await listPage(ctx, searchesAnswers ? { limit: contract.maxSearchedCases } : search, {
    columns: sql<CaseRow>`k.id, k.county, k.procedure, k.version, k.state, k.opened_on, k.late, k.due_on as due, k.received_by,
      ${placeName(sql`k.received_by`)} as owner_name, ${openAt} as open_at, ${mayClaim} as may_claim`,
    from: sql`cases.case k`,
    where: sql`${condition} and ${stage === undefined ? sql`true` : sql`k.state = any(${statesByStage[stage]}::text[])`}`,
    order: sql`k.opened_on desc, k.id`,
  })
  const answers = await loadListedAnswers(ctx, services, cases, ['kind', 'terms', 'unit', 'result', 'photos', 'spent'])
  const providerIds = [...answers.values()].flatMap(({ resource }) => (isChosen(resource) ? resource.organisationId : []))
  const providers = new Map((await findPlaces(ctx, [...new Set(providerIds)])).map(({ id, name }) => [id, name]))
  const rows = cases
    .filter(({ id }) => category === undefined || answers.get(id)?.['kind'] === category)
    .map((row) => toRow(row, answers.get(row.id) ?? {}, providers))
    .filter(({ title, communityName, unitName }) => matches({ names: [communityName, unitName], texts: [title] }))
  return searchesAnswers ? slicePage(rows, search) : { items: rows, next }
}

const isOnBoard = sql`k.procedure = 'wish' and k.shown_below = ''`

/** Lists the public wishes, newest first. The code of a prefecture or province selects all its counties. */
export async function listWishes(
  ctx: Context,
  services: Services,
  { county = '', ...search }: QueryOf<typeof contract.listWishes>,
): Promise<ReturnsOf<typeof contract.listWishes>> {
  const condition = sql`${isOnBoard} and starts_with(k.county, ${county.replace(/(00)+$/, '')})`
  const page = await listRows(ctx, services, { condition, openAt: sql`null`, mayClaim: sql`false` }, search)
  // Parsing drops the columns that are only for offices.
  return contract.listWishes.returns.parse(page)
}

/** Lists an office's needs, projects or agreements, newest first, with those of the lower levels whose cases the caller may open. */
export async function listPartnerships(
  ctx: Context,
  services: Services,
  node: Node,
  { list, source, view, ...search }: QueryOf<typeof contract.listPartnerships>,
): Promise<Page> {
  const offices = holds(ctx.post.role, 'take:case') ? placesWithin(node) : sql`${node.id}::uuid`
  const mayClaim = sql`(${isOnBoard} and k.state = 'OPEN' and ${(await isWithinReach(ctx, node)).condition})`
  const caseIds =
    view === 'waiting'
      ? sql`select case_id from cases.turn where node_id = ${node.id} and done_on is null`
      : sql`select case_id from cases.turn where first and node_id in (${offices}) union all select k.id from cases.case k where ${mayClaim}`
  const codes = list === 'agreements' ? ['co-building'] : source === undefined ? ['wish', 'project'] : [source]
  const condition = sql`k.id in (${caseIds}) and k.procedure = any(${codes}::text[])
    and ${list === 'projects' ? sql`k.state = any(${[...statesByStage.ACTIVE, ...statesByStage.DONE]}::text[])` : sql`true`}`
  const openAt = sql`(select t.node_id from cases.turn t where t.county = k.county and t.case_id = k.id and t.node_id in (${offices})
    order by t.node_id = ${node.id} desc, t.node_id = k.received_by desc, t.since desc limit 1)`
  return listRows(ctx, services, { condition, openAt, mayClaim }, search)
}
