/**
 * Determines who can vote and be elected on a day, who votes in the next round, and who is present. All of it comes from that day's roster
 * and attendance record, not from user input.
 */
import type { z } from 'zod'
import type { CaseDetail } from '#modules/core/cases'
import type { Election } from '#contract/membership/elections'
import { inTheRoom } from '#modules/party-life/meetings'
import { apart, rosterOf } from '#modules/directory/members'
import { findNode } from '#modules/directory/organisations'
import { type Context, DomainError, type Node, type LocalizedText, sql } from '#platform'
import { byStrokes, type Course, dayOf, electionQuorum } from '#rules'
import { type Names, namesIn, requestOf, sheetsIn, whenOf } from './history.ts'

export async function organisationOf(ctx: Context, { organisationId }: CaseDetail): Promise<Node> {
  const node = await findNode(ctx, organisationId ?? '')
  if (node === undefined) throw new DomainError('NOT_FOUND')
  return node
}

/**
 * Lists members with voting rights in stroke order. Identical names are distinguished by group, or else by month of joining, so that a
 * ballot does not reveal ages.
 */
export async function electableOn(ctx: Context, node: Node, day: string): Promise<{ ids: string[]; names: Names }> {
  const roster = (await rosterOf(ctx, node, { day })).filter(({ hasVote }) => hasVote)
  const groups = await apart(ctx, node.county, roster, false)
  const twins = [...Map.groupBy(roster, ({ name }) => name).values()].filter(({ length }) => length > 1).flat()
  const joined = await ctx.query(sql<{ id: string; month: string }>`
    select id, to_char(joined_on, 'YYYY"年"FMMM"月入党"') as month from members.member
    where county = ${node.county} and id = any(${twins.map(({ memberId }) => memberId)}::uuid[])`)
  const named = roster.map(({ memberId, name }): [string, string] => {
    const mark = groups.get(memberId)?.zh ?? joined.find(({ id }) => id === memberId)?.month
    return [memberId, mark === undefined ? name : `${name}（${mark}）`]
  })
  named.sort(([, a], [, b]) => byStrokes(a, b))
  return { ids: named.map(([id]) => id), names: Object.fromEntries(named) }
}

/** Lists the voters, possible write-in candidates (`others`) and attendance for the next round on a given day. */
export async function dayIn(
  ctx: Context,
  node: Node,
  course: Course,
  on: string,
): Promise<z.output<typeof Election>['day'] & { names: Names }> {
  const { round, committee, elected, plan } = course
  const { ids, names } = await electableOn(ctx, node, on)
  const electors = round?.body === 'COMMITTEE' ? ids.filter((id) => committee?.includes(id)) : ids
  const heads = [plan.leader, ...elected.flatMap(({ office, memberId }) => (office === 'MEMBER' ? [] : [memberId]))]
  const taken = [...(round?.candidates ?? []), ...(round?.office === 'MEMBER' ? (committee ?? []) : heads)]
  // A committee that is not in office yet has no gatherings.
  const gathering = round?.body === 'MEETING' ? await inTheRoom(ctx, node, { day: on }) : undefined
  const others = round?.why === 'TIE' ? [] : electors.filter((id) => !taken.includes(id))
  return { on, electable: ids, electors, others, gathering: gathering ?? null, names }
}

/** Returns the day on which candidates must be eligible: the planned meeting day, or today if that has passed. */
export const plannedDay = (ctx: Context, whole: CaseDetail): string => [dayOf(ctx.now), requestOf(whole).meetOn ?? ''].toSorted()[1] ?? ''

/** Returns a message for each of these members who cannot be elected on that day. */
export async function goneOf(
  ctx: Context,
  node: Node,
  whole: CaseDetail,
  ids: readonly string[],
  day: string,
  remedy: LocalizedText,
): Promise<LocalizedText[]> {
  const { ids: electable } = await electableOn(ctx, node, day)
  const names = namesIn(whole)
  return [...new Set(ids)]
    .filter((id) => !electable.includes(id))
    .map((id) => ({
      zh: `${names[id]}已经不在${node.name}，或者没有被选举权：${remedy.zh}`,
      en: `${names[id]} has left ${node.name}, or cannot be elected: ${remedy.en}`,
    }))
}

export const dropOut: LocalizedText = {
  zh: '请党组织按“有人退出”记下，再补足人选。',
  en: 'the organisation notes it under “Somebody drops out” and fills the place.',
}

/** Lists meetings that no longer have a quorum because their attendance was corrected after the count. */
export async function shortRolls(ctx: Context, node: Node, whole: CaseDetail): Promise<LocalizedText[]> {
  const meetings = new Map(
    sheetsIn(whole).flatMap(({ struck, met: { noted } }) =>
      struck || noted.gatheringId === null ? [] : [[noted.gatheringId, noted.sitting] as const],
    ),
  )
  const short: LocalizedText[] = []
  for (const [id, { on, eligible }] of meetings) {
    const [{ ids }, room] = [await electableOn(ctx, node, on), await inTheRoom(ctx, node, { id })]
    const present = ids.filter((one) => room?.present.includes(one)).length
    const { met, sentence } = electionQuorum({ eligible, present }, whenOf(whole))
    if (!met)
      short.push({
        zh: `会议的点名后来改过，请核对：${sentence.zh}`,
        en: `The roll of the meeting has changed since; check it: ${sentence.en}`,
      })
  }
  return short
}
