/**
 * Reads published cases (those in a state marked `shown`). Also lists and validates the options of choice fields, such as register entries
 * and published cases.
 */
import { agenciesAbove, agencyId, findPlaces, placeName, searchAgencies } from '#modules/directory/agencies'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { holds, isAgency } from '#contract/roles'
import type * as contract from '#contract/core/publicCases'
import { activeNotices } from '#modules/core/exchange'
import { searchOrganisations, superiorsOf, ancestorsOf } from '#modules/directory/organisations'
import {
  type Context,
  createMatcher,
  DomainError,
  exemptFromQuota,
  isId,
  pageBy,
  Scope,
  type Services,
  sql,
  validationError,
} from '#platform'
import {
  type Answers,
  getCaseTitle,
  type CompiledCondition,
  type Field,
  getAttachedFiles,
  type Form,
  isChosen,
  isOffice,
  isPerson,
  list,
  permissionOf,
  type Procedure,
} from '#procedures'
import { findProcedure, procedures } from '#procedures/definitions'
import { findSelectableEntry, listSelectableEntries } from '#modules/directory/registers'
import { addDays, formatDay } from '#rules'
import { resolveAreaCode } from '#modules/directory/areas'
import { belongsToLocalArea } from './community.ts'
import { choicesHook } from './choiceProviders.ts'
import { getProcedureDefinition, latestAnswers, readCaseDetail } from './caseDetail.ts'
import { decodeDateCursor, loadListedAnswers } from './list.ts'

type Keys = Pick<Services, 'secrets'>
type PublicCase = ReturnsOf<typeof contract.listShown>['items'][number]

interface PublicCaseRow {
  id: string
  county: string
  procedure: string
  version: number
  state: string
  organisationId: string
  organisationName: string
  on: string
  /** Selected only to order lists. */
  shownAt?: string
  until: string | null
  /** Set only for notices released from the intranet, which are listed together with the cases. */
  title: string | null
}

/** SQL: true if case `k` is published to the caller. A case about another case is hidden when that one is retracted. */
export const isPublishedToCaller = sql`starts_with(coalesce(current_setting('app.scope', true), ''), k.shown_below)
  and not exists (select from cases.case a where a.id = k.about_id and a.shown_below is null)`
const columns = sql`k.id, k.county, k.procedure, k.version, k.state, k.received_by as "organisationId", ${placeName(sql`k.received_by`)} as "organisationName", k.shown_on as "on", k.due_on as until, null as title`

const notice = { code: 'released-notice', words: { zh: '公示', en: 'Public notice' }, state: { zh: '', en: '' } }
const noticeColumns = sql`n.id, n.county, ${notice.code}::text as procedure, 1 as version, '' as state, n.organisation_id, ${placeName(sql`n.organisation_id`)} as "organisationName", n.from_on as "on", n.until_on as until, n.title`

/** Returns the codes of the county, its prefecture and the province. */
export const countyAndAncestors = (county: string): string[] => [county, `${county.slice(0, 4)}00`, `${county.slice(0, 2)}0000`]

/** Filters answers for public readers. Keeps people's names, and removes their personal numbers and all internal forms. */
function publicAnswers(defined: Procedure<CompiledCondition>, answers: Answers): Answers {
  const open = Object.entries(defined.forms).flatMap(([name, form]) => (defined.inner?.includes(name) === true ? [] : Object.entries(form)))
  const types = new Map(open.map(([key, { type }]) => [key, type]))
  return Object.fromEntries(
    Object.entries(answers).flatMap(([key, value]) => {
      const type = types.get(key)
      if (type === undefined || type === 'account' || defined.tells?.includes(key) === false) return []
      return [[key, isPerson(value) ? { name: value.name, identityNumber: '', phone: '' } : value]]
    }),
  )
}

