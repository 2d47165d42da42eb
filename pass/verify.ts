/** Offline verification of a pass code: a pure function of the text, the trust bundle and the time. */
import { readCode } from './code.ts'
import { verifyingKey } from './keys.ts'
import { type ReadPass, readPass } from './pass.ts'
import { PassProblem } from './problem.ts'
import { type Proof, proofSeconds, proves, readProof } from './proof.ts'
import { isSignedBy } from './sign1.ts'
import { status } from './statuses.ts'
import type { Trust } from './trust.ts'
import { accepting, ageInWords, dayInWords, type Facts, inWords, type Outcome, type Sentence, type Variant } from './messages.ts'

/** The content of a pass whose signature is valid. */
export interface VerifiedPass {
  copyId: string
  /** Masked, for example 王*明. */
  name: string
  branch: string
  /** Name of the committee that issued it. */
  issuer: string
  issuedAt: Date
  expiresAt: Date
  /** True if bound to a phone, false for a paper copy. */
  holderBound: boolean
}

export interface Verdict {
  outcome: Outcome
  accepted: boolean
  /** A short heading that is readable from a distance. */
  title: Sentence
  /** Explanation of the outcome. */
  sentence: Sentence
  /** The recommended next action. */
  next: Sentence
  /** Null unless a trusted issuer signed the pass. */
  pass: VerifiedPass | null
  /** Age in seconds of the status list used; null if there was none. */
  listAge: number | null
}

/**
 * Allowed clock skew between two phones in seconds, and so how far in the future a proof may be. Phones sync their clocks when online and
 * drift a few seconds per week offline.
 */
export const phoneClockSeconds = 30

/**
 * How far, in seconds, a verifier's clock may lag behind the platform's for a newly signed pass or list. Five minutes is negligible for
 * passes (valid for months) and lists (days), and covers a month of offline drift.
 */
export const documentClockSeconds = 300

/**
 * A clock set to the wrong time zone, half of the day or date is off by whole hours, up to a day. A proof of such an age (±
 * `phoneClockSeconds`) may indicate a wrong clock rather than a screenshot. Both are rejected, with different messages.
 */
const hourSeconds = 3600
const maxHoursOff = 24

const secondsBetween = (from: Date, to: Date): number => Math.floor((to.getTime() - from.getTime()) / 1000)
const emptyText: Sentence = { zh: '', en: '' }

/** The result of a check, with the values for its message. */
interface Finding {
  variant: Variant
  age?: number
  on?: Date
}

interface VerifyOptions {
  /**
   * True when re-checking later, as when the platform receives a phone's offline checks. Lists newer than `at` then apply and do not
   * indicate a wrong clock.
   */
  afterwards?: boolean
}

/**
 * Verifies scanned text. Returns a verdict for any input and never throws.
 * @param text the text from a camera or scanner
 * @param trust see `openTrust`
 * @param at the time by the verifier's clock
 */
