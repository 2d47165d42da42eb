/**
 * The lifecycle of a scheme, from draft to publication. Each change creates a new version (edition). Only a draft may have faults, because
 * units can see the scheme in later states. Changing a published scheme reopens the consultation. The scheme is locked once the first
 * session begins.
 */
import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { schemeText } from '#contract/appraisal/schemeTexts'
import type { BodyOf } from '#contract/operation'
import type * as contract from '#contract/appraisal/schemes'
import { directlyBelow } from '#modules/directory/organisations'
import { domainError, type Context, DomainError, insert, type Node, Scope, checkIdempotency, sql, update, validationError } from '#platform'
import { dayOf, calculateScore, type LocalizedText } from '#rules'
import { openConsultation, retractCommentRequests, notifyUnits } from './comments.ts'
import { FactReader } from '../facts.ts'
import { describeSchemeChanges, formatSchemeFault } from './validate.ts'
import { measureWithScheme } from '../measure.ts'
import { type Assessment, getAssessment, assessmentRuleContext } from '../read.ts'
import { standardScheme } from './defaultScheme.ts'
import { listSchemeUnits, type SchemeProgress, loadSchemeProgress } from './progress.ts'

interface Unit {
  id: string
  name: string
  areaCode: string
  path: string
}

/** The same limit as in `putScheme`. */
const maxUnits = 200

const reloadProgress = async (ctx: Context, office: Node, id: string) => loadSchemeProgress(ctx, await getAssessment(ctx, office, id))

/** Finds the latest published assessment before the given year. */
const findPreviousAssessment = (ctx: Context, office: Node, year: number) =>
  ctx.find(sql<Assessment>`
    select * from assessments.assessment where county = ${office.county} and organisation_id = ${office.id} and year < ${year}
      and state not in ('DRAFT', 'CONSULTING') order by year desc limit 1`)

const addUnits = (ctx: Context, county: string, assessmentId: string, units: readonly Unit[]) =>
  ctx.query(
    insert(
      'assessments.session',
      units.map(({ id, name, areaCode, path }) => ({ county, id: randomUUID(), assessmentId, unitId: id, unitName: name, areaCode, path })),
    ),
  )

function insertEdition(ctx: Context, { county, id, path, title, scheme }: Assessment, number: number, changes: readonly LocalizedText[]) {
  const by = { accountId: ctx.account.id, byName: ctx.account.name, at: ctx.now }
  return ctx.query(insert('assessments.edition', { county, assessmentId: id, number, path, title, scheme, changes, ...by }))
}

/**
 * Creates a draft assessment whose units are the office's direct child organisations.
 * @throws DomainError INVALID, ID_TAKEN, YEAR_TAKEN, NO_FORMER
 */
export async function createDraftAssessment(
  ctx: Context,
  office: Node,
  id: string,
  { year, from }: BodyOf<typeof contract.draftAssessment>,
): Promise<SchemeProgress> {
  const { county } = office
  const existing = await ctx.query(sql<Assessment>`
    select * from assessments.assessment where county = ${county} and (id = ${id} or (organisation_id = ${office.id} and year = ${year}))`)
  if (
    checkIdempotency(
      existing.find((each) => each.id === id),
      { organisationId: office.id },
      { year },
    ) !== undefined
  )
    return reloadProgress(ctx, office, id)
  if (existing.length > 0)
    throw domainError(
      'YEAR_TAKEN',
      `${year}年度考核已存在，每年限一次。`,
      `An assessment for ${year} already exists. Only one is allowed per year.`,
    )
  if (Math.abs(year - Number(dayOf(ctx.now).slice(0, 4))) > 1)
    throw validationError('INVALID', 'body.year', '考核年度仅可选择去年、今年或明年。', 'Select last year, this year or next year.')
  const former = from === 'FORMER' ? await findPreviousAssessment(ctx, office, year) : undefined
  if (from === 'FORMER' && former === undefined)
    throw domainError('NO_FORMER', '暂无已发布的方案，请从模板创建。', 'No scheme has been published. Create one from the template.')
  const title = former?.title.replace(String(former.year), String(year)) ?? `${year}年度基层党建考核`
  const organisation = { organisationId: office.id, organisationName: office.name, path: office.path }
  await ctx.query(
    insert('assessments.assessment', {
      county,
      id,
      ...organisation,
      year,
      title,
      state: 'DRAFT',
      scheme: former?.scheme ?? standardScheme,
    }),
  )
  const below = await ctx.query(sql<Unit>`
    select id, short_name as name, area_code, path from (${directlyBelow([office.id])}) o where kind <> 'GROUP' order by area_code, short_name limit ${maxUnits}`)
  await addUnits(ctx, county, id, below)
  const changeNote = former
    ? { zh: `沿用“${former.title}”`, en: `Copied from “${schemeText(former.title).en}”` }
    : { zh: '从模板创建', en: 'Created from the template' }
  await insertEdition(ctx, await getAssessment(ctx, office, id), 1, [changeNote])
  ctx.happened('assessments.scheme.saved', office, id)
  return reloadProgress(ctx, office, id)
}