function serializePublicCase({ state, title, ...row }: PublicCaseRow, answers: Answers): PublicCase {
  const { county: _county, shownAt: _shownAt, ...publicCase } = row
  if (title !== null) return { ...publicCase, words: notice.words, column: notice.words, state: notice.state, name: title, said: {} }
  const defined = getProcedureDefinition(row.procedure, row.version)
  const listed = new Set(Object.values(defined.forms).flatMap((form) => Object.keys(form).filter((key) => form[key]?.listed === true)))
  const values = Object.fromEntries(Object.entries(publicAnswers(defined, answers)).filter(([key]) => listed.has(key)))
  const [column = defined.words] = Object.values(defined.forms).flatMap((form) =>
    Object.entries(form).flatMap(([key, { type, options }]) => (type === 'one of' ? (options?.[String(values[key])] ?? []) : [])),
  )
  return {
    ...publicCase,
    words: defined.words,
    column,
    state: defined.states[state]?.words ?? defined.words,
    name: getCaseTitle(defined, values),
    said: values,
  }
}

/** Procedures in the main public list. Cases about another published case are listed with that case instead. */
const standaloneProcedures = procedures.flatMap(({ code, forms, opens }) =>
  Object.values(forms[opens.form] ?? {}).some(({ among }) => among !== undefined && 'shown' in among) ? [] : [code],
)

/**
 * SQL: true if case `k` is fully public and comes from this area or one above it. The result does not depend on the user signed in on a
 * public screen.
 */
const isPostedAt = (
  area: string,
) => sql`k.shown_below = '' and k.county = any(${countyAndAncestors(area.slice(0, 6))}::text[]) and not exists (
  select from (select area_code from organisations.organisation where id = k.received_by union all select area_code from agencies.agency where id = k.received_by) p
  where p.area_code not like '%000000' and p.area_code not in (${area}, ${`${area.slice(0, 9)}000`}))`

const queryPublicCases = async (
  ctx: Context,
  { procedure, except, county, area, postedAt, about, cursor, limit }: QueryOf<typeof contract.listShown>,
): Promise<PublicCaseRow[]> => {
  const areaKey = area && (await resolveAreaCode(ctx, area))
  const [day, id] = cursor === undefined ? [] : decodeDateCursor(cursor)
  const around = county ?? postedAt?.slice(0, 6)
  // Notices have no time of day, so they come last within their day.
  const [dayOnly, shownAt] = [sql`'epoch'::timestamptz`, sql`coalesce(k.shown_at, 'epoch')`]
  const position = sql`(${day}::date, coalesce((select max(shown_at) from cases.case where id = ${id}), ${dayOnly}), ${id}::uuid)`
  return ctx.query(sql<PublicCaseRow>`
    (select ${columns}, ${shownAt} as shown_at from cases.case k
    where ${isPublishedToCaller} and k.procedure = any(${procedure !== undefined ? [procedure] : about === undefined ? standaloneProcedures : procedures.map(({ code }) => code)}::text[])
      and ${except === undefined ? sql`true` : sql`k.procedure <> all(${except.split(',')}::text[])`}
      and ${county === undefined ? sql`true` : sql`(k.shown_below <> '' or k.county = any(${countyAndAncestors(county)}::text[]))`}
      and ${areaKey === undefined ? sql`true` : belongsToLocalArea(areaKey)}
      and ${postedAt === undefined ? sql`true` : isPostedAt(postedAt)}
      and ${about === undefined ? sql`true` : sql`k.about_id = ${about}`}
      and ${day === undefined ? sql`true` : sql`(k.shown_on, ${shownAt}, k.id) < ${position}`}
    order by k.shown_on desc, ${shownAt} desc, k.id desc limit ${limit + 1})
    union all select ${noticeColumns}, ${dayOnly} from ${activeNotices} n
    where ${(procedure ?? area ?? about) === undefined}
      and ${around === undefined ? sql`true` : sql`n.county = any(${countyAndAncestors(around)}::text[])`}
      and ${day === undefined ? sql`true` : sql`(n.from_on, ${dayOnly}, n.id) < ${position}`}
    order by "on" desc, shown_at desc, id desc limit ${limit + 1}`)
}

/** Returns the ids of the newest cases published to the caller. */
export const listPublicCaseIds = async (ctx: Context, query: { limit: number; county?: string }): Promise<string[]> =>
  (await queryPublicCases(ctx, query)).slice(0, query.limit).map(({ id }) => id)

