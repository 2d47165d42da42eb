/**
 * Recusal (回避), allowed until the assessment is closed. The seat stays on record, but its scores no longer count. A replacement is drawn
 * and scores independently like the other experts.
 * The scheduler relies on one invariant: an expert is never in two panels that both have unfinished sessions.
 */
import { schemeText } from '#contract/appraisal/schemeTexts'
import type { BodyOf } from '#contract/operation'
import * as contract from '#contract/appraisal/panels'
import {
  type Context,
  DomainError,
  insert,
  isContributorSql,
  requireApproval,
  type LocalizedText,
  type Services,
  sql,
  notifyAll,
  update,
  assertUnchanged,
  joinSentences,
} from '#platform'
import { drawReplacement } from '#rules'
import { removeFromRoom } from '#modules/core/rooms'
import { handlePanelChange } from '../sessions/lifecycle.ts'
import { listOrganiserAccounts, hasInterestInSession, assertCanRemoveExpert } from '../sessions/conflictsOfInterest.ts'
import { type Assessment, officeOf } from '../read.ts'
import { listDraws, newSeed } from './draw.ts'
import {
  myAssessmentsPath,
  type Expert,
  grantExpertPost,
  toDrawCandidate,
  assertAssessmentOpen,
  listAvailableExperts,
  listPoolExperts,
} from './pool.ts'
import {
  appointmentOf,
  lockUnitSessions,
  isUnfinished,
  formatSessionTime,
  listOfficeAccounts,
  listUnitAccounts,
  hasActiveSeat,
  type UnitSession,
} from './units.ts'

export interface Vacancy {
  sessionId: string
  unitId: string
  leftId: string
  field: string | null
  seed: string
  among: ReturnType<typeof toDrawCandidate>[]
  drawnId: string | null
  at: string
}

/** Lists the vacated seats, oldest first. */
export const listVacancies = (ctx: Context, { county, id }: Assessment): Promise<Vacancy[]> =>
  ctx.query(sql<Vacancy>`
    select v.session_id, s.unit_id, v.left_id, v.field, v.seed, v.among, v.drawn_id, v.at
    from assessments.vacancy v join assessments.session s on s.county = v.county and s.id = v.session_id
    where s.county = ${county} and s.assessment_id = ${id} order by v.at, s.area_code, v.session_id, v.left_id`)

const matchesSeat = ({ county, id }: UnitSession, accountId: string) =>
  sql`county = ${county} and session_id = ${id} and account_id = ${accountId}`

async function vacateSeat(ctx: Context, services: Services, assessment: Assessment, unit: UnitSession, leftId: string): Promise<void> {
  const { county, id: sessionId } = unit
  const [[last], earlier] = await Promise.all([listDraws(ctx, assessment), listVacancies(ctx, assessment)])
  const drawnField = last?.asked.seats[last.panels[(unit.panel ?? 0) - 1]?.experts.indexOf(leftId) ?? -1]
  const field = drawnField ?? earlier.find((each) => each.sessionId === sessionId && each.drawnId === leftId)?.field ?? null
  await ctx.query(sql`update assessments.seat set recused_at = ${ctx.now}, chairs = false where ${matchesSeat(unit, leftId)}`)
  await ctx.query(insert('assessments.vacancy', { county, sessionId, leftId, path: assessment.path, field, seed: '', at: ctx.now }))
  await ensureChair(ctx, unit)
  await removeFromRoom(ctx, services, sessionId, leftId)
  ctx.happened('assessments.seat.recused', officeOf(assessment), sessionId, { person: null, data: { assessmentId: assessment.id } })
}

/** Makes a remaining expert the chair if the chair has left. */
const ensureChair = (ctx: Context, { county, id }: UnitSession) =>
  ctx.query(sql`
    update assessments.seat set chairs = true where county = ${county} and session_id = ${id} and account_id = (
      select account_id from assessments.seat where county = ${county} and session_id = ${id} and recused_at is null order by chairs desc, account_id limit 1)`)