/** @throws DomainError SCHEME_LOCKED */
function assertNotBegun({ state }: Assessment): void {
  if (state === 'BEGUN' || state === 'CLOSED')
    throw domainError('SCHEME_LOCKED', '考核已开始，方案不可修改。', 'The assessment has started. The scheme cannot be changed.')
}

/** @throws DomainError SCHEME_FAULTY, with one field error per fault */
function assertNoFaults({ assessment: { scheme }, faults }: SchemeProgress): void {
  const messages = faults.map((fault) => ({ ...fault, says: formatSchemeFault(scheme, fault) }))
  if (messages[0] === undefined) return
  const fields = messages.map(({ place, field, says }) => ({
    path: place === null ? `body.scheme.${field}` : `body.scheme.indicators.${place}.${field}`,
    message: `${says.zh} / ${says.en}`,
  }))
  throw new DomainError('SCHEME_FAULTY', { sentence: messages[0].says, fields })
}

/**
 * Loads the organisations to add as units. Each must be active and below the office, and no unit may contain another.
 * @throws DomainError INVALID
 */
async function loadNewUnits(
  ctx: Context,
  office: Node,
  ids: readonly string[],
  staying: readonly Omit<Unit, 'areaCode'>[],
): Promise<Unit[]> {
  const units = await ctx.query(sql<Unit>`
    select id, short_name as name, area_code, path from organisations.organisation
    where id = any(${ids}::uuid[]) and id <> ${office.id} and ${new Scope(office.path).covers(sql`path`)} and kind <> 'GROUP' and dissolved_on is null`)
  if (units.length < ids.length)
    throw validationError(
      'INVALID',
      'body.unitIds',
      '仅可考核现有的下级党组织，不含本级。',
      'Only active subordinate organisations can be assessed.',
    )
  const all = [...staying, ...units]
  for (const one of all) {
    const above = all.find(({ id, path }) => id !== one.id && one.path.startsWith(path))
    if (above === undefined) continue
    const [zh, en] = [
      `${one.name}的记录已计入${above.name}，请选择其一。`,
      `The records of ${one.name} count for ${above.name}; choose one of them.`,
    ]
    throw validationError('INVALID', 'body.unitIds', zh, en)
  }
  return units
}

/**
 * Saves the title, scheme and units as a new edition, if any of them changed.
 * @throws DomainError NOT_FOUND, INVALID, STALE_VERSION, SCHEME_LOCKED, SCHEME_FAULTY, WRONG_STATE
 */
export async function saveScheme(
  ctx: Context,
  office: Node,
  id: string,
  input: BodyOf<typeof contract.putScheme>,
): Promise<SchemeProgress> {
  const { title, scheme, unitIds } = input
  const before = await getAssessment(ctx, office, id, { lock: true })
  const [progress, units] = await Promise.all([loadSchemeProgress(ctx, before), listSchemeUnits(ctx, before)])
  const [staying, removedUnits] = [units.filter((unit) => unitIds.includes(unit.id)), units.filter((unit) => !unitIds.includes(unit.id))]
  const added = [...new Set(unitIds)].filter((unitId) => !staying.some((unit) => unit.id === unitId))
  const addedUnits = await loadNewUnits(ctx, office, added, staying)
  const changes = describeSchemeChanges({ ...before, units }, { title, scheme, units: [...staying, ...addedUnits] })
  if (changes.length === 0) return progress
  assertNotBegun(before)
  if (input.edition !== progress.edition) throw new DomainError('STALE_VERSION')
  const drawn = removedUnits.find(({ isDrawn, isEnded }) => isDrawn && !isEnded)
  if (drawn !== undefined)
    throw domainError(
      'WRONG_STATE',
      `${drawn.name}已安排专家组或场次，不可移除。`,
      `${drawn.name} has a panel or session and cannot be removed.`,
    )
  const [{ county, state }, edition, after] = [before, progress.edition + 1, { ...before, title, scheme }]
  await ctx.query(
    sql`delete from assessments.session where county = ${county} and id = any(${removedUnits.map((unit) => unit.sessionId)}::uuid[])`,
  )
  await addUnits(ctx, county, id, addedUnits)
  await ctx.query(update('assessments.assessment', { county, id }, { title, scheme }))
  await insertEdition(ctx, after, edition, changes)
  ctx.happened('assessments.scheme.saved', office, id)
  if (state === 'DRAFT') return reloadProgress(ctx, office, id)
  assertNoFaults(await loadSchemeProgress(ctx, after))
  const differs = !isDeepStrictEqual(before.scheme, scheme)
  if (addedUnits.length > 0 || (differs && state === 'PUBLISHED')) await openConsultation(ctx, after, edition)
  if (differs)
    await notifyUnits(ctx, after, {
      kind: 'assessments.changed',
      title: { zh: `“${title}”方案已修改`, en: `The scheme of “${schemeText(title).en}” was changed` },
      body: { zh: changes.map(({ zh }) => zh).join('；'), en: changes.map(({ en }) => en).join('; ') },
      once: `assessments.changed:${edition}`,
    })
  return reloadProgress(ctx, office, id)
}

