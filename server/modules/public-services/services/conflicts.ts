/**
 * Checks a person's other cases before an office grants an application. It runs only on staff steps, so an applicant who enters another
 * person's identity number learns nothing.
 */
import { findCasesOfPerson, type StepHooks, type CaseDetail, describeDeath } from '#modules/core/cases'
import { numberInParts } from '#contract/core/cases'
import { domainError, type Context, type LocalizedText, advisoryLock, type RawBuilder, sql } from '#platform'
import { type Answers, findCaseSubject, resolveTimeLimit } from '#procedures'
import { findItem, findLifeEvent } from '#procedures/definitions'
import { listUnmetConditions, pastProcedureCodeOf, procedureCodeOf } from '#procedures/services'
import { addDays, dayOf } from '#rules'
import { selectDeathIds } from '#modules/directory/persons'

const isGranted = sql`k.state in ('GRANTED', 'AT_STATION', 'ISSUED', 'DELIVERED', 'KEPT', 'CHECKING', 'DOUBTED', 'CONFIRMED')`

/** SQL condition: case `k` was granted, and its certificate was not revoked since. A closed case keeps its state when that happens. */
export const isInForce = sql`${isGranted}
  and not exists (select from certificates.edition e where e.county = k.county and e.case_id = k.id and e.state = 'TAKEN_BACK')`

/** SQL condition: an imported past case with the result DONE. */
const wasDone = sql`starts_with(k.procedure, ${pastProcedureCodeOf('')}) and k.state = 'DONE'`

/** Returns the first day of the look-back period. */
function lookBackStart({ now }: Context, at: string, what: 'untrue' | 'paid'): string {
  const on = dayOf(now)
  return addDays(on, -resolveTimeLimit(`SVC-EARLIER.${what}`, { on, at }).n)
}

const identityHashQuery = ({ county, id }: CaseDetail, field: string) =>
  sql<{ hash: Buffer }>`select identity_hash as hash from cases.concerned where county = ${county} and case_id = ${id} and field = ${field}`

/** Serializes concurrent grants for the person in this field, so that the second sees the first. */
export async function lockGrants(ctx: Context, detail: CaseDetail, field: string): Promise<void> {
  await advisoryLock(ctx, `grant ${detail.procedure} ${(await ctx.find(identityHashQuery(detail, field)))?.hash.toString('hex')}`)
}

async function listOtherCaseNumbers(ctx: Context, detail: CaseDetail, field: string, which: RawBuilder<unknown>): Promise<string[]> {
  const found = await findCasesOfPerson(ctx, sql`array(${identityHashQuery(detail, field)})`, sql`k.id <> ${detail.id} and ${which}`)
  return found.map(({ number }) => numberInParts(number))
}

/** Lists the numbers of other open or granted cases of this item for the same child. */
export const listCasesForSameChild = (ctx: Context, detail: CaseDetail): Promise<string[]> =>
  listOtherCaseNumbers(ctx, detail, 'childName', sql`k.procedure = ${detail.procedure} and (k.closed_on is null or ${isGranted})`)

/** A reason to hold a grant. Once the head overrides it, the answer `despite` contains its `keys`. */
interface Conflict {
  keys: string[]
  says: LocalizedText
}

const caseConflict = (numbers: string[], zh: string, en: string): Conflict[] =>
  numbers.length === 0 ? [] : [{ keys: numbers, says: { zh: `${zh}（${numbers.join('、')}）`, en: `${en} (${numbers.join(', ')})` } }]

/** SQL condition: case `k` has the same person in this field. */
const hasSame = (detail: CaseDetail, field: string) =>
  sql`k.id in (select s.case_id from cases.concerning(array(${identityHashQuery(detail, field)})) s where s.field = ${field})`

/** Lists this item's cases that may be for the same child, who has no identity number. @param which SQL condition on case `k` */
async function listSimilarChildCases(ctx: Context, detail: CaseDetail, which: RawBuilder<unknown>) {
  if (findCaseSubject(detail.life.answers)?.[0] !== 'childName') return { otherBirthday: [], otherApplicant: [] }
  const isRecent = sql`k.procedure = ${detail.procedure} and ${which}
    and coalesce(k.closed_on, 'infinity') >= ${lookBackStart(ctx, detail.county, 'paid')}`
  const hasOtherBirthday = sql`services.same_child_name(${detail.county}, ${detail.id}, k.county, k.id) and not ${hasSame(detail, 'childName')}`
  return {
    otherBirthday: await listOtherCaseNumbers(ctx, detail, 'applicant', sql`c.field = 'applicant' and ${isRecent} and ${hasOtherBirthday}`),
    otherApplicant: await listOtherCaseNumbers(ctx, detail, 'childName', sql`${isRecent} and not ${hasSame(detail, 'applicant')}`),
  }
}

