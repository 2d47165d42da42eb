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
import { signedIn } from './confirmed.ts'
import { notOnRoster, notYours } from './steps.ts'
import type { State } from './states.ts'

/** A QR token is valid in its own 30-second window and the next: at most 60 seconds. */
const windowMilliseconds = 30_000
/** A six-digit code is valid in its own minute and the next, which leaves time to type it. */
const digitsMilliseconds = 60_000
const mostWrong = 10
/** Window for counting wrong attempts. No gathering lasts longer. */
const wrongSeconds = 86_400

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

const isTyped = ({ body }: SignIn): boolean => body.how === 'CODE' && /^\d{6}$/.test(body.token ?? '')

function codeIsFresh(secrets: Secrets, call: SignIn, now: Date): boolean {
  const { params, body } = call
  const [codeFor, milliseconds] = isTyped(call) ? [digitsFor, digitsMilliseconds] : [tokenFor, windowMilliseconds]
  const window = Math.floor(now.getTime() / milliseconds)
  return [window, window - 1].some((w) => {
    const right = Buffer.from(codeFor(secrets, params.gatheringId, w))
    const given = Buffer.from(body.token ?? '')
    return right.length === given.length && timingSafeEqual(right, given)
  })
}

type SignIn = Call<typeof contract.signInToGathering>
type Answer = z.output<typeof contract.signInToGathering.returns>

const expired = () =>
  domainError(
    'CODE_EXPIRED',
    '这个签到码已过期。请扫现场屏幕上最新的码，或请记录人点名。',
    'This code has expired. Scan the one now on the screen, or ask the recorder.',
  )
const wrongDigits = () =>
  domainError(
    'CODE_EXPIRED',
    '数字不对或已经换了。请输入屏幕上现在的六位数字，或扫码。',
    'These digits are wrong or have changed. Type the six now on the screen, or scan the code.',
  )
const tooOften = () =>
  domainError(
    'CODE_EXPIRED',
    '数字输错太多次，这次活动不能再用数字签到。请扫现场的码，或请记录人点名。',
    'Wrong digits were typed too often for this gathering. Scan the code there, or ask the recorder.',
  )
const onsiteOnly = () =>
  domainError('OUTSIDE_WINDOW', '这次活动只在现场进行，请扫现场的签到码。', 'This gathering is on site only; scan the code there.')