/** Lists the cases and notices published to the caller, newest first. */
export async function listPublicCases(
  ctx: Context,
  services: Keys,
  query: QueryOf<typeof contract.listShown>,
): Promise<ReturnsOf<typeof contract.listShown>> {
  const rows = await queryPublicCases(ctx, query)
  const { items, next } = pageBy(rows, query.limit, (last) => `${last.on}~${last.id}`)
  const values = await loadListedAnswers(
    ctx,
    services,
    items.filter(({ title }) => title === null),
  )
  return { items: items.map((row) => serializePublicCase(row, values.get(row.id) ?? {})), next }
}

/** Lists the procedures that can be opened about a published case of this procedure. */
const listFollowUpProcedures = ({ caller: { post } }: Context, code: string): ReturnsOf<typeof contract.getShown>['leads'] =>
  procedures.flatMap((defined) => {
    const { forms, opens, sides, invites: words = defined.words, area = 'services' } = defined
    const [field] = Object.entries(forms[opens.form] ?? {}).find(([, { among }]) => among && 'shown' in among && among.shown === code) ?? []
    if (field === undefined) return []
    const by = list(opens.by).map((name) => sides[name])
    const begins = post !== null && by.some((side) => isOffice(side) && holds(post.role, permissionOf(side), true))
    return [{ procedure: defined.code, words, area, field, own: by.some((side) => !isOffice(side)), begins }]
  })

/** @throws DomainError NOT_FOUND if the case is not published to the caller */
export async function getPublicCase(ctx: Context, services: Keys, id: string): Promise<ReturnsOf<typeof contract.getShown>> {
  const { text, ...row } = await ctx.get(sql<PublicCaseRow & { text: string | null }>`
    select ${columns}, null as text from cases.case k where k.id = ${id} and ${isPublishedToCaller}
    union all select ${noticeColumns}, n.text from ${activeNotices} n where n.id = ${id} limit 1`)
  if (text !== null) return { ...serializePublicCase(row, {}), text, forms: {}, leads: [] }
  const { defined, rows } = await readCaseDetail(ctx, services, sql`k.county = ${row.county} and k.id = ${id}`)
  const answers = latestAnswers(defined, rows)
  const publicCase = serializePublicCase(row, answers)
  const open = publicAnswers(defined, answers)
  const forms = Object.entries(defined.forms).map(([name, form]) => [name, pickFormAnswers(form, open)] as const)
  return {
    ...publicCase,
    forms: Object.fromEntries(forms.filter(([, values]) => Object.keys(values).length > 0)),
    leads: listFollowUpProcedures(ctx, defined.code),
  }
}

const pickFormAnswers = (form: Form<CompiledCondition>, answers: Answers): Answers =>
  Object.fromEntries(Object.entries(answers).filter(([key]) => Object.hasOwn(form, key)))

const findField = (code: string, key: string): Field<CompiledCondition> | undefined =>
  Object.values(findProcedure(code)?.forms ?? {}).flatMap((form) => form[key] ?? [])[0]

/** Builds a filter for register entries that name the caller in the given field, such as their own shifts. */
const callerNameFilter = (ctx: Context, { naming: key }: { naming?: string }) =>
  key === undefined ? undefined : { key, name: ctx.account.name }

type Choice = ReturnsOf<typeof contract.listChoices>['items'][number]

/** Lists the node of the caller's post, its descendants and its ancestors. */
async function listRelatedNodes(ctx: Context, q = ''): Promise<Choice[]> {
  const { post } = ctx.caller
  if (post === null) return []
  const { path } = post.node
  const scope = new Scope(path)
  const below = isAgency(post.node)
    ? searchAgencies(ctx, scope, q, 50)
    : searchOrganisations(ctx, scope, { q, limit: 50 }).then(({ items }) => items)
  const above = (await agenciesAbove(ctx, path)) ?? ancestorsOf(path, await superiorsOf(ctx, [path])).toReversed()
  const matches = createMatcher(q)
  const found = [...(await below), ...above.filter(({ name }) => matches({ names: [name] })).map((place) => ({ ...place, trail: '' }))]
  // Search returns full names, but a choice stores the short name.
  const places = new Map(
    (
      await findPlaces(
        ctx,
        found.map(({ id }) => id),
      )
    ).map(({ id, name }) => [id, name]),
  )
  return found.map(({ id, name, trail }) => ({ entryId: id, name: places.get(id) ?? name, organisationId: id, organisationName: trail }))
}

