/** The assessing office's steps in the secretaries' appraisal (述职评议): before, during and after the meeting. */
import type { z } from 'zod'
import {
  type Appraisal,
  appraisalStates,
  type BandVotes,
  type moveAppraisal,
  type putAppraisal,
  type putComment,
  type SecretaryReport,
} from '#contract/appraisal/appraisals'
import { bands } from '#contract/appraisal/assessments'
import { boxOfAppraisal } from '#contract/party-life/ballots'
import type { BodyOf } from '#contract/operation'
import { memberNamesOf } from '#modules/directory/members'
import { seatsOf } from '#modules/directory/organisations'
import {
  accountsOf,
  domainError,
  type Context,
  DomainError,
  fewNames,
  hashOf,
  isOneOf,
  assertState,
  type Node,
  put,
  save,
  checkIdempotency,
  sql,
  update,
  validationError,
} from '#platform'
import type { Box, Boxes } from '#modules/party-life/reviews'
import { ballotsToCount, reckon } from '#rules'
import { tellOfAppraisal } from './tasks.ts'
import { measure } from '../measure.ts'
import { type Assessment, type Session, sessionsOf, whenOf } from '../read.ts'

export type Report = z.output<typeof SecretaryReport>
type Votes = z.output<typeof BandVotes>
type State = (typeof appraisalStates)[number]
export interface Stored {
  state: State
  focus: string
  meetsOn: string
  contentHash: Buffer
  ballots: number
  version: number
}
type Of = Pick<Assessment, 'county' | 'id'>

export const ofAppraisal = ({ county, id }: Of) => sql<boolean>`county = ${county} and assessment_id = ${id}`
export const boxOf = ({ county, organisationId, year }: Assessment): Box => ({ county, organisationId, year: boxOfAppraisal(year) })

/** @throws DomainError WRONG_STATE */
export const mustBe = (state: State, from: readonly State[], zh: string, en: string): void =>
  assertState({ record: { zh: '述职评议', en: 'the appraisal' }, states: appraisalStates.words }, { zh, en, from }, state)

const find = (ctx: Context, of: Of) => ctx.find(sql<Stored>`select * from assessments.appraisal where ${ofAppraisal(of)}`)

/** Lists the secretaries' reports that the caller may read, ordered by area. */
export const reportsOf = (ctx: Context, of: Of): Promise<Report[]> =>
  ctx.query(sql<Report>`
    select member_id, name, unit_name, facts, words, remark, comment, votes, band, version from assessments.secretary
    where ${ofAppraisal(of)} order by area_code, unit_name`)

const votersOf = (ctx: Context, of: Of) =>
  ctx.query(sql<{ id: string; name: string; hasToken: boolean }>`
    select member_id as id, name, box_id is not null as has_token from assessments.voter where ${ofAppraisal(of)} order by name, member_id`)

/** Finds the current secretary of each unit, and the units without one. A secretary of two units reports only once. */
async function secretariesOf(ctx: Context, assessment: Assessment) {
  const units = await sessionsOf(ctx, assessment)
  const seats = await seatsOf(
    ctx,
    units.map(({ unitId }) => unitId),
  )
  const led = units.map((unit) => ({
    unit,
    seat: seats.find(({ organisationId, role }) => organisationId === unit.unitId && role === '书记'),
  }))
  return {
    found: new Map(led.flatMap(({ unit, seat }) => (seat?.memberId ? [[seat.memberId, { name: seat.name, unit }] as const] : []))),
    without: led.filter(({ seat }) => !seat?.memberId).map(({ unit }) => unit.unitName),
  }
}

/** Returns the member IDs of reporting secretaries who are the same person as the caller, under any account. */
async function ownAmongSecretaries(ctx: Context, of: Of): Promise<string[]> {
  const rows = await ctx.query(sql<{ memberId: string }>`
    select s.member_id from assessments.secretary s where ${ofAppraisal(of)}
      and exists (select from platform.account a where a.id = ${ctx.account.id} and ${isOneOf({ subjects: sql`array[s.member_id]` })})`)
  return rows.map(({ memberId }) => memberId)
}

