/** Reads a member's ledger as a list of changes, and finds those that rest on an earlier one. */
import { standingItems } from '#contract/directory/members'
import type { LocatedMember, StatusValues } from '../currentStatus.ts'
import { type StoredEntry } from '../ledger.ts'

/** One thing that happened. A transfer in the province has an entry in each branch. */
export interface Change {
  entry: StoredEntry
  /** The MOVED_IN entry of a transfer. */
  arrival: StoredEntry | undefined
  /** The status fields that it changed, with their earlier values. */
  earlierStatus: Partial<StatusValues>
  /** It added the member's record. */
  isRegistration: boolean
}

export const entriesOf = ({ entry, arrival }: Change): StoredEntry[] => (arrival === undefined ? [entry] : [entry, arrival])
export const isMove = ({ entry }: Change): boolean => entry.kind === 'MOVED_OUT'

/** Identifies a change in requests for approval. Both entries of a transfer have the same values. */
export const matterOf = ({ memberId, recordedAt }: Pick<StoredEntry, 'memberId' | 'recordedAt'>): string[] => [memberId, recordedAt]

/** Derives the earlier status for an entry of an earlier release, which did not store it. */
function deriveEarlierStatus(entry: StoredEntry, earlier: readonly StoredEntry[], member: LocatedMember): Partial<StatusValues> {
  const last = (...kinds: StoredEntry['kind'][]) => earlier.findLast(({ kind }) => kinds.includes(kind))
  const lost = { contact: 'LOST_CONTACT', lostContactSince: last('LOST_CONTACT')?.on ?? entry.on } as const
  switch (entry.kind) {
    case 'LOST_CONTACT':
      return { contact: 'IN_CONTACT', lostContactSince: null }
    case 'FOUND':
      return lost
    case 'ABROAD':
      return { mobility: 'RESIDENT' }
    case 'BACK':
      return { mobility: 'ABROAD' }
    case 'MADE_FULL':
      return { stage: 'PROBATIONARY', fullMemberOn: null }
    case 'SUSPENDED':
      return { membership: 'NORMAL' }
    case 'RESTORED':
      return { membership: 'SUSPENDED', ...(last('LOST_CONTACT', 'FOUND')?.kind === 'LOST_CONTACT' && lost) }
    case 'CORRECTED_IN':
      return earlier.findLast(({ gain }) => gain !== 0)?.kind === 'SUSPENDED'
        ? { membership: 'SUSPENDED' }
        : { stage: 'FORMER', membership: 'TERMINATED' }
    case 'DIED':
    case 'RESIGNED':
    case 'REMOVED':
    case 'OTHER_END':
    case 'DISQUALIFIED':
    case 'CORRECTED_OUT':
      if (member.joinedOn === null) return { stage: member.lastEarlierStage ?? 'APPLICANT', membership: 'NONE' }
      return { stage: member.fullMemberOn === null ? 'PROBATIONARY' : 'FULL', membership: entry.gain < 0 ? 'NORMAL' : 'SUSPENDED' }
    default:
      return {}
  }
}

/** @param entries all of the member's, in the order of their entry */
export function toChanges(entries: readonly StoredEntry[], member: LocatedMember): Change[] {
  const isArrival = (entry: StoredEntry | undefined) => entry?.kind === 'MOVED_IN' && entry.otherId !== null
  return entries.flatMap((entry, n) => {
    if (isArrival(entry)) return []
    const earlierStatus = entry.replaced?.status ?? deriveEarlierStatus(entry, entries.slice(0, n), member)
    // A roster update may record a newcomer as admitted.
    const isNewcomer = entry.kind === 'ADMITTED' && entry.paper.startsWith('名册更新') && entry.replaced?.status === undefined
    const isRegistration = n === 0 && (entry.kind === 'REGISTERED' || entry.kind === 'MOVED_IN' || isNewcomer)
    return { entry, arrival: isArrival(entries[n + 1]) ? entries[n + 1] : undefined, earlierStatus, isRegistration }
  })
}

/** Lists what a change has written: status fields, and `roster` if it moved the member or changed their membership. */
function listWritten(change: Change): string[] {
  const { entry, earlierStatus, isRegistration } = change
  const changesRoster = isRegistration || isMove(change) || entry.gain !== 0 || 'membership' in earlierStatus
  return [...standingItems.filter((item) => item in earlierStatus), ...(changesRoster ? ['roster'] : [])]
}

/** Checks whether `later` replaced values of `earlier`, or was decided because of it. A suspension rests on lost contact or a stay abroad. */
export function restsOn(later: Change, earlier: Change): boolean {
  const { kind, replaced } = later.entry
  const grounds = kind === 'SUSPENDED' || kind === 'REMOVED' || replaced?.suspension !== undefined ? ['contact', 'mobility'] : []
  return listWritten(earlier).some((item) => [...listWritten(later), ...grounds].includes(item))
}

/** Checks whether `later` only took back `earlier` by hand: by a status correction, or by a transfer back. */
export function cancelsOut(earlier: Change, later: Change): boolean {
  const [one, other] = [earlier.entry, later.entry]
  if (isMove(earlier))
    return isMove(later) && other.paper === '' && other.otherId === one.organisationId && other.organisationId === one.otherId
  if (earlier.isRegistration) return other.kind === 'CORRECTED_OUT'
  // Voiding an end that voided a suspension restores the suspension, so the member's status would not stay.
  if (one.replaced?.suspension !== undefined) return false
  return one.gain < 0 && other.kind === 'CORRECTED_IN' && one.organisationId === other.organisationId
}