const otherBirthdayConflict = (numbers: string[]) =>
  caseConflict(
    numbers,
    '同一申请人为同名孩子申请过本事项，但出生日期不同',
    'This applicant also applied for a child of this name with another birthday',
  )

/** Finds a recorded death of the person in a field. Cases are read directly, because the record of deaths follows them with a delay. */
async function listDeathConflicts(ctx: Context, detail: CaseDetail, field = 'applicant'): Promise<Conflict[]> {
  const numbers = await listOtherCaseNumbers(ctx, detail, field, sql`c.field = 'deceased' and ${isInForce}`)
  if (numbers.length > 0) return [{ keys: numbers, says: describeDeath(numbers) }]
  const deathIds = selectDeathIds({ hashes: sql`array(${identityHashQuery(detail, field)})`, ids: sql`'{}'::uuid[]` })
  const death = await ctx.find(sql`select from (${deathIds}) d where not exists (select from cases.case k where k.id = d.id)`)
  return death === undefined ? [] : [{ keys: [describeDeath([]).zh], says: describeDeath([]) }]
}

/** Lists the other cases that speak against a senior card: a valid card, or a recorded death. */
export async function listSeniorCardConflicts(ctx: Context, detail: CaseDetail): Promise<LocalizedText[]> {
  const cards = await listOtherCaseNumbers(ctx, detail, 'person', sql`k.procedure = ${detail.procedure} and ${isInForce}`)
  return [
    ...caseConflict(cards, '申请人已持有优待证，遗失的可在原办件补发', 'The applicant already holds a card, which can be reissued if lost'),
    ...(await listDeathConflicts(ctx, detail, 'person')),
  ].map(({ says }) => says)
}

const otherApplicantNote: LocalizedText = {
  zh: '申请人不同，仅孩子的姓名和出生日期相同，请核实是否为同一个孩子',
  en: 'has another applicant, and only the child’s name and birthday agree; check whether it is the same child',
}

/** Lists the unmet conditions of a case's item, or of the selected items of a life event. */
function listCaseUnmetConditions(ctx: Context, { procedure, version, openedOn, life: { answers } }: CaseDetail): LocalizedText[] {
  const { parts } = answers
  const selected = findLifeEvent(procedure, version)?.parts.filter(({ item }) => Array.isArray(parts) && parts.includes(item.code))
  return (selected?.map(({ item }) => item) ?? [findItem(procedure, version) ?? []].flat()).flatMap(({ code, conditions }) =>
    listUnmetConditions(conditions, { code: procedureCodeOf(code), answers, appliedOn: openedOn, today: dayOf(ctx.now) }),
  )
}

/** Lists the warnings on an open case. An applicant learns nothing about other cases. */
export async function listWarnings(ctx: Context, detail: CaseDetail, isApplicant: boolean): Promise<LocalizedText[]> {
  const unmet = listCaseUnmetConditions(ctx, detail)
  if (isApplicant) return unmet
  const { otherBirthday, otherApplicant } = await listSimilarChildCases(ctx, detail, sql`(k.closed_on is null or ${isGranted})`)
  const similar = [
    ...otherBirthdayConflict(otherBirthday),
    ...caseConflict(otherApplicant, `另一办件的${otherApplicantNote.zh}`, `A similar case ${otherApplicantNote.en}`),
  ]
  return [...unmet, ...similar.map(({ says }) => says)]
}

/**
 * Finds the numbers of cases that conflict with a grant. `twins`: the same item was granted for the same child, deceased or applicant.
 * `childDeaths`: a death was certified for the child that a payment is for.
 */
export async function findConflictingCases(ctx: Context, detail: CaseDetail): Promise<Record<'twins' | 'childDeaths', string[]>> {
  const [field = ''] = findCaseSubject(detail.life.answers) ?? []
  for (const locked of field === 'childName' ? ['applicant', field] : [field]) await lockGrants(ctx, detail, locked)
  // Items that pay money have a longer look-back period. Other items conflict only if both cases were open at the same time.
  const { code = '', pays } = findItem(detail.procedure, detail.version) ?? {}
  const since = pays ? lookBackStart(ctx, detail.county, 'paid') : detail.openedOn
  const isDuplicate = sql`c.field = ${field} and k.procedure = ${detail.procedure} and ${isGranted} and coalesce(k.closed_on, 'infinity') >= ${since}`
  // An imported case names only one person, who may be the applicant, the child or the deceased.
  const isPast = sql`k.procedure = ${pastProcedureCodeOf(code)} and ${wasDone} and k.closed_on >= ${since}`
  const twins = await listOtherCaseNumbers(ctx, detail, field, sql`((${isDuplicate}) or (${isPast}))`)
  const ofApplicant = field === 'applicant' ? [] : await listOtherCaseNumbers(ctx, detail, 'applicant', isPast)
  const isDeath = sql`k.procedure = 'service.death-certificate' and ${isInForce}`
  const childDeaths = pays && field === 'childName' ? await listOtherCaseNumbers(ctx, detail, field, isDeath) : []
  return { twins: [...new Set([...twins, ...ofApplicant])], childDeaths }
}