/**
 * Rejects a caller who is one of the secretaries concerned.
 * @param memberId the secretary that the step concerns; omit it to check all reporting secretaries
 * @throws DomainError SAME_PERSON
 */
async function refuseOwnCase(ctx: Context, of: Of, memberId?: string): Promise<void> {
  if ((await ownAmongSecretaries(ctx, of)).some((own) => own === (memberId ?? own)))
    throw domainError('SAME_PERSON', '您自己也在述职，这一步请另一位同志办。', 'You report yourself, so somebody else takes this step.')
}

/** @throws DomainError WRONG_STATE unless the scheme is published and the assessment is not yet closed */
function mustBeInTime({ state }: Assessment): void {
  if (state !== 'PUBLISHED' && state !== 'BEGUN')
    throw domainError(
      'WRONG_STATE',
      '述职评议在考核方案发布之后、考核结束之前进行。',
      'An appraisal is held after the scheme is published and before the assessment is closed.',
    )
}

export async function show(ctx: Context, boxes: Boxes, assessment: Assessment): Promise<z.output<typeof Appraisal> | null> {
  const stored = await find(ctx, assessment)
  if (stored === undefined) return null
  const { state, focus, meetsOn, version } = stored
  const voters = await votersOf(ctx, assessment)
  const accounts = await accountsOf(
    ctx,
    voters.map(({ id }) => id),
  )
  // A secretary who also works at the office must not see their own result earlier than the other secretaries.
  const own = state === 'TOLD' ? [] : await ownAmongSecretaries(ctx, assessment)
  return {
    state,
    focus,
    meetsOn,
    version,
    organisationName: assessment.organisationName,
    reports: (await reportsOf(ctx, assessment)).map((report) => (own.includes(report.memberId) ? untold(report) : report)),
    without: state === 'BEFORE' ? (await secretariesOf(ctx, assessment)).without : [],
    voters: voters.map(({ id, name }) => ({ id, name, hasAccount: accounts.has(id) })),
    tokens: voters.filter(({ hasToken }) => hasToken).length,
    ballots: state === 'DURING' ? await boxes.ballots(ctx, boxOf(assessment)) : stored.ballots,
  }
}

/** Hides the comment, votes and band, which a secretary may not see until the results are released. */
export const untold = (report: Report): Report => ({ ...report, comment: '', votes: null, band: null })

async function factsOf(ctx: Context, assessment: Assessment, unit: Session): Promise<Report['facts']> {
  const { scheme } = assessment
  const { lines } = reckon(scheme, unit.measured ?? (await measure(ctx, assessment, unit)), [], whenOf(assessment))
  return scheme.indicators.flatMap(({ code, kind, name }) => {
    const line = lines.find((each) => each.code === code)
    return kind === 'RECORDS' && line !== undefined ? [{ name, sentence: line.sentence }] : []
  })
}

/** Stores the reporting secretaries with their units' current figures, removes them from the voters, and notifies them. */
async function callSecretaries(ctx: Context, assessment: Assessment): Promise<void> {
  const { county, id: assessmentId, path } = assessment
  const { found } = await secretariesOf(ctx, assessment)
  const ids = [...found.keys()]
  await ctx.query(sql`delete from assessments.secretary where ${ofAppraisal(assessment)} and member_id <> all (${ids}::uuid[])`)
  await ctx.query(sql`delete from assessments.voter where ${ofAppraisal(assessment)} and member_id = any (${ids}::uuid[])`)
  for (const [memberId, { name, unit }] of found) {
    const about = { name, unitName: unit.unitName, areaCode: unit.areaCode, facts: await factsOf(ctx, assessment, unit) }
    await ctx.query(
      put('assessments.secretary', ['county', 'assessmentId', 'memberId'], { county, assessmentId, memberId, path, ...about }),
    )
  }
  await tellOfAppraisal(ctx, assessment, 'called', ids)
}

/**
 * Saves the appraisal's focus, date and voters.
 * @param assessment must be locked by the caller
 * @throws DomainError WRONG_STATE, STALE_VERSION, INVALID, SAME_PERSON
 */