interface Found {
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
const keyOf = (secrets: Secrets, call: SignIn): Buffer | null =>
  isTyped(call) ? secrets.passing('sign-in tries', `${call.params.memberId}:${call.params.gatheringId}`.toLowerCase()) : null

const tries = 'meetings.signIn'
const spent = (ctx: Context) => isRateLimited(ctx, tries, sql<Buffer | null>`asked.tries`, mostWrong, wrongSeconds)

/**
 * Checks the codes in memory and puts errors into `outcomes`. After a person's first wrong six-digit code, all their later ones in the
 * batch are rejected too. Otherwise a thousand concurrent guesses would count as one attempt.
 */
async function judgeCodes(ctx: Context, secrets: Secrets, calls: readonly SignIn[], outcomes: (Answer | DomainError | undefined)[]) {
  const wrong = new Map<string, Buffer>()
  for (const [n, call] of calls.entries()) {
    if (outcomes[n] !== undefined || call.body.how !== 'CODE') continue
    const key = keyOf(secrets, call)
    const name = key?.toString('hex') ?? ''
    if (!wrong.has(name) && codeIsFresh(secrets, call, ctx.now)) continue
    outcomes[n] = key === null ? expired() : wrongDigits()
    if (key !== null) wrong.set(name, key)
  }
  for (const key of wrong.values()) {
    await rateLimit(ctx, tries, key, mostWrong, wrongSeconds).catch((error: unknown) => {
      if (!(error instanceof DomainError)) throw error
      calls.forEach((call, n) => {
        if (keyOf(secrets, call)?.equals(key) === true) outcomes[n] = tooOften()
      })
    })
  }
}

/**
 * Checks in a batch of callers with one UPDATE.
 * @returns a result or an error for each call, in order
 */
export async function signIn(ctx: Context, secrets: Secrets, calls: SignIn[]): Promise<(Answer | DomainError)[]> {
  const outcomes: (Answer | DomainError | undefined)[] = calls.map(({ params, caller }) => {
    if (caller.account?.subjectId !== params.memberId) return notYours()
    return undefined
  })
  await judgeCodes(ctx, secrets, calls, outcomes)
  const open = calls.flatMap((call, n) => (outcomes[n] === undefined ? [{ call, n }] : []))
  if (open.length === 0) return outcomes as (Answer | DomainError)[]
  const rows = await ctx.query(sql<{ n: number; at: string; heldOn: string | null }>`
    update meetings.attendance a set state = asked.state, leave_reason = null, confirmed_by = 'SELF', device_at = asked.device_at, confirmed_at = platform.now()
    from (${asking(secrets, open)}) asked
    -- Look up each gathering by key. With a plain join, the planner scans all gatherings of the organisation.
    cross join lateral (
      select g.held_on, g.mode from meetings.gathering g where g.county = asked.county and g.id = asked.gathering_id
        and (g.organisation_id = asked.organisation_id) is true and g.state = 'IN_PROGRESS' offset 0) g
    where a.county = asked.county and a.gathering_id = asked.gathering_id and a.member_id = asked.member_id
      and (asked.state = 'PRESENT_ONSITE' or g.mode <> 'ONSITE') and a.state not in ('PRESENT_ONSITE', 'PRESENT_ONLINE')
      ${open.some(({ call }) => isTyped(call)) ? sql`and not ${spent(ctx)}` : sql``}
    returning asked.n, a.confirmed_at as at, g.held_on`)
  for (const { n, at, heldOn } of rows) {
    const call = calls[n]
    if (call === undefined) continue
    const { node, params, caller, body } = call
    outcomes[n] = { memberId: params.memberId, state: stateBy(body.how), confirmedAt: at, repeated: false }
    ctx.emit(
      {
        type: signedIn,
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
  await explain(ctx, secrets, calls, outcomes)
  return outcomes as (Answer | DomainError)[]
}

const stateBy = (how: SignIn['body']['how']) => (how === 'CODE' ? ('PRESENT_ONSITE' as const) : ('PRESENT_ONLINE' as const))

/** SQL relation with one row per request. */
const asking = (secrets: Secrets, open: readonly { call: SignIn; n: number }[]) => sql`
  select * from unnest(${open.map((o) => o.call.node.county)}::text[], ${open.map((o) => o.call.params.gatheringId)}::uuid[],
    ${open.map((o) => o.call.node.id)}::uuid[], ${open.map((o) => o.call.params.memberId)}::uuid[],
    ${open.map((o) => stateBy(o.call.body.how))}::text[], ${open.map((o) => o.call.body.deviceAt)}::timestamptz[], ${open.map((o) => o.n)}::int[],
    ${open.map((o) => keyOf(secrets, o.call))}::bytea[]) as t(county, gathering_id, organisation_id, member_id, state, device_at, n, tries)`

/**
 * Fills in the outcome of requests that updated no row. Runs as a second statement, so that it sees concurrent writes by other requests or
 * servers.
 */
async function explain(
  ctx: Context,
  secrets: Secrets,
  calls: readonly SignIn[],
  outcomes: (Answer | DomainError | undefined)[],
): Promise<void> {
  const rest = calls.flatMap((call, n) => (outcomes[n] === undefined ? [{ call, n }] : []))
  if (rest.length === 0) return
  const rows = await ctx.query(sql<Found>`
    select asked.n, g.id is not null as found, a.member_id is not null as "onRoster", g.state, g.mode, a.state as before, a.confirmed_at as at, ${spent(ctx)} as spent
    from (${asking(secrets, rest)}) asked
    left join meetings.gathering g on g.county = asked.county and g.id = asked.gathering_id and g.organisation_id = asked.organisation_id
    left join meetings.attendance a on a.county = asked.county and a.gathering_id = asked.gathering_id and a.member_id = asked.member_id`)
  for (const row of rows) {
    const call = calls[row.n]
    if (call !== undefined) outcomes[row.n] = explained(row, call, ctx.now)
  }
}

function explained(row: Found, call: SignIn, now: Date): Answer | DomainError {
  if (!row.found) return new DomainError('NOT_FOUND')
  if (!row.onRoster) return notOnRoster()
  if (row.before === 'PRESENT_ONSITE' || row.before === 'PRESENT_ONLINE') {
    return { memberId: call.params.memberId, state: row.before, confirmedAt: row.at ?? now.toISOString(), repeated: true }
  }
  if (row.state !== 'IN_PROGRESS') {
    return domainError(
      'WRONG_STATE',
      '活动还没有开始，或已经结束，不能签到。如您到了会，请告诉记录人。',
      'The gathering is not in progress. If you were there, tell the recorder.',
    )
  }
  if (row.mode === 'ONSITE' && call.body.how === 'ONLINE') return onsiteOnly()
  if (row.spent) return tooOften()
  // The gathering started between the two statements, so a retry will succeed.
  return new DomainError('BUSY', { retryAfter: 1 })
}
