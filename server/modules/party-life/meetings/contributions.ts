/**
 * Remote contributions (patrol mode): text or voice notes that absent members send to a gathering. The recorder decides whether they count
 * as attendance.
 */
import type { z } from 'zod'
import type { putContribution } from '#contract/party-life/attendance'
import type * as contract from '#contract/party-life/meetings'
import type { BodyOf } from '#contract/operation'
import { type Context, DomainError, insert, type Node, sql, validationError, holdFiles } from '#platform'
import { recordRollCall } from './hold.ts'
import { notifyRecordKeepers } from './notice.ts'
import { loadGathering } from './read.ts'
import { assertStepAllowed } from './states.ts'
import { notOnRosterError } from './steps.ts'

type Contribution = z.output<typeof contract.Contribution>
type Input = BodyOf<typeof putContribution>

const columns = sql`c.id, c.member_id, c.name, c.text, c.device_at, c.received_at, c.counts,
  c.decided_name as "decidedByName", c.file_id, f.name as "fileName", f.media_type`

type Row = Omit<Contribution, 'file'> & { fileId: string | null; fileName: string | null; mediaType: string | null }

const serializeContribution = ({ fileId, fileName, mediaType, ...row }: Row): Contribution => ({
  ...row,
  file: fileId === null ? null : { fileId, name: fileName ?? '', mediaType: mediaType ?? '' },
})

/** Lists a gathering's contributions in the order received. */
export async function listContributions(ctx: Context, county: string, gatheringId: string): Promise<Contribution[]> {
  const rows = await ctx.query(sql<Row>`
    select ${columns} from meetings.contribution c left join platform.file f on f.id = c.file_id
    where c.county = ${county} and c.gathering_id = ${gatheringId} order by c.received_at, c.id`)
  return rows.map(serializeContribution)
}

/**
 * Stores the caller's contribution. Idempotent.
 * @throws DomainError WRONG_STATE, NOT_ON_ROSTER, INVALID, ID_TAKEN
 */
export async function addContribution(
  ctx: Context,
  organisation: Node,
  gatheringId: string,
  id: string,
  input: Input,
): Promise<Contribution> {
  const { county, id: nodeId, path } = organisation
  const { text, fileId, deviceAt } = input
  const memberId = ctx.account.subjectId
  const existing = await ctx.find(sql<{ gatheringId: string; memberId: string; text: string; fileId: string | null }>`
    select gathering_id, member_id, text, file_id from meetings.contribution
    where county = ${county} and id = ${id}`)
  const gathering = await loadGathering(ctx, organisation, gatheringId)
  if (existing !== undefined) {
    const same =
      existing.gatheringId === gatheringId && existing.memberId === memberId && existing.text === text && existing.fileId === fileId
    if (!same) throw new DomainError('ID_TAKEN')
    return getContribution(ctx, county, id)
  }
  assertStepAllowed('contribute', gathering.state)
  const attendee = await ctx.find(sql<{ name: string }>`
    select name from meetings.attendance where county = ${county} and gathering_id = ${gatheringId} and member_id = ${memberId}`)
  if (attendee === undefined || memberId === null) throw notOnRosterError()
  if (text.trim() === '' && fileId === null) {
    throw validationError('INVALID', 'body.text', '请输入发言内容或录制语音。', 'Enter text or record a voice message.')
  }
  const { said } = await ctx.get(sql<{ said: number }>`
    select count(*)::int as said from meetings.contribution where county = ${county} and gathering_id = ${gatheringId} and member_id = ${memberId}`)
  if (said >= maxPerMember) throw tooManyContributionsError()
  await assertOwnFile(ctx, fileId)
  await ctx.query(insert('meetings.contribution', { county, id, gatheringId, memberId, name: attendee.name, text, fileId, deviceAt }))
  if (fileId !== null) await holdFiles(ctx, 'meetings.contribution', id, fileId)
  await notifyRecordKeepers(ctx, organisation, gatheringId, {
    kind: 'meetings.contribution',
    title: { zh: `远程发言：${gathering.title}`, en: `Remote contribution: ${gathering.title}` },
    body: { zh: '请查看发言，并认定是否计为线上到会。', en: 'Review it and decide whether it counts as online attendance.' },
    once: `meetings.contribution:${gatheringId}`,
  })
  ctx.emit({ type: 'meetings.contribution.received', county, nodeId, path, subjectId: memberId, data: { gatheringId } })
  ctx.audit({ operation: 'meetings.putContribution', county, subjectId: memberId, rows: 1 })
  return getContribution(ctx, county, id)
}

/** Maximum contributions per member and gathering, so that one member cannot flood the record. */
const maxPerMember = 20
const tooManyContributionsError = () =>
  new DomainError('TOO_MANY_ATTEMPTS', {
    retryAfter: 3600,
    sentence: {
      zh: `每次会议最多提交${maxPerMember}条发言，如需补充请联系支部书记。`,
      en: `The limit is ${maxPerMember} contributions per meeting. Contact the secretary.`,
    },
  })

async function getContribution(ctx: Context, county: string, id: string): Promise<Contribution> {
  return serializeContribution(
    await ctx.get(sql<Row>`
      select ${columns} from meetings.contribution c left join platform.file f on f.id = c.file_id where c.county = ${county} and c.id = ${id}`),
  )
}

async function assertOwnFile(ctx: Context, fileId: string | null): Promise<void> {
  if (fileId === null) return
  const file = await ctx.find(sql`select id from platform.file where id = ${fileId} and account_id = ${ctx.account.id}`)
  if (file === undefined) throw validationError('INVALID', 'body.fileId', '录音不存在，请重新发送。', 'Recording not found. Send it again.')
}

/**
 * Records whether a contribution counts as online attendance. Does not change a member who is present on site.
 * @throws DomainError NOT_FOUND, WRONG_STATE
 */
export async function decideContribution(
  ctx: Context,
  organisation: Node,
  gatheringId: string,
  id: string,
  counts: boolean,
): Promise<void> {
  const { county } = organisation
  const gathering = await loadGathering(ctx, organisation, gatheringId, true)
  const existing = await ctx.get(sql<{ memberId: string; counts: boolean | null; deviceAt: string; state: string }>`
    select c.member_id, c.counts, c.device_at, a.state from meetings.contribution c
    join meetings.attendance a on a.county = c.county and a.gathering_id = c.gathering_id and a.member_id = c.member_id
    where c.county = ${county} and c.id = ${id} and c.gathering_id = ${gatheringId}`)
  if (existing.counts === counts) return
  assertStepAllowed('callRoll', gathering.state)
  await ctx.query(sql`
    update meetings.contribution set counts = ${counts}, decided_name = ${ctx.account.name} where county = ${county} and id = ${id}`)
  const mark = (state: 'PRESENT_ONLINE' | 'EXPECTED') =>
    recordRollCall(ctx, organisation, gatheringId, [{ memberId: existing.memberId, state, leaveReason: null, deviceAt: existing.deviceAt }])
  if (counts && existing.state !== 'PRESENT_ONSITE' && existing.state !== 'PRESENT_ONLINE') await mark('PRESENT_ONLINE')
  if (existing.counts === true && existing.state === 'PRESENT_ONLINE') await mark('EXPECTED')
  ctx.audit({ operation: 'meetings.decideContribution', county, subjectId: existing.memberId, rows: 1 })
}