export async function prepare(ctx: Context, office: Node, assessment: Assessment, body: BodyOf<typeof putAppraisal>): Promise<void> {
  const { county, id: assessmentId, path } = assessment
  const { focus, meetsOn, voterIds, version } = body
  mustBeInTime(assessment)
  const before = await find(ctx, assessment)
  if (before !== undefined) mustBe(before.state, ['BEFORE'], '改安排', 'change its plan')
  const names = await memberNamesOf(ctx, voterIds)
  for (const { memberId, name } of await seatsOf(ctx, [office.id])) if (memberId) names.set(memberId, name)
  const stranger = voterIds.findIndex((id) => !names.has(id))
  if (stranger >= 0)
    throw validationError(
      'INVALID',
      `body.voterIds.${stranger}`,
      '请从本级和下级党组织的党员中选。',
      'Choose among the members of this organisation and those below it.',
    )
  const contentHash = hashOf({ focus, meetsOn, voterIds: voterIds.toSorted() })
  if (checkIdempotency(before, {}, { contentHash }, version) === undefined)
    await ctx.query(save('assessments.appraisal', before, { county, assessmentId }, { focus, meetsOn, contentHash }, { state: 'BEFORE' }))
  await ctx.query(sql`delete from assessments.voter where ${ofAppraisal(assessment)}`)
  const voters = [...names].map(([memberId, name]) => ({ county, assessmentId, memberId, path, name }))
  await ctx.query(put('assessments.voter', ['county', 'assessmentId', 'memberId'], voters))
  await callSecretaries(ctx, assessment)
  await refuseOwnCase(ctx, assessment)
  ctx.happened('assessments.appraisal.prepared', office, assessmentId)
}

/**
 * Saves the remark, comment and band for one secretary.
 * @throws DomainError NOT_FOUND, WRONG_STATE, STALE_VERSION, SAME_PERSON
 */
export async function comment(ctx: Context, office: Node, assessment: Assessment, memberId: string, body: BodyOf<typeof putComment>) {
  const { version, ...said } = body
  const state = (await find(ctx, assessment))?.state
  const report = (await reportsOf(ctx, assessment)).find((each) => each.memberId === memberId)
  if (state === undefined || report === undefined) throw new DomainError('NOT_FOUND')
  await refuseOwnCase(ctx, assessment, memberId)
  if (said.remark === report.remark && said.comment === report.comment && said.band === report.band) return
  if (version !== report.version) throw new DomainError('STALE_VERSION')
  if (said.remark !== report.remark) mustBe(state, ['BEFORE'], '写审阅意见', 'remark on a report')
  if (said.comment !== report.comment) mustBe(state, ['DURING', 'AFTER'], '写点评', 'write a comment')
  if (said.band !== report.band) mustBe(state, ['AFTER'], '定等次', 'give a band')
  await ctx.query(update('assessments.secretary', { county: assessment.county, assessmentId: assessment.id, memberId }, said))
  if (said.remark !== report.remark && said.remark !== '') await tellOfAppraisal(ctx, assessment, 'remarked', [memberId], `:${version}`)
  ctx.happened('assessments.appraisal.commented', office, assessment.id, { person: memberId })
}

/** Moves the appraisal to its next state. Repeating the step changes nothing. */
export async function move(ctx: Context, boxes: Boxes, office: Node, assessment: Assessment, body: BodyOf<typeof moveAppraisal>) {
  const { to } = body
  const stored = await find(ctx, assessment)
  if (stored === undefined) throw new DomainError('NOT_FOUND')
  if (stored.state === to) return
  if (to === 'DURING') await open(ctx, boxes, assessment, stored)
  const ballots = to === 'AFTER' ? await count(ctx, boxes, assessment, stored, body) : undefined
  if (to === 'TOLD') await tellAll(ctx, assessment, stored)
  await ctx.query(update('assessments.appraisal', { county: assessment.county, assessmentId: assessment.id }, { state: to, ballots }))
  ctx.happened('assessments.appraisal.moved', office, assessment.id, { data: { to } })
}

