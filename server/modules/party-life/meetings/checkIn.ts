/**
 * Check-in to a gathering, the hot path. Concurrent requests are committed in one batch, and each gets its own response.
 *
 * A member who cannot scan the QR code types six digits. The code must be short, so attempts are limited: after ten wrong ones per person
 * and gathering, only the QR code or the recorder's roll call works. With two codes valid at a time, the chance of guessing is 1 in 50,000.
 */
import { timingSafeEqual } from 'node:crypto'
import type { z } from 'zod'
import type * as contract from '#contract/party-life/attendance'
import { rateLimit, type Call, domainError, type Context, DomainError, isRateLimited, type Secrets, sql } from '#platform'
import { checkInEventType } from './confirmed.ts'
import { notOnRosterError, notYoursError } from './steps.ts'
import type { State } from './states.ts'

/** A QR token is valid in its own 30-second window and the next: at most 60 seconds. */
const windowMilliseconds = 30_000
/** A six-digit code is valid in its own minute and the next, which leaves time to type it. */
const digitsMilliseconds = 60_000
const maxWrongAttempts = 10
/** Window for counting wrong attempts. No gathering lasts longer. */
const attemptWindowSeconds = 86_400

function tokenFor(secrets: Secrets, gatheringId: string, window: number): string {
  return secrets.passing('sign-in', `${gatheringId}:${window}`).subarray(0, 12).toString('base64url')
}

function digitsFor(secrets: Secrets, gatheringId: string, window: number): string {
  const number = secrets.passing('sign-in digits', `${gatheringId}:${window}`).readUInt32BE() % 1_000_000
  return String(number).padStart(6, '0')
}

/** Returns the QR token and six-digit code to display now. */
export function currentCode(secrets: Secrets, gatheringId: string, now: Date): { token: string; validUntil: string; digits: string } {
  const window = Math.floor(now.getTime() / windowMilliseconds)
  return {
    token: tokenFor(secrets, gatheringId, window),
    validUntil: new Date((window + 2) * windowMilliseconds).toISOString(),
    digits: digitsFor(secrets, gatheringId, Math.floor(now.getTime() / digitsMilliseconds)),
  }
}

const hasDigitCode = ({ body }: CheckInCall): boolean => body.how === 'CODE' && /^\d{6}$/.test(body.token ?? '')

function isCodeValid(secrets: Secrets, call: CheckInCall, now: Date): boolean {
  const { params, body } = call
  const [codeFor, milliseconds] = hasDigitCode(call) ? [digitsFor, digitsMilliseconds] : [tokenFor, windowMilliseconds]
  const window = Math.floor(now.getTime() / milliseconds)
  return [window, window - 1].some((w) => {
    const expected = Buffer.from(codeFor(secrets, params.gatheringId, w))
    const given = Buffer.from(body.token ?? '')
    return expected.length === given.length && timingSafeEqual(expected, given)
  })
}

type CheckInCall = Call<typeof contract.signInToGathering>
type CheckInResult = z.output<typeof contract.signInToGathering.returns>

const codeExpiredError = () =>
  domainError('CODE_EXPIRED', '签到码已过期，请重新扫码或联系记录人登记。', 'The code has expired. Scan again or contact the recorder.')
const wrongDigitsError = () =>
  domainError(
    'CODE_EXPIRED',
    '签到码错误或已过期，请输入最新的6位签到码或扫码。',
    'The code is incorrect or expired. Enter the current 6-digit code or scan the QR code.',
  )
const tooManyAttemptsError = () =>
  domainError(
    'CODE_EXPIRED',
    '签到码错误次数过多，请扫码签到或联系记录人登记。',
    'Too many incorrect attempts. Scan the QR code or contact the recorder.',
  )
const onsiteOnlyError = () =>
  domainError('OUTSIDE_WINDOW', '本次会议仅限现场参加，请扫码签到。', 'This meeting is on site only. Scan the code at the venue.')

interface SkippedRow {
  n: number
  found: boolean
  onRoster: boolean
  state: State
  mode: string
  before: string
  at: string | null
  spent: boolean
}

