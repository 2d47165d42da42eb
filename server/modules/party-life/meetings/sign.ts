/** Timestamped signatures on a record. The chair (`HOST`) and the recorder each sign for themselves. */
import { type Context, DomainError, type Node, sql, validationError } from '#platform'
import { type StoredGathering, loadGathering } from './read.ts'
import { assertStepAllowed } from './states.ts'

type Capacity = 'HOST' | 'RECORDER'

type RecordContent = Pick<StoredGathering, 'minutes' | 'agenda'>

/** Returns whether the record has minutes or at least one agenda note. */
export const hasContent = ({ minutes, agenda }: RecordContent): boolean =>
  minutes.trim() !== '' || agenda.some(({ note }) => note.trim() !== '')

/**
 * Checks that the record is not empty before it is signed or confirmed.
 * @throws DomainError RECORD_INCOMPLETE
 */
export function assertHasContent(content: RecordContent): void {
  if (hasContent(content)) return
  throw validationError(
    'RECORD_INCOMPLETE',
    'minutes',
    '会议记录不能为空，请填写议题情况或会议内容。',
    'The minutes are empty. Enter the discussion or meeting content.',
  )
}

/** Adds the caller's signature in this capacity. Idempotent. */
export const putSignature = (ctx: Context, { county, id }: Pick<StoredGathering, 'county' | 'id'>, as: Capacity): Promise<unknown> =>
  ctx.query(sql`
    insert into meetings.signature (county, gathering_id, capacity, account_id, by_name)
    values (${county}, ${id}, ${as}, ${ctx.account.id}, ${ctx.account.name}) on conflict do nothing`)

/** Deletes the signatures of a record that has changed and must be signed again. */
export const dropSignatures = (ctx: Context, { county, id }: Pick<StoredGathering, 'county' | 'id'>): Promise<unknown> =>
  ctx.query(sql`delete from meetings.signature where county = ${county} and gathering_id = ${id}`)

export interface RecordSignature {
  as: Capacity
  name: string
  at: string
}

export const signaturesOf = (ctx: Context, county: string, gatheringId: string): Promise<RecordSignature[]> =>
  ctx.query(sql<RecordSignature>`
    select capacity as as, by_name as name, at from meetings.signature where county = ${county} and gathering_id = ${gatheringId} order by at`)

/**
 * Signs the current version of the record as its chair.
 * @throws DomainError NOT_YOURS, WRONG_STATE, STALE_VERSION, RECORD_INCOMPLETE
 */
export async function signRecord(ctx: Context, organisation: Node, id: string, version: number): Promise<void> {
  const gathering = await loadGathering(ctx, organisation, id, true)
  if (gathering.hostId === null || gathering.hostId !== ctx.account.subjectId) {
    throw new DomainError('NOT_YOURS', {
      status: 403,
      sentence: { zh: '仅限主持人本人签名。', en: 'Only the chair can sign.' },
    })
  }
  if ((await signaturesOf(ctx, gathering.county, id)).some(({ as }) => as === 'HOST')) return
  assertStepAllowed('sign', gathering.state)
  if (version !== gathering.version) throw new DomainError('STALE_VERSION')
  assertHasContent(gathering)
  await putSignature(ctx, gathering, 'HOST')
  ctx.happened('meetings.gathering.signed', organisation, id, { data: { as: 'HOST' } })
}