/** Lists the experts who can fill a seat. Prefers those already serving on this panel, so that the others stay free for other panels. */
function candidatesFor(unit: UnitSession, units: readonly UnitSession[], pool: readonly Expert[]): Expert[] {
  const panelOf = ({ accountId }: Expert) => units.find((each) => isUnfinished(each) && hasActiveSeat(each, accountId))?.panel
  const isAway = ({ away }: Expert) =>
    appointmentOf(unit).some(({ start, end }) =>
      away.some(({ from, until }) => Date.parse(from) < Date.parse(end) && Date.parse(start) < Date.parse(until)),
    )
  const eligible = pool.filter(
    (expert) =>
      !expert.conflicts.some(({ unitId }) => unitId === unit.unitId) && !unit.seats.some(({ accountId }) => accountId === expert.accountId),
  )
  if (!isUnfinished(unit)) return eligible
  const available = eligible.filter((expert) => !isAway(expert))
  const onSamePanel = available.filter((expert) => panelOf(expert) === unit.panel)
  return onSamePanel.length > 0 ? onSamePanel : available.filter((expert) => panelOf(expert) === undefined)
}

/** Filters out experts who work at the assessing office, because the office can read the marks once they are revealed. */
async function excludeOfficeStaff(ctx: Context, assessment: Assessment, pool: readonly Expert[]): Promise<Expert[]> {
  const inside = await ctx.query(sql<{ id: string }>`
    select a.id from platform.account a where a.id = any(${pool.map(({ accountId }) => accountId)}::uuid[])
      and ${isContributorSql({ accounts: await listOfficeAccounts(ctx, assessment) })}`)
  return pool.filter(({ accountId }) => !inside.some(({ id }) => id === accountId))
}

/**
 * Draws a replacement for every vacant seat. The seed is generated only now: a user who knew it earlier could invite the expert that it
 * would select.
 * @param vacated sessions that an expert has just left
 * @returns a message with the outcome for each seat
 */
export async function fillSeats(ctx: Context, assessment: Assessment, vacated: readonly UnitSession[] = []): Promise<LocalizedText[]> {
  assertAssessmentOpen(assessment)
  const changed = new Set(vacated.map(({ id }) => id))
  const pool = await listAvailableExperts(ctx, assessment)
  const messages: LocalizedText[] = []
  for (const { sessionId, leftId, field } of (await listVacancies(ctx, assessment)).filter(({ drawnId }) => drawnId === null)) {
    const units = await lockUnitSessions(ctx, assessment)
    const unit = units.find(({ id }) => id === sessionId)
    if (unit === undefined) continue
    const { county, path, unitId, unitName } = unit
    const among = candidatesFor(unit, units, isUnfinished(unit) ? pool : await excludeOfficeStaff(ctx, assessment, pool)).map(
      toDrawCandidate,
    )
    const seed = newSeed()
    const drawnId = drawReplacement(seed, among, unitId, field)
    const name = pool.find(({ accountId }) => accountId === drawnId)?.name
    if (drawnId === undefined) {
      messages.push({
        zh: `${unitName}的专家组空缺1席，暂无符合回避和时间要求的专家，请增邀后补抽。`,
        en: `A seat for ${unitName} is vacant and no eligible expert is available. Invite another expert, then draw.`,
      })
      continue
    }
    await ctx.query(update('assessments.vacancy', { county, sessionId, leftId }, { seed, among, drawnId }))
    await ctx.query(insert('assessments.seat', { county, sessionId, accountId: drawnId, path, name }))
    await ensureChair(ctx, unit)
    changed.add(sessionId)
    ctx.happened('assessments.seat.filled', officeOf(assessment), sessionId, { person: null, data: { assessmentId: assessment.id } })
    await notifyReplacement(ctx, unit, drawnId)
    messages.push({ zh: `${unitName}的席位由${name}递补。`, en: `${name} takes the seat for ${unitName}.` })
  }
  for (const id of changed) await handlePanelChange(ctx, { county: assessment.county, id })
  return messages
}

