/** Reads the agenda items of party meetings, from which a matter takes its dates, attendance and votes. */
import type { z } from 'zod'
import type { Resolution } from '#contract/party-life/meetings'
import { holds } from '#contract/roles'
import { type ChoiceProvider } from '#modules/core/cases'
import { seatsOf } from '#modules/directory/organisations'
import { type Context, hashOf, type Node, type RawBuilder, sql, uuidFromHash } from '#platform'
import type { Answers, Chosen } from '#procedures'
import { committeePeriods, formatDayWithYear } from '#rules'
import { containsText } from '#search'

export const meetingStages = ['propose', 'consult', 'review'] as const
export type MeetingStage = (typeof meetingStages)[number]

/** The answer `meeting` of a stage. */
export interface MeetingLink {
  county: string
  gatheringId: string
  itemId: string
}

export interface AgendaItem extends MeetingLink {
  organisationId: string
  organisationName: string
  meetingTitle: string
  title: string
  day: string
  /** The actual or else planned start, in seconds since 1970. */
  start: number
  isConfirmed: boolean
  expected: number
  present: number
  /** The last vote on the item. */
  vote: z.output<typeof Resolution> | null
}

export interface CandidateItem extends AgendaItem {
  /** It starts before the previous stage's meeting of the same day, so it cannot be linked. */
  isTooEarly: boolean
}

/** Lists agenda items, newest meeting first. A meeting without an agenda counts as one item. */
export const listItems = (ctx: Context, condition: RawBuilder<unknown>): Promise<AgendaItem[]> =>
  ctx.query(sql<AgendaItem>`
    select g.county, g.id as gathering_id, coalesce(i.item ->> 'id', '') as item_id, g.organisation_id, o.short_name as organisation_name,
      g.title as meeting_title, coalesce(i.item ->> 'title', g.title) as title, g.state in ('CONFIRMED', 'ARCHIVED') as is_confirmed,
      coalesce(g.held_on, (g.planned_start at time zone 'Asia/Shanghai')::date) as day, g.expected, g.present,
      extract(epoch from date_trunc('minute', coalesce(g.actual_start, g.planned_start)))::float8 as start,
      (select r.vote from jsonb_array_elements(g.resolutions) with ordinality r(vote, place)
        where r.vote ->> 'itemId' = i.item ->> 'id' order by r.place desc limit 1) as vote
    from meetings.gathering g join organisations.organisation o on o.id = g.organisation_id
    left join lateral jsonb_array_elements(g.agenda) with ordinality i(item, place) on true
    where ${condition} order by g.planned_start desc, g.id, i.place`)

/** Reads a linked item as its record stands now, with amendments. A voided record has none. */
export async function findLinkedItem(ctx: Context, answers: Answers): Promise<AgendaItem | undefined> {
  const link = answers['meeting'] as MeetingLink | undefined
  if (link === undefined) return undefined
  return (await listItems(ctx, sql`g.county = ${link.county} and g.id = ${link.gatheringId} and g.state <> 'CANCELLED'`)).find(
    ({ itemId }) => itemId === link.itemId,
  )
}

/** Returns the kind of meeting that a stage needs. A branch without a committee does everything in general meetings. */
export async function getMeetingKind(ctx: Context, village: Node, stage: MeetingStage): Promise<'GENERAL_MEETING' | 'COMMITTEE_MEETING'> {
  if (stage === 'review') return 'GENERAL_MEETING'
  const hasCommittee = village.kind !== 'BRANCH' || committeePeriods([{ startOn: '', seats: await seatsOf(ctx, [village.id]) }]).length > 0
  return hasCommittee ? 'COMMITTEE_MEETING' : 'GENERAL_MEETING'
}

/**
 * Lists the items of the last 12 months that could complete a stage, including those of unconfirmed meetings.
 * @param answers the matter's answers, whose `meeting` is that of the previous stage
 */
export async function listCandidateItems(ctx: Context, village: Node, stage: MeetingStage, answers: Answers): Promise<CandidateItem[]> {
  const previous = stage === 'propose' ? undefined : await findLinkedItem(ctx, answers)
  const usedIds = meetingStages.slice(0, meetingStages.indexOf(stage)).map((earlier) => (answers[earlier] as Chosen | undefined)?.entryId)
  // Members meet in their branches, so a village committee selects a branch's general meeting.
  const items = await listItems(
    ctx,
    sql`g.county = ${village.county} and g.state <> 'CANCELLED' and g.planned_start > platform.now() - interval '12 months'
      and g.organisation_id in (select id from organisations.organisation where id = ${village.id} or (${stage === 'review'} and parent_id = ${village.id}))
      and exists (select from meetings.segment s where s.county = g.county and s.gathering_id = g.id
        and s.kind = ${await getMeetingKind(ctx, village, stage)} and s.valid is not false)`,
  )
  return items
    .filter(
      (item) =>
        item.gatheringId !== previous?.gatheringId &&
        item.day >= (previous?.day ?? '') &&
        !usedIds.includes(toChoice(item).entryId) &&
        (stage !== 'review' || item.vote !== null || isAboutMatter(item, answers)),
    )
    .map((item) => ({ ...item, isTooEarly: item.start < (previous?.start ?? 0) }))
}

export const isAboutMatter = ({ title, meetingTitle }: AgendaItem, answers: Answers): boolean =>
  `${title}\n${meetingTitle}`.includes(String(answers['title']).trim())

/** Item ids can repeat between meetings, so the choice's id is derived from both. */
export const toChoice = ({ gatheringId, itemId, organisationId, day, title }: AgendaItem): Chosen => ({
  entryId: uuidFromHash(hashOf([gatheringId, itemId])),
  name: `${formatDayWithYear(day).zh} ${title}`,
  organisationId,
})

/** Offers a stage's confirmed items to the village's officers. Items that name the matter come first. */
export const createItemChoices =
  (stage: MeetingStage): ChoiceProvider =>
  async (ctx, { from, answers = {}, q = '', id }) => {
    const { post } = ctx.caller
    if (from === undefined || post === null || !holds(post.role, 'take:case') || !from.path.startsWith(post.node.path)) return []
    const items = (await listCandidateItems(ctx, from, stage, answers)).filter(({ isConfirmed, isTooEarly }) => isConfirmed && !isTooEarly)
    // A meeting that is named after the matter can have other items too.
    const matching = items.filter((item) => isAboutMatter({ ...item, meetingTitle: '' }, answers))
    return items
      .toSorted((a, b) => Number(isAboutMatter(b, answers)) - Number(isAboutMatter(a, answers)))
      .map((item) => ({
        ...toChoice(item),
        ...(id === undefined && matching.length === 1 && matching[0] === item && { suggested: true as const }),
        organisationName: item.organisationName,
        reason: { zh: item.meetingTitle, en: item.meetingTitle },
      }))
      .filter(({ entryId, name, reason }) => (id === undefined ? containsText(`${name} ${reason.zh}`, q) : entryId === id))
  }
