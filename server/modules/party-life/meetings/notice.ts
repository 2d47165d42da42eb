/**
 * Sends a gathering's time, place and agenda to the roster, and sends them again after a relevant change. Each notice replaces the previous
 * one, so the inbox has one entry per gathering.
 */
import { segmentKinds } from '#contract/party-life/meetings'
import { isCommittee, recordKeepers } from '#contract/roles'
import { accountsOf, rateLimit, type Context, hashOf, holdersOf, type Node, notify, type LocalizedText, sql, notifyAll } from '#platform'
import { within } from '#rules'
import { type Roster, rosterRows, type Stored, stored, type Told } from './read.ts'

const sameMoment = (one: string | null, other: string | null) =>
  one === other || (one !== null && other !== null && Date.parse(one) === Date.parse(other))

const moved = (told: Told, { plannedStart, plannedEnd }: Stored) =>
  !sameMoment(told.start, plannedStart) || !sameMoment(told.end, plannedEnd)

const kindsOf = ({ segments }: Stored) => segments.map(({ kind }) => kind)

/** Returns the heading for a new notice, or undefined if nothing relevant changed since the last one. */
function news(told: Told | null, gathering: Stored): LocalizedText | undefined {
  if (told === null) return { zh: '会议通知', en: 'Notice' }
  if (moved(told, gathering)) return { zh: '改期通知', en: 'New time' }
  if (told.place !== gathering.place || told.mode !== gathering.mode) return { zh: '地点变更', en: 'New place' }
  if (told.kinds !== undefined && kindsOf(gathering).some((kind) => told.kinds?.includes(kind) === false))
    return { zh: '内容有增加', en: 'More to it' }
  return undefined
}

/** Notifies everyone on the roster who has not yet received the current notice. */
export async function tellRoster(ctx: Context, organisation: Node, id: string, putOff?: Told['putOff']): Promise<void> {
  const gathering = await stored(ctx, organisation, id)
  const { told, plannedStart: start, plannedEnd: end, place, mode } = gathering
  const what = news(told, gathering)
  const times = (told?.times ?? 0) + (what === undefined ? 0 : 1)
  const last = putOff ?? told?.putOff
  const now: Told = { start, end, place, mode, kinds: kindsOf(gathering), times, ...(last === undefined ? {} : { putOff: last }) }
  if (what !== undefined) {
    await ctx.query(sql`
      update meetings.gathering set told = ${JSON.stringify(now)}::jsonb where county = ${organisation.county} and id = ${id}`)
  }
  const again: LocalizedText = times === 1 ? { zh: '会议通知', en: 'Notice' } : { zh: '改期通知', en: 'New time' }
  const invited = await send(ctx, organisation, { ...gathering, told: now }, what ?? again, times)
  // Only user requests are rate-limited. The limit must not block a projection.
  if (invited > 0 && ctx.caller.account !== null) await rateLimit(ctx, 'invitation', hashOf(organisation.id), mostInvitations, 86_400)
}

/** Maximum times per day that an organisation can notify invitees from outside. */
const mostInvitations = 30

/** Notifies the roster that the gathering is cancelled. */
export const tellCancelled = (ctx: Context, organisation: Node, gathering: Stored): Promise<number> =>
  send(ctx, organisation, gathering, { zh: '活动取消', en: 'Cancelled' }, (gathering.told?.times ?? 0) + 1)

const time = new Intl.DateTimeFormat('zh-CN', {
  timeZone: 'Asia/Shanghai',
  month: 'long',
  day: 'numeric',
  weekday: 'short',
  hour: '2-digit',
  minute: '2-digit',
  hour12: false,
})
const timeEn = new Intl.DateTimeFormat('en-GB', {
  timeZone: 'Asia/Shanghai',
  month: 'short',
  day: 'numeric',
  weekday: 'short',
  hour: '2-digit',
  minute: '2-digit',
})

/** Builds the notice body: time, place and agenda, or the reason for a cancellation. */
function bodyOf({ title, plannedStart, place, segments, agenda, told, cancelReason }: Stored): LocalizedText {
  const start = new Date(plannedStart)
  if (cancelReason !== '')
    return { zh: `原定${time.format(start)}。原因：${cancelReason}`, en: `It was to be on ${timeEn.format(start)}. Why: ${cancelReason}` }
  // Segment kinds that the title does not mention.
  const more = segments.map(({ kind }) => within(segmentKinds.words[kind])).filter(({ zh }) => !title.includes(zh))
  const items = agenda.map((item, n) => `${n + 1}. ${item.title}`)
  const putOff = told?.putOff
  const said: LocalizedText[] = [
    {
      zh: `${time.format(start)}，${place === '' ? '地点另行通知' : place}`,
      en: `${timeEn.format(start)}, ${place === '' ? 'place to be announced' : place}`,
    },
  ]
  if (putOff !== undefined) {
    const from = new Date(putOff.from)
    said.push({
      zh: `原定${time.format(from)}，改期原因：${putOff.reason}`,
      en: `It was to be on ${timeEn.format(from)}; why: ${putOff.reason}`,
    })
  }
  if (more.length > 0) said.push({ zh: `内容：${more.map(({ zh }) => zh).join('、')}`, en: `With: ${more.map(({ en }) => en).join(', ')}` })
  if (items.length > 0) said.push({ zh: `议题：${items.join('；')}`, en: `Agenda: ${items.join('; ')}` })
  return { zh: said.map(({ zh }) => zh).join('。'), en: said.map(({ en }) => en).join('. ') }
}

