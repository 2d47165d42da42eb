/** A host records a member's arrival (报到) from the QR code or number of the pass. Members who report in themselves use steps.ts. */
import { verify, type Verdict } from '#pass'
import { rateLimit, domainError, type Context, type DomainError, hashOf, type Node, type Services, sql, validationError } from '#platform'
import { dayOf } from '#rules'
import { findRegistrationAt, getRegistrationAt } from './parties.ts'
import { coSign } from './passes.ts'
import type { StoredRegistration } from './rows.ts'
import { announceStep, assertStepDate, isStepRecorded, getTransition, recordStep } from './steps.ts'
import { getCurrentTrust } from './trust.ts'

/** Result of looking up a pass copy or number. The lookup crosses the scopes of home and host. */
export interface PassLookup {
  county: string
  registrationId: string
  memberId: string
  name: string
  /** Null for a letter of membership. */
  passId: string | null
  passState: string
  validUntil: string
  state: StoredRegistration['state']
  copyStatus: number
}

export const findPassByCopyId = (ctx: Context, copyId: string): Promise<PassLookup | undefined> =>
  ctx.find(sql<PassLookup>`select * from floating.of_copy(${copyId})`)

/** A pass number, or a letter number if it starts with Z. */
const passNumberPattern = /^(Z?)(\d{6})-?(\d{4})-?(\d{4})$/i

const passRejectedError = ({ sentence, next }: Verdict) =>
  validationError('PASS_REFUSED', 'body.presented', `${sentence.zh}${next.zh}`, `${sentence.en} ${next.en}`)

/**
 * Looks up a pass or letter by number. A pass that ran out before `on` is reported as expired. Returns undefined for an unknown or
 * malformed number.
 * @throws DomainError TOO_MANY_ATTEMPTS
 */
export async function findPassByNumber(
  ctx: Context,
  { secrets }: Pick<Services, 'secrets'>,
  presented: string,
  on: string,
): Promise<PassLookup | undefined> {
  const [, letter = '', county = '', ...rest] = passNumberPattern.exec(presented) ?? []
  if (county === '') return undefined
  await rateLimit(ctx, 'pass-number', secrets.passing('pass-number', ctx.account.id), 60, 3600)
  const number = `${letter.toUpperCase()}${[county, ...rest].join('-')}`
  const found = await ctx.find(sql<PassLookup>`select * from floating.of_number(${county}, ${number})`)
  return found?.passState === 'ACTIVE' && found.validUntil < on ? { ...found, passState: 'EXPIRED' } : found
}

/**
 * Looks up a presented number or QR code.
 * @throws DomainError PASS_REFUSED, NOT_FOUND, TOO_MANY_ATTEMPTS
 */
async function getPresentedPass(ctx: Context, services: Services, presented: string): Promise<PassLookup> {
  if (passNumberPattern.test(presented)) {
    const found = await findPassByNumber(ctx, services, presented, dayOf(ctx.now))
    if (found !== undefined) return found
    throw validationError(
      'PASS_REFUSED',
      'body.presented',
      '证号不存在，请核对后重新输入。外地签发的，请由支部登记“外地流入党员”。',
      'Pass not found. Check the number. If it was issued elsewhere, the branch registers a “Floating member from elsewhere”.',
    )
  }
  const verdict = await verify(presented, await getCurrentTrust(ctx, services), ctx.now)
  // The clerk sees the member in person, so a copy without a current holder proof is enough to report in.
  const isAcceptable = verdict.accepted || verdict.outcome === 'COPY' || verdict.outcome === 'PROOF_OLD'
  const lookup = verdict.pass === null ? undefined : await findPassByCopyId(ctx, verdict.pass.copyId)
  // If the copy was revoked because the pass ended, give the specific reason.
  if (lookup !== undefined && verdict.outcome === 'REVOKED' && lookup.passState !== 'ACTIVE') throw inactivePassError(lookup)
  if (!isAcceptable || lookup === undefined) throw passRejectedError(verdict)
  return lookup
}

/** Builds the error for an inactive pass, with the reason and what to do next. */
export function inactivePassError({ passState, state }: PassLookup): DomainError {
  const passError = (zh: string, en: string) => validationError('PASS_REFUSED', 'body.presented', zh, en)
  if (state === 'RETURNED')
    return passError(
      '该党员已办理返回查验，再次外出须在流出地重新登记。',
      'This member has returned and must register again with the home branch.',
    )
  if (passState === 'SUSPENDED')
    return passError('该活动证已暂停，请联系发证党委。', 'This pass is suspended. Contact the issuing committee.')
  if (passState === 'REVOKED')
    return passError('该活动证已收回，如需重新发证请联系发证党委。', 'This pass is revoked. Contact the issuing committee for a new one.')
  if (passState === 'EXPIRED')
    return passError('该活动证已到期，请联系流出地支部换发。', 'This pass has expired; ask the home branch to renew it.')
  if (state === 'CLOSED')
    return passError(
      '外出登记已办结，活动证和证明信均已失效，请向流出地支部核实。',
      'The registration is closed and its pass and letter are invalid. Contact the home branch.',
    )
  return passError('该活动证已作废或换发，请出示新证。', 'This pass was cancelled or replaced. Show the new one.')
}

/**
 * Records a member's arrival at the host.
 * @throws DomainError PASS_REFUSED, WRONG_STATE, ID_TAKEN
 */
export async function recordArrival(
  ctx: Context,
  services: Services,
  host: Node,
  stepId: string,
  { presented, on }: { presented: string; on: string },
): Promise<StoredRegistration> {
  const lookup = await getPresentedPass(ctx, services, presented)
  if (lookup.passState !== 'ACTIVE') throw inactivePassError(lookup)
  const { county, registrationId } = lookup
  const step = {
    id: stepId,
    action: 'REPORT_IN',
    on,
    side: 'HOST',
    note: host.name,
    hash: hashOf([registrationId, host.id, on]),
  } as const
  const existing = await findRegistrationAt(ctx, host, registrationId)
  if (existing?.hostId === host.id && (await isStepRecorded(ctx, county, stepId, step.hash))) return existing
  assertStepDate(ctx, on, '1990-01-01')
  getTransition({ state: lookup.state, passState: 'ACTIVE' }, 'REPORT_IN', ['HOST'])
  const { taken } = await ctx.get(sql<{ taken: boolean }>`
    select floating.take_in(${county}, ${registrationId}, ${host.county}, ${host.id}, ${host.path}, ${on}) as taken`)
  if (!taken)
    throw domainError('WRONG_STATE', '该党员已在其他党组织报到，请刷新。', 'This member has reported in elsewhere. Refresh the page.')
  const stored = await getRegistrationAt(ctx, host, registrationId)
  const updated = await recordStep(ctx, stored, step)
  await coSign(ctx, stored, host, on)
  await announceStep(ctx, stored, step, { hostId: host.id })
  return updated
}
