/** A certificate as it follows from its case, and the editions of it that are on record. */
import { openAnswers, type CaseDetail } from '#modules/core/cases'
import type { certificateStatus } from '#pass'
import { type Context, advisoryLock, type LocalizedText, sql } from '#platform'
import { isOffice, permissionOf, type Side, stateOf, subjectOf } from '#procedures'
import { addDays, addMonths, dayOf } from '#rules'

export interface Edition {
  edition: number
  /** Null while nobody has been handed it. */
  place: number | null
  office: string
  issuedAt: string
  state: keyof typeof certificateStatus
  endedOn: string | null
  actId: string | null
  /** Why it was ended; empty once the case was erased. */
  reason: string
}

export interface Certificate {
  whole: CaseDetail
  entryId: string
  title: LocalizedText
  /** Whom it is of: a child, somebody who has died, or whoever asked. */
  holder: string
  /** The side of the office that issued it, and that office as it stands there now. */
  issuer: { side: string; id: string; path: string; name: string }
  validFrom: string
  validUntil: string | null
  /** Those that were replaced, the first first. */
  earlier: Edition[]
  present: Edition
}

/** Has the case ended in a way that leaves nothing granted? */
export const isUndone = (end: string | undefined): boolean => end === 'refused' || end === 'withdrawn'

/** The office whose head decides such cases, whoever took the step; where no head does, the office that took it, else the one that receives them. */
function issuerOf({ defined: { sides }, offices }: CaseDetail, took: string): Certificate['issuer'] {
  const standing = [took, ...offices.keys()].filter((name) => offices.has(name))
  const decides = (side: Side | undefined) => isOffice(side) && permissionOf(side) === 'decide:case'
  const side = standing.find((name) => decides(sides[name])) ?? standing[0] ?? ''
  const { id = '', path = '', name = '' } = offices.get(side) ?? {}
  return { side, id, path, name }
}

/** The day before the same day of that month; where it has no such day, its last. Source: 民法典 202. */
function lastDayAfter(from: string, months: number): string {
  const same = addMonths(from, months)
  return same.slice(8) === from.slice(8) ? addDays(same, -1) : same
}

/** The certificate that a case has given, if it has. Writes nothing. */
export async function findCertificate(ctx: Context, whole: CaseDetail): Promise<Certificate | undefined> {
  const { county, id, defined, rows, life, key } = whole
  const entry = rows.find(({ state }) => defined.states[state]?.certificate !== undefined)
  if (entry === undefined) return undefined
  const { paper = defined.words, certificate: { validMonths } = {} } = defined.states[entry.state] ?? {}
  const issuer = issuerOf(whole, entry.side)
  const stored = await ctx.query(sql<Omit<Edition, 'reason'> & { sealed: Buffer | null }>`
    select edition, place, office, issued_at, state, ended_on, act_id, reason as sealed
    from certificates.edition where county = ${county} and case_id = ${id} order by edition`)
  const editions = stored.map(({ sealed, ...row }): Edition => {
    const { reason = '' } = openAnswers(key, row.actId ?? '', sealed) as { reason?: string }
    return { ...row, reason }
  })
  const issuedAt = entry.at ?? `${entry.on}T00:00:00+08:00`
  const first = { edition: 1, place: null, office: issuer.name, issuedAt, state: 'VALID', endedOn: null, actId: null, reason: '' } as const
  const last = editions.at(-1) ?? first
  const stands = defined.states[stateOf(life)]
  // The status list follows a moment later (`followCases`); whoever reads the case does not wait for it.
  const isOver = isUndone(stands?.end) && last.actId === null
  const said = rows.at(-1)?.answers['reason']
  const reason = typeof said === 'string' ? said : (stands?.words.zh ?? '')
  return {
    whole,
    entryId: entry.id,
    title: paper,
    holder: subjectOf(life.answers)?.[1].name ?? '',
    issuer,
    validFrom: entry.on,
    validUntil: validMonths === undefined ? null : lastDayAfter(entry.on, validMonths),
    earlier: editions.slice(0, -1),
    present: isOver ? { ...last, state: 'TAKEN_BACK', endedOn: whole.closedOn, reason } : last,
  }
}

export function stateNow(ctx: Context, { present, validUntil }: Certificate): 'VALID' | 'EXPIRED' | 'TAKEN_BACK' {
  if (present.state !== 'VALID') return 'TAKEN_BACK'
  return validUntil !== null && validUntil < dayOf(ctx.now) ? 'EXPIRED' : 'VALID'
}

/**
 * Until the commit, no step is taken in the case and nobody else changes its certificate. Without that, an edition could be written after the end of its
 * case was followed, and stay valid. Call it before the case is read.
 */
export async function holdCase(ctx: Context, caseId: string): Promise<void> {
  await ctx.query(sql`select from cases.case where id = ${caseId} for no key update`)
}

/** Gives an edition its place in the status lists, unless it has one. The case is held. */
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
