/**
 * Checks a person's other cases before an office grants an application. It runs only on staff steps, so an applicant who enters another
 * person's identity number learns nothing.
 */
import { findCasesOfPerson, type StepHooks, type CaseDetail } from '#modules/core/cases'
import { numberInParts } from '#contract/core/cases'
import { domainError, type Context, advisoryLock, type RawBuilder, sql } from '#platform'
import { type Answers, findCaseSubject, resolveTimeLimit } from '#procedures'
import { findItem } from '#procedures/definitions'
import { pastProcedureCodeOf } from '#procedures/services'
import { addDays, dayOf } from '#rules'

const isGranted = sql`k.state in ('GRANTED', 'AT_STATION', 'ISSUED', 'DELIVERED', 'KEPT', 'CHECKING', 'DOUBTED', 'CONFIRMED')`

/** SQL condition: an imported past case with the result DONE. */
const wasDone = sql`starts_with(k.procedure, ${pastProcedureCodeOf('')}) and k.state = 'DONE'`

/** Returns the first day of the look-back period. */
function lookBackStart({ now }: Context, at: string, what: 'untrue' | 'paid'): string {
  const on = dayOf(now)
  return addDays(on, -resolveTimeLimit(`SVC-EARLIER.${what}`, { on, at }).n)
}

const identityHashQuery = ({ county, id }: CaseDetail, field: string) =>
  sql<{ hash: Buffer }>`select identity_hash as hash from cases.concerned where county = ${county} and case_id = ${id} and field = ${field}`

async function listOtherCaseNumbers(ctx: Context, detail: CaseDetail, field: string, which: RawBuilder<unknown>): Promise<string[]> {
  const found = await findCasesOfPerson(ctx, sql`array(${identityHashQuery(detail, field)})`, sql`k.id <> ${detail.id} and ${which}`)
  return found.map(({ number }) => numberInParts(number))
}

/** Lists the numbers of other open or granted cases of this item for the same child. */
export const listCasesForSameChild = (ctx: Context, detail: CaseDetail): Promise<string[]> =>
  listOtherCaseNumbers(ctx, detail, 'childName', sql`k.procedure = ${detail.procedure} and (k.closed_on is null or ${isGranted})`)

/**
 * Finds the numbers of cases that conflict with a grant. `twins`: the same item was granted for the same child, deceased or applicant.
 * `deaths`: a death was certified for the applicant, or for the child that a payment is for.
 */
export async function findConflictingCases(ctx: Context, detail: CaseDetail): Promise<{ twins: string[]; deaths: string[] }> {
  const [field = ''] = findCaseSubject(detail.life.answers) ?? []
  // Serialize concurrent grants, so that the second sees the first.
  await advisoryLock(ctx, `grant ${detail.procedure} ${(await ctx.find(identityHashQuery(detail, field)))?.hash.toString('hex')}`)
  // Items that pay money have a longer look-back period. Other items conflict only if both cases were open at the same time.
  const { code = '', pays } = findItem(detail.procedure, detail.version) ?? {}
  const since = pays ? lookBackStart(ctx, detail.county, 'paid') : detail.openedOn
  const isDuplicate = sql`c.field = ${field} and k.procedure = ${detail.procedure} and ${isGranted} and coalesce(k.closed_on, 'infinity') >= ${since}`
  // An imported case names only one person, who may be the applicant, the child or the deceased.
  const isPast = sql`k.procedure = ${pastProcedureCodeOf(code)} and ${wasDone} and k.closed_on >= ${since}`
  const twins = await listOtherCaseNumbers(ctx, detail, field, sql`((${isDuplicate}) or (${isPast}))`)
  const ofApplicant = field === 'applicant' ? [] : await listOtherCaseNumbers(ctx, detail, 'applicant', isPast)
  const deaths = await listOtherCaseNumbers(ctx, detail, 'applicant', sql`c.field = 'deceased' and ${isGranted}`)
  if (pays && field === 'childName')
    deaths.push(...(await listOtherCaseNumbers(ctx, detail, field, sql`k.procedure = 'service.death-certificate' and ${isGranted}`)))
  return { twins: [...new Set([...twins, ...ofApplicant])], deaths }
}

/**
 * Returns the conflicts that a head overrides with a reason. A later conflict needs a new reason.
 * @throws DomainError WRONG_STATE if there are none
 */
export async function acknowledgeConflicts(ctx: Context, detail: CaseDetail): Promise<Answers> {
  const conflicts = Object.values(await findConflictingCases(ctx, detail)).flat()
  if (conflicts.length > 0) return { despite: conflicts.join('、') }
  throw domainError('WRONG_STATE', '没有查到重复的办件，可以直接决定。', 'No other case speaks against it; just decide.')
}

/** Blocks a grant that has unacknowledged conflicts. @throws DomainError WRONG_STATE, which rolls back the step */
export const assertNoConflicts: StepHooks['moved'] = async (ctx, _keys, detail, [taken]) => {
  const onPromise = taken?.step === 'accept' && taken.state === 'CHECKING'
  if (!onPromise && taken?.step !== 'grant') return
  const wasUntrue = sql`c.field = 'applicant' and k.state = 'REVOKED' and k.closed_on >= ${lookBackStart(ctx, detail.county, 'untrue')}`
  const untrue = onPromise ? await listOtherCaseNumbers(ctx, detail, 'applicant', wasUntrue) : []
  const { twins, deaths } = await findConflictingCases(ctx, detail)
  const { despite = '' } = detail.life.answers as { despite?: string }
  const why = [
    { numbers: untrue, zh: '申请人曾因承诺不实被撤销', en: 'An earlier promise of theirs was untrue' },
    { numbers: deaths, zh: '申请人或孩子已经办过身后事', en: 'The applicant or the child is on record as deceased' },
    { numbers: twins, zh: '同一个人的同一事项已经批准过', en: 'The same was granted for this person already' },
  ].find(({ numbers }) => numbers.some((number) => !despite.includes(number)))
  if (why === undefined) return
  const [zh, en] = onPromise
    ? ['请用“按一般程序受理”，或不予受理', 'Use “Accept the usual way”, or do not accept it']
    : ['请不予批准，或先办“说明为什么仍可批准”', 'Refuse it, or first use “Say why it can still be granted”']
  throw domainError('WRONG_STATE', `${why.zh}（${why.numbers.join('、')}）。${zh}。`, `${why.en} (${why.numbers.join(', ')}). ${en}.`)
}

/** Blocks erasure during the look-back period, because it would allow a second payment. @throws DomainError WRONG_STATE */
export const assertErasable: StepHooks['erased'] = async (ctx, { county, id }) => {
  const { procedure, version, paid, untrue } = await ctx.get(sql<{ procedure: string; version: number; paid: boolean; untrue: boolean }>`
    select procedure, version, (${isGranted} or ${wasDone}) and closed_on >= ${lookBackStart(ctx, county, 'paid')} as paid,
      state = 'REVOKED' and closed_on >= ${lookBackStart(ctx, county, 'untrue')} as untrue from cases.case k where county = ${county} and id = ${id}`)
  if (untrue || (paid && findItem(procedure.replace(pastProcedureCodeOf(''), 'service.'), version)?.pays))
    throw domainError(
      'WRONG_STATE',
      '发过钱或因承诺不实撤销的办件，还要用来核对新的申请，核对期过后才能删除。',
      'New applications are still compared with what was paid, or revoked as untrue; erase it once that time is over.',
    )
}
