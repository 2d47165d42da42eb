/** Derives a certificate from its case and its stored editions. */
import { decryptAnswers, type CaseDetail } from '#modules/core/cases'
import type { certificateStatus } from '#pass'
import { type Context, advisoryLock, type LocalizedText, sql } from '#platform'
import { isOffice, permissionOf, type Side, getCaseState, findCaseSubject, getMemberAnswers } from '#procedures'
import { addDays, addMonths, dayOf } from '#rules'

export interface Edition {
  edition: number
  /** The index in the county's status lists. Null until the edition is first downloaded. */
  place: number | null
  office: string
  issuedAt: string
  state: keyof typeof certificateStatus
  endedOn: string | null
  actId: string | null
  /** Why the edition was replaced or revoked. Empty once the case is erased. */
  reason: string
}

export interface Certificate {
  whole: CaseDetail
  entryId: string
  title: LocalizedText
  /** The name of the subject: a child, a deceased person, the applicant, or the member whom the case names. */
  holder: string
  /** The issuing side, and the office currently on that side. */
  issuer: { side: string; id: string; path: string; name: string }
  validFrom: string
  validUntil: string | null
  /** The replaced editions, oldest first. `present` is the current one. */
  earlier: Edition[]
  present: Edition
}

/** Checks whether the case ended with nothing granted. */
export const isRefusedOrWithdrawn = (end: string | undefined): boolean => end === 'refused' || end === 'withdrawn'

/**
 * Returns the office whose head decides the procedure, regardless of who took the step. Falls back to the office that took it, then to the
 * receiving office.
 */
function issuerOf({ defined: { sides }, offices }: CaseDetail, actingSide: string): Certificate['issuer'] {
  const candidates = [actingSide, ...offices.keys()].filter((name) => offices.has(name))
  const decides = (side: Side | undefined) => isOffice(side) && permissionOf(side) === 'decide:case'
  const side = candidates.find((name) => decides(sides[name])) ?? candidates[0] ?? ''
  const { id = '', path = '', name = '' } = offices.get(side) ?? {}
  return { side, id, path, name }
}

/**
 * Returns the last day of a period of months: the day before the same date, or the month's last day if it has no such date. Source: 民法典
 * 202.
 */
function lastValidDay(from: string, months: number): string {
  const same = addMonths(from, months)
  return same.slice(8) === from.slice(8) ? addDays(same, -1) : same
}

/** Returns the id of the member who holds the certificate of a case without an applicant, such as an enrolment. */
export const findHoldingMemberId = ({ applicantId, life }: CaseDetail): string | undefined =>
  applicantId === null ? getMemberAnswers(life.answers)[0]?.[1].memberId : undefined

/** Finds the certificate that a case has produced, if any. Read-only. */
export async function findCertificate(ctx: Context, detail: CaseDetail): Promise<Certificate | undefined> {
  const { county, id, defined, rows, life, key } = detail
  const entry = rows.find(({ state }) => defined.states[state]?.certificate !== undefined)
  if (entry === undefined) return undefined
  const { paper = defined.words, certificate: { validMonths } = {} } = defined.states[entry.state] ?? {}
  const issuer = issuerOf(detail, entry.side)
  const stored = await ctx.query(sql<Omit<Edition, 'reason'> & { sealed: Buffer | null; isVoided: boolean }>`
    select edition, place, office, issued_at, state, ended_on, act_id, reason as sealed, state = 'VOIDED' as is_voided
    from certificates.edition where county = ${county} and case_id = ${id} order by edition`)
  const editions = stored.flatMap(({ sealed, isVoided, ...row }): Edition[] => {
    if (isVoided) return []
    const { reason = '' } = decryptAnswers(key, row.actId ?? '', sealed) as { reason?: string }
    return [{ ...row, reason }]
  })
  const issuedAt = entry.at ?? `${entry.on}T00:00:00+08:00`
  const first = {
    edition: stored.length + 1,
    place: null,
    office: issuer.name,
    issuedAt,
    state: 'VALID',
    endedOn: null,
    actId: null,
    reason: '',
  } as const
  const last = editions.at(-1) ?? first
  const caseState = defined.states[getCaseState(life)]
  // `revocationProjection` updates the status list asynchronously, so derive the revocation from the case here.
  const isRevokedByCase = isRefusedOrWithdrawn(caseState?.end) && last.actId === null
  const statedReason = rows.at(-1)?.answers['reason']
  const reason = typeof statedReason === 'string' ? statedReason : (caseState?.words.zh ?? '')
  return {
    whole: detail,
    entryId: entry.id,
    title: paper,
    holder: (findCaseSubject(life.answers) ?? getMemberAnswers(life.answers)[0])?.[1].name ?? '',
    issuer,
    validFrom: entry.on,
    validUntil: validMonths === undefined ? null : lastValidDay(entry.on, validMonths),
    earlier: editions.slice(0, -1),
    present: isRevokedByCase ? { ...last, state: 'TAKEN_BACK', endedOn: detail.closedOn, reason } : last,
  }
}

export function currentCertificateState(ctx: Context, { present, validUntil }: Certificate): 'VALID' | 'EXPIRED' | 'TAKEN_BACK' {
  if (present.state !== 'VALID') return 'TAKEN_BACK'
  return validUntil !== null && validUntil < dayOf(ctx.now) ? 'EXPIRED' : 'VALID'
}

/**
 * Locks the case until commit, blocking steps and other certificate changes. Otherwise an edition could be inserted after the case's end
 * was processed, and stay valid. Call this before reading the case.
 */
export async function lockCase(ctx: Context, caseId: string): Promise<void> {
  await ctx.query(sql`select from cases.case where id = ${caseId} for no key update`)
}

/** Assigns an edition its status list index, unless it has one. The case must be locked. */
export async function putEdition(
  ctx: Context,
  { county, id }: CaseDetail,
  { edition, place, office, issuedAt }: Pick<Edition, 'edition' | 'place' | 'office' | 'issuedAt'>,
): Promise<number> {
  if (place !== null) return place
  await advisoryLock(ctx, `certificates ${county}`)
  const added = await ctx.get(sql<{ place: number }>`
    insert into certificates.edition (county, case_id, edition, place, office, issued_at)
    select ${county}, ${id}, ${edition}, coalesce(max(place) + 1, 0), ${office}, ${issuedAt} from certificates.edition where county = ${county}
    returning place`)
  return added.place
}