/**
 * Locks the assessment and checks that `edition` is current and has no faults.
 * @throws DomainError NOT_FOUND, SCHEME_LOCKED, STALE_VERSION, SCHEME_FAULTY
 */
async function lockValidEdition(ctx: Context, office: Node, id: string, edition: number) {
  const assessment = await getAssessment(ctx, office, id, { lock: true })
  const progress = await loadSchemeProgress(ctx, assessment)
  assertNotBegun(assessment)
  if (edition !== progress.edition) throw new DomainError('STALE_VERSION')
  assertNoFaults(progress)
  return { assessment, work: progress, isThis: sql`county = ${office.county} and assessment_id = ${id} and number = ${edition}` }
}

/** Scores the previous year's records with this edition and with the previous scheme. The totals include no panel marks. */
export async function simulateEdition(ctx: Context, office: Node, id: string, edition: number): Promise<SchemeProgress> {
  const { assessment, isThis } = await lockValidEdition(ctx, office, id, edition)
  const [year, when, former] = [
    assessment.year - 1,
    assessmentRuleContext(assessment),
    await findPreviousAssessment(ctx, office, assessment.year),
  ]
  const simulation: SchemeProgress['simulation'] = { year, formerTitle: former?.title ?? null, units: [] }
  for (const { sessionId, name, path } of await listSchemeUnits(ctx, assessment)) {
    const records = new FactReader(ctx, path, year)
    const measured = await measureWithScheme(assessment.scheme, records)
    const was = former && calculateScore(former.scheme, await measureWithScheme(former.scheme, records), [], when)
    const reckoning = calculateScore(assessment.scheme, measured, [], when)
    simulation.units.push({ sessionId, name, measured, reckoning, former: was ? { total: was.total, band: was.band } : null })
  }
  await ctx.query(sql`update assessments.edition set simulation = ${JSON.stringify(simulation)}::jsonb where ${isThis}`)
  ctx.happened('assessments.scheme.simulated', office, id)
  return reloadProgress(ctx, office, id)
}

/** Opens the consultation on a draft. Idempotent. */
export async function startConsultation(ctx: Context, office: Node, id: string, edition: number): Promise<SchemeProgress> {
  const { assessment, work } = await lockValidEdition(ctx, office, id, edition)
  if (assessment.state !== 'DRAFT') return work
  await openConsultation(ctx, assessment, edition)
  ctx.happened('assessments.scheme.opened', office, id)
  return reloadProgress(ctx, office, id)
}

/**
 * Publishes the scheme and notifies the units.
 * @throws DomainError WRONG_STATE, naming the step that must come first
 */
export async function publishEdition(ctx: Context, office: Node, id: string, edition: number): Promise<SchemeProgress> {
  const { assessment, work, isThis } = await lockValidEdition(ctx, office, id, edition)
  const { next } = work
  if (next === null) return work
  if (next.step !== 'PUBLISH') throw domainError('WRONG_STATE', next.says.zh, next.says.en)
  await ctx.query(update('assessments.assessment', { county: office.county, id }, { state: 'PUBLISHED' }))
  await ctx.query(sql`update assessments.edition set published_at = ${ctx.now} where ${isThis}`)
  await retractCommentRequests(ctx, assessment)
  await notifyUnits(ctx, assessment, {
    kind: 'assessments.published',
    title: { zh: `“${assessment.title}”方案已发布`, en: `The scheme of “${schemeText(assessment.title).en}” is published` },
    body: { zh: '可随时查看指标完成情况，无需准备材料。', en: 'You can view your progress at any time. No materials are required.' },
    once: `assessments.published:${edition}`,
  })
  ctx.happened('assessments.scheme.published', office, id)
  return reloadProgress(ctx, office, id)
}
