/** The pre-appointment notice (任前公示) and its publication period. It is the only text of an appointment that leaves the intranet. */
import { randomUUID } from 'node:crypto'
import { isUnitOnly, readCadreFileAudited } from '#modules/intranet/cadres'
import { applyAutomaticStep, readCaseDetail, type CaseDetail } from '#modules/core/cases'
import { ethnicities } from '#contract/codes'
import { sexes } from '#contract/intranet/personnel'
import { releaseNotice, findPublicationPeriod } from '#modules/core/exchange'
import { type Context, type Node, type Services, sql, validationError } from '#platform'
import { type Answers, isChosen } from '#procedures'
import { dayOf, checkForPersonalData } from '#rules'
import { noticeDays, noticeUntil } from '#rules/appointment'
import { isActiveOn, textOf } from './staffing.ts'
import { selectedId } from './choices.ts'

/**
 * Builds and releases the notice. Its text gives no dates, because the period starts when it reaches the extranet.
 * @throws DomainError INVALID if the contact is a personal number
 */
export async function publishNotice(
  ctx: Context,
  office: Node,
  { id, county, life: { answers } }: CaseDetail,
  input: Answers,
  services: Services,
): Promise<Answers> {
  const [today, contact] = [dayOf(ctx.now), textOf(input['contact']).trim().replace(/。$/, '')]
  const why = checkForPersonalData(contact, today)
  if (why !== undefined) throw validationError('INVALID', 'body.answers.contact', why.zh, why.en)
  const { name, sex, facts } = await readCadreFileAudited(ctx, services, office, selectedId(answers, 'candidate'), 'APPOINTMENT', {
    only: ['BASIC', 'CAREER'],
    paper: '任前公示',
  })
  const particulars = facts.findLast(({ kind }) => kind === 'PARTICULARS')?.answers ?? {}
  const [born, ethnicity] = [textOf(particulars['bornOn']), ethnicities.find((one) => one === particulars['ethnicity'])]
  const currentTitles = facts.filter(isActiveOn(today)).flatMap((fact) => (fact.kind === 'OFFICE' ? [textOf(fact.answers['title'])] : []))
  const who = [
    name,
    sexes.words[sex].zh,
    ethnicity && ethnicities.words[ethnicity]?.zh,
    born && `${born.slice(0, 4)}年${Number(born.slice(5, 7))}月生`,
    currentTitles.length > 0 &&
      (currentTitles.every(isUnitOnly) ? `现在${currentTitles.join('、')}工作` : `现任${currentTitles.join('、')}`),
    `拟任${[answers['position']].find(isChosen)?.name}`,
  ]
  const text = `${who.filter(Boolean).join('，')}。公示期为公布次日起${noticeDays(today, county)}个工作日，如有意见，请在公示期内反映：${contact}。`
  await releaseNotice(ctx, services, {
    id,
    organisationId: office.id,
    title: '干部任前公示',
    text,
    fromOn: today,
    untilOn: noticeUntil(today, county).day,
  })
  return { notice: text }
}

/** Returns the notice's last day with an explanation. Empty until the extranet reports the publication date. */
export async function noticePeriodAnswers(ctx: Context, { id, county }: CaseDetail): Promise<Answers> {
  const period = await findPublicationPeriod(ctx, id)
  if (period === undefined) return {}
  const { day, sentence } = noticeUntil(period.fromOn, county)
  return { publicUntil: day > period.untilOn ? day : period.untilOn, stood: sentence }
}

/** Runs when the extranet reports a notice's dates. The appointment then waits until the last day. */
export async function startNoticePeriod(ctx: Context, services: Services, id: string): Promise<void> {
  const condition = sql`k.id = ${id} and k.procedure = 'cadre-appointment'`
  if ((await ctx.find(sql`select from cases.case k where ${condition}`)) === undefined) return
  const detail = await readCaseDetail(ctx, services, condition, true)
  const days = await noticePeriodAnswers(ctx, detail)
  if (days['publicUntil'] !== undefined) await applyAutomaticStep(ctx, services, detail, 'shown', randomUUID(), days)
}