/** Returns the rate limit key for one person at one gathering, or null if the request has no six-digit code. */
const rateLimitKey = (secrets: Secrets, call: CheckInCall): Buffer | null =>
  hasDigitCode(call) ? secrets.passing('sign-in tries', `${call.params.memberId}:${call.params.gatheringId}`.toLowerCase()) : null

const rateLimitName = 'meetings.signIn'
const attemptsExhausted = (ctx: Context) =>
  isRateLimited(ctx, rateLimitName, sql<Buffer | null>`asked.tries`, maxWrongAttempts, attemptWindowSeconds)

/**
 * Checks the codes in memory and puts errors into `outcomes`. After a person's first wrong six-digit code, all their later ones in the
 * batch are rejected too. Otherwise a thousand concurrent guesses would count as one attempt.
 */
async function rejectInvalidCodes(
  ctx: Context,
  secrets: Secrets,
  calls: readonly CheckInCall[],
  outcomes: (CheckInResult | DomainError | undefined)[],
) {
  const failedKeys = new Map<string, Buffer>()
  for (const [n, call] of calls.entries()) {
    if (outcomes[n] !== undefined || call.body.how !== 'CODE') continue
    const key = rateLimitKey(secrets, call)
    const name = key?.toString('hex') ?? ''
    if (!failedKeys.has(name) && isCodeValid(secrets, call, ctx.now)) continue
    outcomes[n] = key === null ? codeExpiredError() : wrongDigitsError()
    if (key !== null) failedKeys.set(name, key)
  }
  for (const key of failedKeys.values()) {
    await rateLimit(ctx, rateLimitName, key, maxWrongAttempts, attemptWindowSeconds).catch((error: unknown) => {
      if (!(error instanceof DomainError)) throw error
      calls.forEach((call, n) => {
        if (rateLimitKey(secrets, call)?.equals(key) === true) outcomes[n] = tooManyAttemptsError()
      })
    })
  }
}

/**
 * Checks in a batch of callers with one UPDATE.
 * @returns a result or an error for each call, in order
 */
export async function checkInBatch(ctx: Context, secrets: Secrets, calls: CheckInCall[]): Promise<(CheckInResult | DomainError)[]> {
  const outcomes: (CheckInResult | DomainError | undefined)[] = calls.map(({ params, caller }) => {
    if (caller.account?.subjectId !== params.memberId) return notYoursError()
    return undefined
  })
  await rejectInvalidCodes(ctx, secrets, calls, outcomes)
  const pending = calls.flatMap((call, n) => (outcomes[n] === undefined ? [{ call, n }] : []))
  if (pending.length === 0) return outcomes as (CheckInResult | DomainError)[]
  const rows = await ctx.query(sql<{ n: number; at: string; heldOn: string | null }>`
    update meetings.attendance a set state = asked.state, leave_reason = null, confirmed_by = 'SELF', device_at = asked.device_at, confirmed_at = platform.now()
    from (${requestsRelation(secrets, pending)}) asked
    -- Look up each gathering by key. With a plain join, the planner scans all gatherings of the organisation.
    cross join lateral (
      select g.held_on, g.mode from meetings.gathering g where g.county = asked.county and g.id = asked.gathering_id
        and (g.organisation_id = asked.organisation_id) is true and g.state = 'IN_PROGRESS' offset 0) g
    where a.county = asked.county and a.gathering_id = asked.gathering_id and a.member_id = asked.member_id
      and (asked.state = 'PRESENT_ONSITE' or g.mode <> 'ONSITE') and a.state not in ('PRESENT_ONSITE', 'PRESENT_ONLINE')
      ${pending.some(({ call }) => hasDigitCode(call)) ? sql`and not ${attemptsExhausted(ctx)}` : sql``}
    returning asked.n, a.confirmed_at as at, g.held_on`)
  for (const { n, at, heldOn } of rows) {
    const call = calls[n]
    if (call === undefined) continue
    const { node, params, caller, body } = call
    outcomes[n] = { memberId: params.memberId, state: attendanceStateFor(body.how), confirmedAt: at, repeated: false }
    ctx.emit(
      {
        type: checkInEventType,
        county: node.county,
        nodeId: node.id,
        path: node.path,
        subjectId: params.memberId,
        data: { gatheringId: params.gatheringId, how: body.how, heldOn },
      },
      caller,
    )
    ctx.audit({ operation: 'meetings.signInToGathering', county: node.county, subjectId: params.memberId, rows: 1 }, caller)
  }
  await resolveSkippedCalls(ctx, secrets, calls, outcomes)
  return outcomes as (CheckInResult | DomainError)[]
}

