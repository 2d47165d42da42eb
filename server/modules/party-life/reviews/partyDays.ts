/** Political birthdays (政治生日) and oath renewals (重温入党誓词): a monthly list for branch officers and a card for each member. */
import { getGatheringSummaries, listConfirmedSegments } from '#modules/party-life/meetings'
import { listJoinDates } from '#modules/directory/members'
import { type Context, DomainError, type Node, sql, versionOf, assertUnchanged } from '#platform'
import { addMonths, addYears, dayOf, politicalBirthday } from '#rules'

export async function getPartyDays(ctx: Context, branch: Node, month: string) {
  const [members, oaths] = await Promise.all([listJoinDates(ctx, branch), oathsOf(ctx, branch)])
  const birthdays = members.flatMap((member) => {
    const birthday = politicalBirthday(member.joinedOn, month)
    return birthday === undefined ? [] : [{ ...member, ...birthday }]
  })
  ctx.audit({ operation: 'reviews.getPartyDays', county: branch.county, subjectId: branch.id, rows: birthdays.length })
  return {
    birthdays: birthdays.sort((a, b) => a.day.localeCompare(b.day)),
    oaths: oaths.filter(({ heldOn }) => heldOn !== null && heldOn.startsWith(month)),
  }
}

async function oathsOf(ctx: Context, branch: Node) {
  const rows = await ctx.query(sql<{ gatheringId: string; note: string }>`
    select gathering_id, note from reviews.oath where county = ${branch.county} and organisation_id = ${branch.id}`)
  const about = await getGatheringSummaries(
    ctx,
    rows.map(({ gatheringId }) => ({ county: branch.county, gatheringId })),
  )
  return rows.flatMap((row) => {
    const { title = '', heldOn = null } = about.get(row.gatheringId) ?? {}
    // A voided gathering has no day.
    return heldOn === null ? [] : { ...row, title, heldOn, version: versionOf(row.note) }
  })
}

/**
 * Records that the oath was renewed at a confirmed gathering.
 * @throws DomainError NOT_FOUND, STALE_VERSION
 */
export async function putOath(ctx: Context, branch: Node, gatheringId: string, note: string, version?: number) {
  const today = dayOf(ctx.now)
  const segments = await listConfirmedSegments(ctx, branch.county, [branch.id], addYears(today, -3), today)
  if (!segments.some((one) => one.gatheringId === gatheringId)) throw new DomainError('NOT_FOUND')
  const read = async () =>
    (await ctx.find(sql<{ note: string }>`select note from reviews.oath where county = ${branch.county} and gathering_id = ${gatheringId}`))
      ?.note
  await assertUnchanged(ctx, { key: `oath ${gatheringId}`, version, read, next: note })
  const rows = await ctx.query(sql`
    insert into reviews.oath (county, gathering_id, organisation_id, path, note) values (${branch.county}, ${gatheringId}, ${branch.id}, ${branch.path}, ${note})
    on conflict (county, gathering_id) do update set note = excluded.note where reviews.oath.note <> excluded.note returning gathering_id`)
  if (rows.length > 0) ctx.happened('reviews.oath.renewed', branch, gatheringId)
  const about = (await getGatheringSummaries(ctx, [{ county: branch.county, gatheringId }])).get(gatheringId)
  return { gatheringId, title: about?.title ?? '', heldOn: about?.heldOn ?? null, note, version: versionOf(note) }
}

/** Returns the member's political birthday in this month or the next eleven, or null. */
export async function findNextPoliticalBirthday(ctx: Context, branch: Node, memberId: string) {
  const joinedOn = (await listJoinDates(ctx, branch)).find((member) => member.memberId === memberId)?.joinedOn
  if (joinedOn === undefined) return null
  const first = `${dayOf(ctx.now).slice(0, 7)}-01`
  for (let n = 0; n < 12; n += 1) {
    const birthday = politicalBirthday(joinedOn, addMonths(first, n).slice(0, 7))
    if (birthday !== undefined) return { joinedOn, ...birthday }
  }
  return null
}