async function listConflicts(ctx: Context, detail: CaseDetail): Promise<Conflict[]> {
  const unmet = listCaseUnmetConditions(ctx, detail).map((says) => ({ keys: [says.zh], says }))
  // Instant items are proofs and notices, which a person may need repeatedly.
  if ('issue' in detail.defined.steps) return [...(await listDeathConflicts(ctx, detail)), ...unmet]
  const { twins, childDeaths } = await findConflictingCases(ctx, detail)
  const { otherBirthday, otherApplicant } = await listSimilarChildCases(ctx, detail, isGranted)
  const possible = twins.filter((number) => otherApplicant.includes(number))
  const certain = twins.filter((number) => !possible.includes(number))
  return [
    ...(await listDeathConflicts(ctx, detail)),
    ...caseConflict(
      childDeaths,
      '姓名和出生日期相同的儿童已有身后事办理记录',
      'A child of this name and birthday is on record as deceased',
    ),
    ...caseConflict(certain, '该申请人的同一事项已获批准', 'Already approved for this person'),
    ...caseConflict(possible, `已批准办件的${otherApplicantNote.zh}`, `An approved case ${otherApplicantNote.en}`),
    ...otherBirthdayConflict(otherBirthday),
    ...unmet,
  ]
}

/**
 * Returns the conflicts that a head overrides with a reason. A later conflict needs a new reason.
 * @throws DomainError WRONG_STATE if there are none
 */
export async function acknowledgeConflicts(ctx: Context, detail: CaseDetail): Promise<Answers> {
  const conflicts = (await listConflicts(ctx, detail)).flatMap(({ keys }) => keys)
  if (conflicts.length > 0) return { despite: conflicts.join('、') }
  throw domainError(
    'WRONG_STATE',
    '未发现重复办件或不符条件，可直接作出决定。',
    'No duplicates or unmet conditions found. Proceed to the decision.',
  )
}

/** Blocks a grant that has unacknowledged conflicts. @throws DomainError WRONG_STATE, which rolls back the step */
export const assertNoConflicts: StepHooks['moved'] = async (ctx, _keys, detail, [taken]) => {
  const onPromise = taken?.step === 'accept' && taken.state === 'CHECKING'
  if (!onPromise && taken?.step !== 'grant' && taken?.step !== 'issue') return
  const wasUntrue = sql`c.field = 'applicant' and k.state = 'REVOKED' and k.closed_on >= ${lookBackStart(ctx, detail.county, 'untrue')}`
  const untrue = onPromise ? await listOtherCaseNumbers(ctx, detail, 'applicant', wasUntrue) : []
  const { despite = '' } = detail.life.answers as { despite?: string }
  const why = [
    ...caseConflict(untrue, '申请人曾因承诺不实被撤销', 'The applicant previously made a false declaration'),
    ...(await listConflicts(ctx, detail)),
  ].filter(({ keys }) => keys.some((key) => !despite.includes(key)))
  if (why.length === 0) return
  const [zh, en] = onPromise
    ? ['请选择“按一般程序受理”或不予受理', 'Use “Accept under standard process” or decline the application']
    : ['请不予批准，或先“说明批准理由”', 'Refuse it, or use “Justify approval” first']
  throw domainError(
    'WRONG_STATE',
    `${why.map(({ says }) => says.zh).join('。')}。${zh}。`,
    `${why.map(({ says }) => says.en).join('. ')}. ${en}.`,
  )
}

/** Blocks erasure during the look-back period, because it would allow a second payment. @throws DomainError WRONG_STATE */
export const assertErasable: StepHooks['erased'] = async (ctx, { county, id }) => {
  const { procedure, version, paid, untrue } = await ctx.get(sql<{ procedure: string; version: number; paid: boolean; untrue: boolean }>`
    select procedure, version, (${isGranted} or ${wasDone}) and closed_on >= ${lookBackStart(ctx, county, 'paid')} as paid,
      state = 'REVOKED' and closed_on >= ${lookBackStart(ctx, county, 'untrue')} as untrue from cases.case k where county = ${county} and id = ${id}`)
  if (untrue || (paid && findItem(procedure.replace(pastProcedureCodeOf(''), 'service.'), version)?.pays))
    throw domainError(
      'WRONG_STATE',
      '已发放资金或因承诺不实撤销的办件，核对期满后方可删除。',
      'Cases paid or revoked for a false declaration can be erased only after the cross-check period.',
    )
}