async function notifyReplacement(ctx: Context, unit: UnitSession, accountId: string): Promise<void> {
  const [appointment] = appointmentOf(unit)
  if (appointment === undefined) return
  const { zh, en } = formatSessionTime(appointment.start)
  await notifyAll(ctx, [accountId], {
    kind: 'assessments.schedule',
    title: { zh: `请您递补考核${unit.unitName}`, en: `You are a replacement expert for ${unit.unitName}` },
    body: isUnfinished(unit)
      ? { zh: `${zh}，${appointment.room}号考核室。`, en: `${en}, room ${appointment.room}.` }
      : { zh: '连线已结束，请根据记录独立评分。', en: 'The session has ended. Score independently from the records.' },
    because: { zh: '原专家已退出，经补抽由您递补。', en: 'You were drawn to replace an expert who withdrew.' },
    href: myAssessmentsPath,
    once: `assessments.standsIn:${unit.id}`,
  })
}

async function getPoolExpert(ctx: Context, assessment: Assessment, accountId: string): Promise<Expert> {
  const expert = (await listPoolExperts(ctx, assessment)).find((each) => each.accountId === accountId)
  if (expert === undefined) throw new DomainError('NOT_FOUND')
  assertAssessmentOpen(assessment)
  return expert
}

/** Notifies the office if the expert made the change, and the expert if the office did. */
async function notifyCounterpart(
  ctx: Context,
  assessment: Assessment,
  { accountId }: Expert,
  title: LocalizedText,
  messages: LocalizedText[],
  once: string,
) {
  const isOwn = accountId === ctx.caller.account?.id
  await notifyAll(ctx, isOwn ? await listOfficeAccounts(ctx, assessment) : [accountId], {
    kind: 'assessments.recusal',
    title,
    body:
      isOwn && messages.length > 0
        ? joinSentences(messages)
        : { zh: `由${ctx.account.name}登记。`, en: `Recorded by ${ctx.account.name}.` },
    because: { zh: `${assessment.title}的专家组有变动。`, en: `The panels of ${schemeText(assessment.title).en} have changed.` },
    href: isOwn ? `/console/panels?assessment=${assessment.id}` : myAssessmentsPath,
    once: `assessments.recusal:${assessment.id}:${accountId}:${once}`,
  })
}

const hasScored = async (ctx: Context, unit: UnitSession, accountId: string): Promise<boolean> =>
  (await ctx.find(sql`select from assessments.score where ${matchesSeat(unit, accountId)} limit 1`)) !== undefined

/**
 * Records a conflict of interest and recuses the expert. Idempotent. The office can read the marks, so it needs approval from an uninvolved
 * second person to drop marks already given.
 * @returns messages that describe the effects
 * @throws DomainError NOT_FOUND, WRONG_STATE, SAME_PERSON, AGREEMENT_NEEDED
 */
export async function declareConflict(
  ctx: Context,
  services: Services,
  assessment: Assessment,
  accountId: string,
  unitId: string,
  { ground }: BodyOf<typeof contract.putConflict>,
): Promise<LocalizedText[]> {
  const expert = await getPoolExpert(ctx, assessment, accountId)
  const unit = (await lockUnitSessions(ctx, assessment)).find((each) => each.unitId === unitId)
  if (unit === undefined) throw new DomainError('NOT_FOUND')
  const { county, id: assessmentId, organisationId, path } = assessment
  await assertCanRemoveExpert(ctx, unit, accountId)
  const dropsMarks = hasActiveSeat(unit, accountId) && (await hasScored(ctx, unit, accountId))
  if (dropsMarks && accountId !== ctx.account.id) {
    const { zh, en } = contract.conflictGrounds.words[ground]
    await requireApproval(ctx, services, {
      operation: contract.putConflict,
      needs: 'agree:record',
      node: officeOf(assessment),
      about: {
        zh: `${assessment.title}：${expert.name}回避${unit.unitName}（${zh}），其评分不再计入。`,
        en: `${schemeText(assessment.title).en}: ${expert.name} is recused from ${unit.unitName} (${en}). Their scores are excluded.`,
      },
      beside: { zh: '请先向专家本人核实。', en: 'Check it with the expert first.' },
      asked: { params: { organisationId, assessmentId, accountId, unitId }, body: { ground } },
      concerns: await listOrganiserAccounts(ctx, assessment, hasInterestInSession(unit), 'agree:record'),
    })
  }
  const row = { county, assessmentId, accountId, unitId, path, ground, byName: ctx.account.name, declaredAt: ctx.now }
  if ((await ctx.find(sql`${insert('assessments.conflict', row)} on conflict do nothing returning 1`)) === undefined) return []
  ctx.happened('assessments.conflict.declared', officeOf(assessment), assessmentId, { person: null })
  const title = { zh: `${expert.name}回避${unit.unitName}`, en: `${expert.name} is recused from ${unit.unitName}` }
  const messages: LocalizedText[] = []
  if (hasActiveSeat(unit, accountId)) {
    await vacateSeat(ctx, services, assessment, unit, accountId)
    if (dropsMarks) messages.push({ zh: `${expert.name}的评分不再计入。`, en: `Scores from ${expert.name} are excluded.` })
    messages.push(...(await fillSeats(ctx, assessment, [unit])))
    if (unit.startsAt !== null)
      await notifyAll(ctx, await listUnitAccounts(ctx, unitId), {
        kind: 'assessments.recusal',
        title,
        body: {
          zh: '该专家不再参加本单位考核，其评分不计入。',
          en: 'This expert no longer assesses your unit. Their scores are excluded.',
        },
        because: { zh: '本单位的考核专家组有变动。', en: 'Your panel has changed.' },
        href: myAssessmentsPath,
        once: `assessments.recused:${unit.id}:${accountId}`,
      })
  }
  await notifyCounterpart(ctx, assessment, expert, title, messages, unitId)
  return messages
}