/** Finds an active node by id, if it is the caller's node, a descendant or an ancestor. */
async function findRelatedNode(ctx: Context, id: string): Promise<Pick<Choice, 'name' | 'organisationId'> | undefined> {
  const own = ctx.caller.post?.node.path
  const [place] = await findPlaces(ctx, [id])
  const isNear = place !== undefined && own !== undefined && (place.path.startsWith(own) || own.startsWith(place.path))
  return isNear && !place.ended ? { name: place.name, organisationId: id } : undefined
}

/** Returns the distinct items selected in the given fields. */
function selectedChoices(keys: readonly string[], answers: Answers): Choice[] {
  const chosen = keys.map((key) => answers[key]).filter(isChosen)
  return [...new Map(chosen.map((one) => [one.entryId, { ...one, organisationName: '' }])).values()]
}

/** Returns the organisation that owns the case, or else the node of the caller's post. */
const findSearchOrigin = async (ctx: Context, organisationId: string | null) =>
  organisationId === null ? ctx.caller.post?.node : (await findPlaces(ctx, [organisationId]))[0]

/**
 * Finds the station of the area in the caller's latest application, unless the caller works at an agency. Bookings record only a county, so
 * they rank last.
 */
async function findHomeStation(ctx: Context) {
  if (ctx.caller.post !== null && isAgency(ctx.caller.post.node)) return undefined
  const last = await ctx.find(sql<{ areaCode: string }>`
    select area_code from cases.case where applicant_id = ${ctx.account.personId} and organisation_id is null
    order by area_code like '%000000', opened_on desc, id limit 1`)
  return last && (await findPlaces(ctx, [agencyId(last.areaCode)]))[0]
}

/**
 * Lists the options of a choice field.
 * @throws DomainError NOT_FOUND if the field is not a choice field
 */
export async function listChoices(
  ctx: Context,
  services: Keys,
  { code, field }: { code: string; field: string },
  { county = ctx.caller.post?.node.county, q, caseId }: QueryOf<typeof contract.listChoices>,
): Promise<ReturnsOf<typeof contract.listChoices>> {
  const { among } = findField(code, field) ?? {}
  if (among === undefined) throw new DomainError('NOT_FOUND')
  const counties = county === undefined ? undefined : countyAndAncestors(county)
  if ('register' in among) {
    const { id, path } = ctx.caller.post?.node ?? {}
    const home = among.register === 'stations' ? await findHomeStation(ctx) : undefined
    const around = home === undefined ? counties : countyAndAncestors(home.county)
    // The caller's location is unknown, so they must search for a station by name.
    if (among.register === 'stations' && (around ?? q) === undefined) return { items: [] }
    const naming = callerNameFilter(ctx, among)
    if (naming !== undefined && id === undefined) return { items: [] }
    return {
      items: await listSelectableEntries(ctx, among.register, {
        counties: q !== undefined && (among.anywhere ?? home) !== undefined ? undefined : around,
        q,
        near: home?.path ?? path,
        of: naming === undefined ? undefined : id,
        naming,
      }),
    }
  }
  const matches = createMatcher(q)
  if ('found' in among || 'answered' in among) {
    const detail = caseId === undefined ? undefined : await readCaseDetail(ctx, services, sql`k.id = ${caseId} and k.procedure = ${code}`)
    if ('answered' in among)
      return { items: selectedChoices(among.answered, detail?.life.answers ?? {}).filter(({ name }) => matches({ names: [name] })) }
    const from = await findSearchOrigin(ctx, detail?.organisationId ?? null)
    return { items: (await ctx.hooks.find(choicesHook, among.found)?.(ctx, { from, answers: detail?.life.answers, q }, services)) ?? [] }
  }
  if ('places' in among) return { items: await listRelatedNodes(ctx, q) }
  const { items } = await listPublicCases(ctx, services, { procedure: among.shown, county, limit: 100 })
  const found = items.map(({ id: entryId, name, organisationId, organisationName }) => ({
    entryId,
    name,
    organisationId,
    organisationName,
  }))
  return { items: found.filter(({ name, organisationName }) => matches({ names: [name, organisationName] })) }
}