/** Explains why this person receives the notice. */
function whyTold({ name, kind }: Node, { capacity, state }: Roster[number]): LocalizedText {
  if (capacity === 'OBSERVER') return { zh: `${name}请您列席这次活动。`, en: `${name} invites you to sit in.` }
  if (capacity === 'LEADER') {
    return { zh: `${name}请您以普通党员身份参加（双重组织生活）。`, en: `${name} invites you to take part as an ordinary member.` }
  }
  if (state === 'EXCUSED_LONG_TERM') {
    return {
      zh: '您今年长期免到，不必请假；愿意来，随时欢迎。',
      en: 'You are exempted this year and need not ask for leave; you are welcome all the same.',
    }
  }
  if (capacity === 'FLOW_IN') {
    return {
      zh: `您已编入${name}参加组织生活，在这次活动的应到名单上。`,
      en: `You take part in the life of ${name} and are expected at this gathering.`,
    }
  }
  if (isCommittee({ kind }))
    return { zh: `您是${name}的班子成员，在这次会议的应到名单上。`, en: `You have a seat in ${name} and are expected at this meeting.` }
  return { zh: `您是${name}的党员，在这次活动的应到名单上。`, en: `You belong to ${name} and are expected at this gathering.` }
}

const isInvited = ({ capacity }: Roster[number]) => capacity === 'OBSERVER' || capacity === 'LEADER'

/** Builds a person's notice. Invitees get only the organisation and time, without the sender's free text. */
function saidTo(
  row: Roster[number],
  { name }: Node,
  what: LocalizedText,
  gathering: Stored,
): { title: LocalizedText; body: LocalizedText } {
  const start = new Date(gathering.plannedStart)
  return isInvited(row)
    ? {
        title: { zh: `${what.zh}：${name}的活动`, en: `${what.en}: a gathering of ${name}` },
        body: { zh: `${time.format(start)}，地点和议题请打开看。`, en: `${timeEn.format(start)}; open it for place and agenda.` },
      }
    : { title: { zh: `${what.zh}：${gathering.title}`, en: `${what.en}: ${gathering.title}` }, body: bodyOf(gathering) }
}

/** Notifies the officers who manage records of a member's leave or contribution. The message's `once` is its deduplication key. */
export async function tellKeepers(
  ctx: Context,
  organisation: Node,
  gatheringId: string,
  said: { kind: string; title: LocalizedText; body: LocalizedText; once: string },
): Promise<void> {
  const keepers = await holdersOf(ctx, organisation.id, recordKeepers)
  const because: LocalizedText = { zh: '您负责这里的会议。', en: 'You look after the meetings here.' }
  const href = `/meetings/${organisation.id}/${gatheringId}`
  await notifyAll(ctx, keepers, { ...said, because, href })
}

/**
 * Sends a notice to everyone on the roster who has an account.
 * @param noticeNumber number of notices for this gathering, including this one
 * @returns the number of invitees notified
 */
async function send(ctx: Context, organisation: Node, gathering: Stored, what: LocalizedText, times: number): Promise<number> {
  const roster = await rosterRows(ctx, organisation.county, gathering.id)
  const accounts = await accountsOf(
    ctx,
    roster.map((row) => row.memberId),
  )
  const noticesFor = (rows: Roster) =>
    rows.flatMap((row) => {
      const accountId = accounts.get(row.memberId)
      if (accountId === undefined) return []
      return [
        {
          accountId,
          kind: 'meetings.notice',
          ...saidTo(row, organisation, what, gathering),
          because: whyTold(organisation, row),
          // Members of a dissolved branch can no longer open its gatherings, so link to their own list.
          href: organisation.ended ? '/meetings' : `/meetings/${organisation.id}/${gathering.id}`,
          once: `meetings.notice:${gathering.id}:${times}`,
          insteadOf: `meetings.notice:${gathering.id}:${times - 1}`,
        },
      ]
    })
  await notify(ctx, noticesFor(roster.filter((row) => !isInvited(row))))
  return notify(ctx, noticesFor(roster.filter(isInvited)))
}
