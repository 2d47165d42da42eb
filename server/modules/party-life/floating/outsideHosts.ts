/** Records for a member whose host is not on the platform. The home branch enters the attendance that the host has confirmed on paper. */
import { randomUUID } from 'node:crypto'
import { type Context, domainError, insert, sql, validationError } from '#platform'
import type { StoredRegistration } from './rows.ts'

const maxNameLength = 80

/** Returns a step's note as the name of a host or meeting. @throws DomainError INVALID if it is blank or too long */
export function parseName(note: string): string {
  const name = note.trim().replaceAll(/\s+/g, ' ')
  if (name !== '' && name.length <= maxNameLength) return name
  throw validationError(
    'INVALID',
    'body.note',
    `请填写名称，最多${maxNameLength}个字。`,
    `Enter a name of at most ${maxNameLength} characters.`,
  )
}

/** Adds a participation, at most one of a kind per day. @throws DomainError WRONG_STATE, INVALID */
export async function recordOutsideAttendance(
  ctx: Context,
  { county, id, memberId, name, homeId, path, outsideHost }: StoredRegistration,
  { on, kind, note }: { on: string; kind?: string | undefined; note: string },
): Promise<void> {
  if (outsideHost === null)
    throw domainError(
      'WRONG_STATE',
      '流入地党组织在本平台，参加记录由其登记。',
      'The host is on this platform and records attendance itself.',
    )
  if (kind === undefined) throw validationError('INVALID', 'body.kind', '请选择活动类型。', 'Select a type.')
  const existing = await ctx.find(sql`
    select from floating.participation where county = ${county} and member_id = ${memberId} and on_day = ${on} and ${kind} = any(kinds) limit 1`)
  if (existing !== undefined)
    throw validationError(
      'INVALID',
      'body.on',
      '当日已有同类活动记录，请核对日期。',
      'This type of meeting is already recorded for that day. Check the date.',
    )
  const member = { county, registrationId: id, memberId, name, organisationId: homeId, path }
  const meeting = { hostName: outsideHost, outside: `${on} ${kind}`, title: parseName(note), kinds: [kind], onDay: on }
  await ctx.query(
    insert('floating.participation', { id: randomUUID(), ...member, ...meeting, attendance: 'PRESENT', recordedBy: ctx.account.name }),
  )
}
