/** Serializes a case for a reader. Applicants see their own data in full. Offices see personal numbers masked. */
import type { z } from 'zod'
import { findPlaces, isStaffed } from '#modules/directory/agencies'
import type { Case } from '#contract/core/cases'
import { type Context, type LocalizedText, sql } from '#platform'
import {
  type Answers,
  type Clock,
  clocksOf,
  isAgreed,
  isOffice,
  isPerson,
  kindOf,
  list,
  refusalOf,
  sourceOf,
  standsInWords,
  stateOf,
  timeInWords,
  waitOf,
  waitsFor,
  timeOf,
} from '#procedures'
import { changesBetween, formatDay, dayOf, maskIdentity, maskPhone } from '#rules'
import { itsKind } from './measures.ts'
import { casesOfPerson } from './otherCases.ts'
import { memberOn, type Reader } from './workflow/parties.ts'
import { definitionOf, type CaseDetail, whoseIn } from './caseDetail.ts'

/** Removes the list of excluded accounts, which no reader may see. */
export function withoutApart({ defined }: Pick<CaseDetail, 'defined'>, answers: Answers): Answers {
  const { [defined.apart ?? '']: _apart, ...shown } = answers
  return shown
}

/** Masks identity, phone and bank account numbers. An officer must state a purpose to see them in full. */
export function masked({ defined }: Pick<CaseDetail, 'defined'>, answers: Answers): Answers {
  const accounts = new Set(
    Object.values(defined.forms).flatMap((form) => Object.entries(form).flatMap(([key, { type }]) => (type === 'account' ? [key] : []))),
  )
  return Object.fromEntries(
    Object.entries(withoutApart({ defined }, answers)).map(([key, value]) => {
      if (isPerson(value)) return [key, { ...value, identityNumber: maskIdentity(value.identityNumber), phone: maskPhone(value.phone) }]
      return [key, accounts.has(key) && typeof value === 'string' ? `****${value.slice(-4)}` : value]
    }),
  )
}

const opened: LocalizedText = { zh: '申请', en: 'Applied' }
const written: LocalizedText = { zh: '写下', en: 'Written down' }
const byReceipt: LocalizedText = { zh: '凭回执办理', en: 'by the receipt' }
const you: LocalizedText = { zh: '您', en: 'you' }
const theApplicant: LocalizedText = { zh: '申请人', en: 'the applicant' }
const theReporter: LocalizedText = { zh: '反映人', en: 'whoever reported it' }
const reported: LocalizedText = { zh: '反映', en: 'Reported' }
const machine: LocalizedText = { zh: '系统自动办理', en: 'done by the system' }
const provisional: LocalizedText = {
  zh: '（当年节假日公布后再核定）',
  en: ' (to be confirmed when the holidays of that year are published)',
}

const dated = (day: string | null): LocalizedText => (day === null ? { zh: '', en: '' } : formatDay(day, ''))

/** Explains a deadline, such as 自2026年3月10日起15个工作日，到2026年3月31日。 */
function clockInWords({ since, time, within, due, stops, stopped }: Clock, county: string): LocalizedText {
  const span = timeInWords(time)
  const source = sourceOf(within)
  if (since === null) return { zh: `受理后${span.zh}。依据：${source.zh}`, en: `${span.en} from its acceptance. Source: ${source.en}` }
  if (due === null)
    return {
      zh: `现在不计时：${stopped?.zh ?? ''}。依据：${source.zh}`,
      en: `The clock stands still: ${stopped?.en ?? ''}. Source: ${source.en}`,
    }
  const unsure = due.provisional ? provisional : { zh: '', en: '' }
  const skipped = stops.filter(({ from, until }) => from !== until)
  const spans = (to: string, language: keyof LocalizedText) =>
    skipped.map(({ from, until }) => `${dated(from)[language]}${to}${dated(until)[language]}`)
  const without =
    skipped.length === 0
      ? { zh: '', en: '' }
      : { zh: `，${spans('至', 'zh').join('、')}不计`, en: `, without ${spans(' to ', 'en').join(', ')}` }
  const late = changesBetween(since, due.day, county)
  const changed = {
    zh: late.map(({ day, works, source: by }) => `，${dated(day).zh}按${by}改为${works ? '上班' : '放假'}`).join(''),
    en: late.map(({ day, works, source: by }) => `, ${dated(day).en} made a day of ${works ? 'work' : 'rest'} by ${by}`).join(''),
  }
  return {
    zh: `自${dated(since).zh}起${span.zh}${without.zh}${changed.zh}，到${dated(due.day).zh}${unsure.zh}。依据：${source.zh}`,
    en: `${span.en} from ${dated(since).en}${without.en}${changed.en}: by ${dated(due.day).en}${unsure.en}. Source: ${source.en}`,
  }
}