/** Finds the option with this id, if the caller may select it. */
async function findChoice(
  ctx: Context,
  services: Keys,
  among: NonNullable<Field['among']>,
  id: string,
  organisationId: string | null,
  before: Answers,
) {
  if ('answered' in among) return selectedChoices(among.answered, before).find(({ entryId }) => entryId === id)
  if ('register' in among) return findSelectableEntry(ctx, among.register, id, callerNameFilter(ctx, among))
  if ('places' in among) return findRelatedNode(ctx, id)
  if ('found' in among)
    return (
      await ctx.hooks.find(choicesHook, among.found)?.(
        ctx,
        { from: await findSearchOrigin(ctx, organisationId), answers: before, id },
        services,
      )
    )?.[0]
  const publicCase = await getPublicCase(ctx, services, id).catch(() => undefined)
  return publicCase?.procedure === among.shown ? publicCase : undefined
}

/**
 * Checks that the date entered for a shift is a day on which that shift runs.
 * @throws DomainError INVALID
 */
function assertShiftDate(form: Form<CompiledCondition>, answers: Answers, shift: string, until: string): void {
  const key = Object.keys(form).find((one) => form[one]?.dayOf === shift)
  if (key === undefined || answers[key] === until || answers[key] === addDays(until, -1)) return
  const { zh, en } = formatDay(until)
  throw validationError(
    'INVALID',
    `body.answers.${key}`,
    `该班次于${zh}结束，请填写当班日期。`,
    `This shift ends on ${en}. Enter the date of the shift.`,
  )
}

/**
 * Checks that each selected item exists and is available to the caller, and that newly attached files are the caller's own.
 * @param before the earlier answers; files already attached there may stay
 * @param organisationId the organisation that owns the case, if any
 * @throws DomainError INVALID naming the field
 */
export async function assertValidChoicesAndFiles(
  ctx: Context,
  services: Keys,
  form: Form<CompiledCondition>,
  answers: Answers,
  before: Answers = {},
  organisationId: string | null = null,
): Promise<void> {
  const attachedIds = new Set(getAttachedFiles(before).map(({ fileId }) => fileId))
  for (const [key, { among }] of Object.entries(form)) {
    const chosen = answers[key]
    const added = getAttachedFiles({ chosen }).flatMap(({ fileId }) => (attachedIds.has(fileId) ? [] : [fileId]))
    if (added.length > 0) {
      const own = !added.every(isId)
        ? []
        : await ctx.query(sql`
            select id from platform.file where id = any(${added}::uuid[]) and account_id = ${ctx.caller.account?.id ?? null}`)
      if (own.length < new Set(added).size)
        throw validationError('INVALID', `body.answers.${key}`, '文件不存在，请重新上传。', 'File not found. Upload it again.')
      if (form[key]?.pages === true && ctx.caller.post && isAgency(ctx.caller.post.node)) await exemptFromQuota(ctx, added)
    }
    if (among === undefined || !isChosen(chosen)) continue
    if (Object.entries(form).some(([other]) => other < key && isChosen(answers[other]) && answers[other].entryId === chosen.entryId))
      throw validationError('INVALID', `body.answers.${key}`, `“${chosen.name}”已选择，请勿重复。`, `“${chosen.name}” is already selected.`)
    const found = isId(chosen.entryId) ? await findChoice(ctx, services, among, chosen.entryId, organisationId, before) : undefined
    const isTheirs = !('naming' in among) || chosen.organisationId === organisationId
    if (found !== undefined && 'until' in found && typeof found.until === 'string') assertShiftDate(form, answers, key, found.until)
    if (found?.name === chosen.name && found.organisationId === chosen.organisationId && isTheirs) continue
    throw validationError(
      'INVALID',
      `body.answers.${key}`,
      '该选项已失效，请重新选择。',
      'This option is no longer available. Select another.',
    )
  }
}