const attendanceStateFor = (how: CheckInCall['body']['how']) => (how === 'CODE' ? ('PRESENT_ONSITE' as const) : ('PRESENT_ONLINE' as const))

/** SQL relation with one row per request. */
const requestsRelation = (secrets: Secrets, pending: readonly { call: CheckInCall; n: number }[]) => sql`
  select * from unnest(${pending.map((o) => o.call.node.county)}::text[], ${pending.map((o) => o.call.params.gatheringId)}::uuid[],
    ${pending.map((o) => o.call.node.id)}::uuid[], ${pending.map((o) => o.call.params.memberId)}::uuid[],
    ${pending.map((o) => attendanceStateFor(o.call.body.how))}::text[], ${pending.map((o) => o.call.body.deviceAt)}::timestamptz[], ${pending.map((o) => o.n)}::int[],
    ${pending.map((o) => rateLimitKey(secrets, o.call))}::bytea[]) as t(county, gathering_id, organisation_id, member_id, state, device_at, n, tries)`

/**
 * Fills in the outcome of requests that updated no row. Runs as a second statement, so that it sees concurrent writes by other requests or
 * servers.
 */
async function resolveSkippedCalls(
  ctx: Context,
  secrets: Secrets,
  calls: readonly CheckInCall[],
  outcomes: (CheckInResult | DomainError | undefined)[],
): Promise<void> {
  const rest = calls.flatMap((call, n) => (outcomes[n] === undefined ? [{ call, n }] : []))
  if (rest.length === 0) return
  const rows = await ctx.query(sql<SkippedRow>`
    select asked.n, g.id is not null as found, a.member_id is not null as "onRoster", g.state, g.mode, a.state as before, a.confirmed_at as at, ${attemptsExhausted(ctx)} as spent
    from (${requestsRelation(secrets, rest)}) asked
    left join meetings.gathering g on g.county = asked.county and g.id = asked.gathering_id and g.organisation_id = asked.organisation_id
    left join meetings.attendance a on a.county = asked.county and a.gathering_id = asked.gathering_id and a.member_id = asked.member_id`)
  for (const row of rows) {
    const call = calls[row.n]
    if (call !== undefined) outcomes[row.n] = outcomeOfSkippedCall(row, call, ctx.now)
  }
}

function outcomeOfSkippedCall(row: SkippedRow, call: CheckInCall, now: Date): CheckInResult | DomainError {
  if (!row.found) return new DomainError('NOT_FOUND')
  if (!row.onRoster) return notOnRosterError()
  if (row.before === 'PRESENT_ONSITE' || row.before === 'PRESENT_ONLINE') {
    return { memberId: call.params.memberId, state: row.before, confirmedAt: row.at ?? now.toISOString(), repeated: true }
  }
  if (row.state !== 'IN_PROGRESS') {
    return domainError(
      'WRONG_STATE',
      '会议未开始或已结束，无法签到。如已参会，请联系记录人。',
      'The meeting is not in progress. If you attended, contact the recorder.',
    )
  }
  if (row.mode === 'ONSITE' && call.body.how === 'ONLINE') return onsiteOnlyError()
  if (row.spent) return tooManyAttemptsError()
  // The gathering started between the two statements, so a retry will succeed.
  return new DomainError('BUSY', { retryAfter: 1 })
}