/**
 * Records an expert's reply to the invitation. An expert who leaves keeps the seats in which they have scored, and the post for those.
 * @returns messages that describe the effects
 * @throws DomainError NOT_FOUND, WRONG_STATE
 */
export async function recordExpertReply(
  ctx: Context,
  services: Services,
  assessment: Assessment,
  accountId: string,
  { takesPart, away, fields, version }: BodyOf<typeof contract.putExpert>,
  by: 'office' | 'expert',
): Promise<LocalizedText[]> {
  const expert = await getPoolExpert(ctx, assessment, accountId)
  const { county, id: assessmentId } = assessment
  // Only the office edits the fields of expertise, so the expert's version does not cover them.
  const versioned = (lists: Pick<typeof expert, 'away' | 'fields'>) =>
    by === 'office' ? { away: lists.away, fields: lists.fields } : lists.away
  await assertUnchanged(ctx, {
    key: `expert ${assessmentId} ${accountId}`,
    version,
    read: async () => versioned(expert),
    next: versioned({ away: away ?? expert.away, fields: fields ?? expert.fields }),
  })
  const state = takesPart === undefined ? expert.state : takesPart ? 'ACCEPTED' : 'LEFT'
  await ctx.query(update('assessments.expert', { county, assessmentId, accountId }, { state, away, fields }))
  ctx.happened('assessments.expert.answered', officeOf(assessment), assessmentId, { person: null })
  if (state === expert.state) return []
  if (state !== 'LEFT') {
    await grantExpertPost(ctx, services, assessment, expert, 'body.takesPart')
    return []
  }
  let keepsPost = false
  const vacated: UnitSession[] = []
  for (const unit of (await lockUnitSessions(ctx, assessment)).filter((each) => hasActiveSeat(each, accountId))) {
    if ((isUnfinished(unit) || unit.state === 'SCORING') && !(await hasScored(ctx, unit, accountId))) vacated.push(unit)
    else keepsPost = true
  }
  for (const unit of vacated) await assertCanRemoveExpert(ctx, unit, accountId)
  for (const unit of vacated) await vacateSeat(ctx, services, assessment, unit, accountId)
  if (!keepsPost) await services.identity.endPost(ctx, expert.postId)
  ctx.after(() => services.forget(accountId))
  const messages = await fillSeats(ctx, assessment, vacated)
  const title = {
    zh: `${expert.name}不参加${assessment.title}`,
    en: `${expert.name} has withdrawn from ${schemeText(assessment.title).en}`,
  }
  await notifyCounterpart(ctx, assessment, expert, title, messages, String(ctx.now.getTime()))
  return messages
}