/** Returns each entry's answers as this reader may see them. Internal forms are hidden from the applicant. */
export function toldTo(whole: CaseDetail, reader: Reader): Answers[] {
  const { defined, rows } = whole
  return rows.map(({ step, answers }) => {
    if (!reader.own) return masked(whole, answers)
    if (defined.inner?.includes(defined.steps[step]?.form ?? '') === true) return {}
    return reader.bySecret === true ? masked(whole, answers) : withoutApart(whole, answers)
  })
}

/** Explains why the case is not with its usual office, or does not move. */
function staffingNotice(
  turns: readonly { side: string; nodeId: string; standsInFor: string | null; unstaffed: boolean }[],
  names: ReadonlyMap<string, string>,
): { notice?: LocalizedText } {
  const stranded = turns.find(({ side }) => turns.every((turn) => turn.side !== side || turn.unstaffed))
  if (stranded !== undefined) {
    const name = names.get(stranded.nodeId)
    const zh = `${name}暂无可办理的工作人员，已提醒管理员安排。办件已保存，无需重新提交。`
    return {
      notice: { zh, en: `${name} has no staff for this yet, and the administrators have been told. There is no need to apply again.` },
    }
  }
  const moved = turns.find(({ standsInFor }) => standsInFor !== null)
  if (moved === undefined) return {}
  const [own = '', standIn] = [names.get(moved.standsInFor ?? ''), names.get(moved.nodeId)]
  return { notice: { zh: `本环节由${standIn}代${own}办理。`, en: `${standIn} handles this step on behalf of ${own}.` } }
}

/** Builds the API view of a case: its timeline, pending sides, deadlines, and the steps that the reader can take. */
export async function present(ctx: Context, whole: CaseDetail, reader: Reader): Promise<z.output<typeof Case>> {
  const { defined, life, rows, offices, id, county, number } = whole
  const state = defined.states[stateOf(life)]
  const today = dayOf(ctx.now)
  const names = new Map([...offices.values()].map((office) => [office.id, office.name]))
  const [turns, alike] = await Promise.all([
    ctx.query(sql<{ side: string; nodeId: string; standsInFor: string | null; unstaffed: boolean }>`
      select side, node_id, stands_in_for,
        exists (select from agencies.agency g where g.id = t.node_id and not ${isStaffed(sql`g.id`, sql`t.may`)}) as unstaffed
      from cases.turn t
      where county = ${county} and case_id = ${id} and done_on is null and node_id is not null order by length(path) desc`),
    reader.own ? [] : numbersAlike(ctx, whole),
  ])
  const others = [...rows, ...turns].flatMap(({ nodeId }) => (nodeId === null || names.has(nodeId) ? [] : [nodeId]))
  for (const place of others.length === 0 ? [] : await findPlaces(ctx, others)) names.set(place.id, place.name)
  const asker = reader.own ? you : defined.sealed === true ? theReporter : theApplicant
  // Staff of different units do not know each other, so names are prefixed with the unit.
  const isJoint = defined.agencies === true && whoseIn(defined).length > 0
  const by = ({ side, nodeId, accountId, byName }: CaseDetail['rows'][number]): LocalizedText => {
    const name = names.get(nodeId ?? '')
    const signed = isJoint && name !== undefined ? `${name} ${byName}` : (byName ?? '')
    if (byName !== null) return { zh: signed, en: signed }
    if (defined.sides[side] === 'machine') return machine
    if (defined.sides[side] === 'applicant' && defined.sealed === true) return asker
    if (defined.sides[side] === 'applicant' && name === undefined && accountId === null && whole.key !== undefined) return byReceipt
    if (defined.sides[side] === 'applicant') return name === undefined ? asker : { zh: `${name}代办`, en: `${name}, for the applicant` }
    const known = name ?? memberOn(whole, side)?.name ?? ''
    return { zh: known, en: known }
  }
  const who = ctx.caller.account?.id ?? ''
  const told = toldTo(whole, reader)
  const agreed = isAgreed(defined, stateOf(life))
  const waits = waitsFor(defined, life)
  const awaited = [...waits].filter(([side]) => !agreed || reader.sides.includes(side))
  const until = waits.size === 0 && state?.end === undefined ? waitOf(defined, life).due?.day : undefined
  const can = (step: string, side: string) =>
    refusalOf(defined, life, { step, side, who, on: today, at: ctx.now.toISOString() }) === undefined
  return {
    id,
    county,
    areaCode: whole.areaCode,
    number,
    procedure: defined.code,
    version: defined.version,
    words: defined.words,
    state: stateOf(life),
    stateWords: state?.words ?? opened,
    end: state?.end ?? null,
    openedOn: whole.openedOn,
    office: [...offices.values()][0]?.name ?? '',
    organisationId: whole.organisationId,
    waitsFor: awaited.map(([side, steps]) => {
      const { stands, since, due, moment } = waitOf(defined, life, side)
      const member = memberOn(whole, side)
      // The turn may have been escalated to a superior.
      const places = turns.flatMap((turn) => (turn.side === side ? (names.get(turn.nodeId) ?? []) : []))
      const known = member?.name ?? (places.length === 0 ? offices.get(side)?.name : places.join('、'))
      // A branch may act for its members, but the task still belongs to the member.
      const isTheirs = member === undefined ? reader.sides.includes(side) : member.memberId === ctx.caller.account?.subjectId
      // Separation of duties may bar the caller, while colleagues at the same office can still act.
      const yours = isTheirs && (!isOffice(defined.sides[side]) || steps.some((step) => can(step, side)))
      const isHere = turns.some((turn) => turn.side === side && turn.nodeId === ctx.caller.post?.node.id)
      const called = isHere && isTheirs && !yours ? { zh: `${known}的另一位同事`, en: `another person at ${known}` } : undefined
      const name = called ?? (known === undefined ? asker : { zh: known, en: known })
      return {
        name,
        ...(stands !== stateOf(life) && { stands: standsInWords(defined, stands) }),
        since: rows[since]?.on ?? whole.openedOn,
        due: due?.day ?? null,
        ...(moment && { time: timeOfDay(moment) }),
        late: !agreed && (moment === undefined ? due !== null && due.day < today : moment < ctx.now),
        yours,
      }
    }),
    ...staffingNotice(turns, names),
    ...(until !== undefined && { until }),
    agreed,
    clocks: (state?.end === undefined ? clocksOf(defined, life) : []).map((clock) => ({
      words: clock.words,
      sentence: clockInWords(clock, county),
      due: clock.due?.day ?? null,
      provisional: clock.due?.provisional ?? false,
    })),
    personal: whole.key === undefined ? 'erased' : reader.keeps === true && state?.end !== undefined ? 'here' : 'kept',
    certified: rows.some((row) => defined.states[row.state]?.certificate !== undefined),
    alike,
    ...(kindOf(defined.code) === 'life' && { parts: await partsOf(ctx, whole) }),
    entries: rows.map((row, i) => {
      const [step, side] = [defined.steps[row.step], defined.sides[row.side]]
      const isAbove = whole.organisationId !== null && typeof side === 'object' && 'above' in side
      return {
        id: row.id,
        step: row.step,
        words:
          step?.words ??
          defined.opens.words ??
          (defined.sealed === true ? reported : defined.sides[row.side] === 'applicant' ? opened : written),
        by: by(row),
        ...(isAbove && { superior: offices.get(row.side)?.name }),
        on: row.on,
        at: row.at ?? ctx.now.toISOString(),
        answers: told[i] ?? {},
        form: step === undefined ? defined.opens.form : (step.form ?? null),
        paper: (row.state === rows[i - 1]?.state ? step?.paper : defined.states[row.state]?.paper) ?? null,
      }
    }),
    steps: Object.entries(defined.steps).flatMap(([name, step]) => {
      const sides = list(step.by).filter((one) => reader.sides.includes(one) && defined.sides[one] !== 'machine')
      if (whole.key === undefined || !sides.some((side) => can(name, side))) return []
      const { words, form = null, anytime = false, owed, again = form === defined.opens.form } = step
      const isSettled = owed !== undefined && !sides.some((side) => waits.has(side))
      return [{ step: name, words, form, quiet: anytime || isSettled, again }]
    }),
  }
}