async function open(ctx: Context, boxes: Boxes, assessment: Assessment, { state }: Stored): Promise<void> {
  mustBe(state, ['BEFORE'], '开始测评', 'open the ballot')
  mustBeInTime(assessment)
  await callSecretaries(ctx, assessment)
  const voters = (await votersOf(ctx, assessment)).map(({ id }) => id)
  const least = ballotsToCount()
  if (voters.length < least) {
    const zh = `参加测评的只有${voters.length}人，少于${least}人就看得出是谁投的。请再加${least - voters.length}人。`
    throw domainError(
      'TOO_FEW_VOTERS',
      zh,
      `Only ${voters.length} would vote, and fewer than ${least} can be told apart. Add ${least - voters.length}.`,
    )
  }
  if ((await reportsOf(ctx, assessment)).length === 0)
    throw domainError(
      'WRONG_STATE',
      '被考核单位都没有登记书记，请先登记班子。',
      'No unit has a secretary on record; enter their committees first.',
    )
  await boxes.setUp(ctx, boxOf(assessment))
  await tellOfAppraisal(ctx, assessment, 'opened', voters)
}

const sumOf = (votes: Votes): number => bands.reduce((sum, band) => sum + votes[band], 0)

/**
 * Adds up phone and paper votes. A total too small to keep voters anonymous is not stored.
 * @returns the number of phone ballots counted
 */
async function count(ctx: Context, boxes: Boxes, assessment: Assessment, { state }: Stored, body: BodyOf<typeof moveAppraisal>) {
  mustBe(state, ['DURING'], '截止计票', 'count the ballots')
  const [reports, voters] = [await reportsOf(ctx, assessment), await votersOf(ctx, assessment)]
  await refuseOwnCase(ctx, assessment)
  const tokens = voters.filter(({ hasToken }) => hasToken).length
  const { ballots, votes } = await boxes.count(ctx, boxOf(assessment), tokens, body.withoutPhones, (counted) => {
    const most = voters.length - counted
    for (const [n, { memberId, votes: paper }] of body.paper.entries()) {
      const name = reports.find((report) => report.memberId === memberId)?.name
      if (name === undefined || body.paper.findIndex((row) => row.memberId === memberId) < n)
        throw validationError('INVALID', `body.paper.${n}.memberId`, '每位述职的书记填一行。', 'One line for each secretary who reports.')
      if (sumOf(paper) <= most) continue
      const zh = `${name}的纸质票合计${sumOf(paper)}张，多于没有用手机投票的${most}人，请核对。`
      throw validationError(
        'VOTES_DO_NOT_ADD_UP',
        `body.paper.${n}.votes`,
        zh,
        `${name}: ${sumOf(paper)} votes on paper, but ${most} did not vote on a phone.`,
      )
    }
  })
  for (const { memberId } of reports) {
    const paper = body.paper.find((row) => row.memberId === memberId)?.votes
    const all = Object.fromEntries(bands.map((band, n) => [band, (votes.get(memberId)?.[n] ?? 0) + (paper?.[band] ?? 0)])) as Votes
    if (sumOf(all) >= ballotsToCount())
      await ctx.query(update('assessments.secretary', { county: assessment.county, assessmentId: assessment.id, memberId }, { votes: all }))
  }
  return ballots
}

async function tellAll(ctx: Context, assessment: Assessment, { state }: Stored): Promise<void> {
  mustBe(state, ['AFTER'], '反馈', 'tell the secretaries')
  const reports = await reportsOf(ctx, assessment)
  const lacking = reports.filter((report) => report.band === null || report.comment.trim() === '').map(({ name }) => name)
  if (lacking.length > 0)
    throw domainError(
      'WRONG_STATE',
      `${fewNames(lacking).zh}还没有点评或等次，请先写好。`,
      `A comment or a band is lacking for ${fewNames(lacking).en}; write them first.`,
    )
  await tellOfAppraisal(
    ctx,
    assessment,
    'told',
    reports.map(({ memberId }) => memberId),
  )
}