export async function verify(text: string, trust: Trust, at: Date, { afterwards = false }: VerifyOptions = {}): Promise<Verdict> {
  let code: ReturnType<typeof readCode>
  let pass: ReadPass
  let proof: Proof | null
  try {
    code = readCode(text)
    if (code === undefined) return buildVerdict({ variant: 'OTHER_CODE' })
    pass = readPass(code.pass)
    proof = code.proof === null ? null : readProof(code.proof)
  } catch (error) {
    if (error instanceof PassProblem) return buildVerdict({ variant: 'ALTERED' })
    throw error
  }
  const issuer = trust.issuer(pass.kid, pass.status.uri)
  if (issuer === undefined) return buildVerdict({ variant: 'ISSUER_UNKNOWN' })
  if (!(await isSignedBy(pass.signed, await trust.keyOf(issuer)))) return buildVerdict({ variant: 'ALTERED' })

  const list = trust.statuses(issuer, pass.status.uri)
  const { copyId, name, branch, issuedAt, expiresAt, holder } = pass
  const verified = { copyId, name, branch, issuer: issuer.name, issuedAt, expiresAt, holderBound: holder !== null }
  const toVerdict = (finding: Finding) =>
    buildVerdict(finding, verified, list === undefined ? null : Math.max(0, secondsBetween(list.issuedAt, at)))

  const listedAt = Math.max(issuer.listedAt.getTime(), list?.issuedAt.getTime() ?? 0)
  const behind = secondsBetween(at, new Date(listedAt))
  if (!afterwards && behind > documentClockSeconds) return toVerdict({ variant: 'CLOCK_LIST', age: behind })
  if (issuer.withdrawnAt !== null && issuedAt >= issuer.withdrawnAt)
    return toVerdict({ variant: 'ISSUER_WITHDRAWN', on: issuer.withdrawnAt })
  if (issuedAt < issuer.validFrom || issuedAt > issuer.validUntil) return toVerdict({ variant: 'ISSUER_EXPIRED', on: issuedAt })
  if (secondsBetween(at, issuedAt) > documentClockSeconds) return toVerdict({ variant: 'NOT_YET', on: issuedAt })
  if (at >= expiresAt) return toVerdict({ variant: 'EXPIRED', on: expiresAt })
  const value = list?.at(pass.status.index)
  if (value === status.revoked) return toVerdict({ variant: 'REVOKED' })
  if (value !== undefined && value !== status.valid) return toVerdict({ variant: 'SUSPENDED' })
  const holderProblem = await checkHolderProof(pass, code.pass, proof, at)
  if (holderProblem !== undefined) return toVerdict(holderProblem)
  if (list === undefined || value === undefined) return toVerdict({ variant: 'LIST_MISSING' })
  const paper = holder === null
  if (at > list.expiresAt) return toVerdict({ variant: paper ? 'LIST_OLD_PAPER' : 'LIST_OLD', age: secondsBetween(list.issuedAt, at) })
  if (at > issuer.listExpiresAt)
    return toVerdict({ variant: paper ? 'ISSUERS_OLD_PAPER' : 'ISSUERS_OLD', age: secondsBetween(issuer.listedAt, at) })
  return toVerdict({ variant: paper ? 'VALID_PAPER' : 'VALID' })
}

/** Checks that the bound phone is showing the pass. Returns undefined on success, or for a paper copy shown without a proof. */
async function checkHolderProof(
  { holder, issuedAt }: ReadPass,
  pass: Uint8Array,
  proof: Proof | null,
  at: Date,
): Promise<Finding | undefined> {
  if (holder === null) return proof === null ? undefined : { variant: 'PROOF_WRONG' }
  if (proof === null) return { variant: 'COPY' }
  let key: CryptoKey
  try {
    key = await verifyingKey(holder)
  } catch {
    return { variant: 'PROOF_WRONG' }
  }
  if (!(await proves(proof, pass, key))) return { variant: 'PROOF_WRONG' }
  const age = secondsBetween(proof.at, at)
  if (Math.abs(age) <= (age > 0 ? proofSeconds : phoneClockSeconds)) return undefined
  const early = secondsBetween(proof.at, issuedAt)
  if (age < 0 || early > documentClockSeconds || isWholeHours(age)) return { variant: 'CLOCK', age: Math.abs(age) }
  return { variant: 'PROOF_OLD', age }
}

function isWholeHours(age: number): boolean {
  const hours = Math.round(age / hourSeconds)
  return hours >= 1 && hours <= maxHoursOff && Math.abs(age - hours * hourSeconds) <= phoneClockSeconds
}

const outcomeByVariant: Record<Exclude<Variant, Outcome>, Outcome> = {
  LIST_OLD_PAPER: 'LIST_OLD',
  ISSUERS_OLD: 'LIST_OLD',
  ISSUERS_OLD_PAPER: 'LIST_OLD',
  CLOCK_LIST: 'CLOCK',
}

function buildVerdict({ variant, age = 0, on }: Finding, pass: VerifiedPass | null = null, listAge: number | null = null): Verdict {
  const outcome = variant in outcomeByVariant ? outcomeByVariant[variant as keyof typeof outcomeByVariant] : (variant as Outcome)
  const facts: Facts = { issuer: pass?.issuer ?? '', on: on === undefined ? emptyText : dayInWords(on), age: ageInWords(age) }
  return { outcome, accepted: accepting.includes(outcome), ...inWords(variant, facts), pass, listAge }
}