/** Formats a time as `14:05`, in Asia/Shanghai. */
export const timeOfDay = (moment: Date | string): string => new Date(new Date(moment).getTime() + 8 * 3_600_000).toISOString().slice(11, 16)

/** Lists the cases that a life-event bundle (一件事) has started so far. */
async function partsOf(ctx: Context, { county, id }: CaseDetail): Promise<NonNullable<z.output<typeof Case>['parts']>> {
  const parts = await ctx.query(sql<Pick<CaseDetail, 'id' | 'number' | 'procedure' | 'version'> & { state: string }>`
    select id, number, procedure, version, state from cases.case k
    where county = ${county} and about_id = ${id} and ${itsKind} = 'service' order by opened_on, procedure`)
  return parts.map(({ procedure, version, state, ...part }) => {
    const { words, states } = definitionOf(procedure, version)
    return { ...part, words, stateWords: states[state]?.words ?? words }
  })
}

/**
 * Returns the numbers of the same people's other open cases of this procedure. For a service item, includes cases granted within the
 * look-back period (SVC-EARLIER).
 */
async function numbersAlike(ctx: Context, { county, id, procedure, defined: { states } }: CaseDetail): Promise<string[]> {
  const { n: days } = timeOf('SVC-EARLIER.paid', { on: dayOf(ctx.now), at: county })
  const granted = kindOf(procedure) === 'service' ? Object.keys(states).filter((state) => states[state]?.end === 'done') : []
  const found = await casesOfPerson(
    ctx,
    sql`array(select identity_hash from cases.concerned where county = ${county} and case_id = ${id} and field <> 'proxy')`,
    sql`c.field <> 'proxy' and k.procedure = ${procedure} and k.id <> ${id}
      and (k.closed_on is null or (k.state = any(${granted}::text[]) and k.closed_on > platform.today() - ${days}::int))`,
  )
  return found.map(({ number }) => number)
}
