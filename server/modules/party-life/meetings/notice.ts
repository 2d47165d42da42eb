/**
 * Sends a gathering's time, place and agenda to the roster, and sends them again after a relevant change. Each notice replaces the previous
 * one, so the inbox has one entry per gathering.
 */
import { segmentName } from '#contract/party-life/meetings'
import { isCommittee, recordKeepers } from '#contract/roles'
import {
  findAccountsBySubject,
  rateLimit,
  type Context,
  hashOf,
  listPostHolders,
  type Node,
  notify,
  type LocalizedText,
  sql,
  notifyAll,
} from '#platform'
import { lowerFirstLetter } from '#rules'
import { type Roster, rosterRows, type StoredGathering, loadGathering, type NoticeSnapshot } from './read.ts'

const sameMoment = (one: string | null, other: string | null) =>
  one === other || (one !== null && other !== null && Date.parse(one) === Date.parse(other))

const hasTimeChanged = (lastNotice: NoticeSnapshot, { plannedStart, plannedEnd }: StoredGathering) =>
  !sameMoment(lastNotice.start, plannedStart) || !sameMoment(lastNotice.end, plannedEnd)

const kindsOf = ({ segments }: StoredGathering) => segments.map(({ kind }) => kind)

/** Returns the heading for a new notice, or undefined if nothing relevant changed since the last one. */
function noticeHeading(lastNotice: NoticeSnapshot | null, gathering: StoredGathering): LocalizedText | undefined {
  if (lastNotice === null) return { zh: '会议通知', en: 'Notice' }
  if (hasTimeChanged(lastNotice, gathering)) return { zh: '改期通知', en: 'Rescheduled' }
  if (lastNotice.place !== gathering.place || lastNotice.mode !== gathering.mode) return { zh: '地点变更', en: 'Venue changed' }
  if (lastNotice.kinds !== undefined && kindsOf(gathering).some((kind) => lastNotice.kinds?.includes(kind) === false))
    return { zh: '内容变更', en: 'Agenda updated' }
  return undefined
}

/** Notifies everyone on the roster who has not yet received the current notice. */
export async function notifyRoster(ctx: Context, organisation: Node, id: string, putOff?: NoticeSnapshot['putOff']): Promise<void> {
  const gathering = await loadGathering(ctx, organisation, id)
  const { told, plannedStart: start, plannedEnd: end, place, mode } = gathering
  const heading = noticeHeading(told, gathering)
  const noticeNumber = (told?.times ?? 0) + (heading === undefined ? 0 : 1)
  const last = putOff ?? told?.putOff
  const snapshot: NoticeSnapshot = {
    start,
    end,
    place,
    mode,
    kinds: kindsOf(gathering),
    times: noticeNumber,
    ...(last === undefined ? {} : { putOff: last }),
  }
  if (heading !== undefined) {
    await ctx.query(sql`
      update meetings.gathering set told = ${JSON.stringify(snapshot)}::jsonb where county = ${organisation.county} and id = ${id}`)
  }
  const repeatHeading: LocalizedText = noticeNumber === 1 ? { zh: '会议通知', en: 'Notice' } : { zh: '改期通知', en: 'Rescheduled' }
  const invited = await sendToRoster(ctx, organisation, { ...gathering, told: snapshot }, heading ?? repeatHeading, noticeNumber)
  // Only user requests are rate-limited. The limit must not block a projection.
  if (invited > 0 && ctx.caller.account !== null) await rateLimit(ctx, 'invitation', hashOf(organisation.id), maxInvitationsPerDay, 86_400)
}

/** Maximum times per day that an organisation can notify invitees from outside. */
const maxInvitationsPerDay = 30

/** Notifies the roster that the gathering is cancelled. */
export const notifyCancellation = (ctx: Context, organisation: Node, gathering: StoredGathering): Promise<number> =>
  sendToRoster(ctx, organisation, gathering, { zh: '活动取消', en: 'Cancelled' }, (gathering.told?.times ?? 0) + 1)

const timeFormatZh = new Intl.DateTimeFormat('zh-CN', {
  timeZone: 'Asia/Shanghai',
  month: 'long',
  day: 'numeric',
  weekday: 'short',
  hour: '2-digit',
  minute: '2-digit',
  hour12: false,
})
const timeFormatEn = new Intl.DateTimeFormat('en-GB', {
  timeZone: 'Asia/Shanghai',
  month: 'short',
  day: 'numeric',
  weekday: 'short',
  hour: '2-digit',
  minute: '2-digit',
})

/** Formats as 12月30日（周三）19:30, like the pages. */
const formatTimeZh = (moment: Date): string => timeFormatZh.format(moment).replace(/\s*(周.)\s*/, '（$1）')

/** Says where and how to attend. An online gathering names no room, so that no member walks there. */
function venueOf(mode: StoredGathering['mode'], place: string): LocalizedText {
  if (mode === 'ONLINE') return { zh: '线上召开，请在会议详情页进入视频会议', en: 'online: join by video from the meeting page' }
  const room = place === '' ? { zh: '地点另行通知', en: 'place to be announced' } : { zh: place, en: place }
  return mode === 'HYBRID' ? { zh: `${room.zh}（可线上参会）`, en: `${room.en} (or online)` } : room
}

/** Builds the notice body: time, place and agenda, or the reason for a cancellation. */
function bodyOf({ title, plannedStart, place, mode, segments, aboveBranches, agenda, told, cancelReason }: StoredGathering): LocalizedText {
  const start = new Date(plannedStart)
  if (cancelReason !== '')
    return {
      zh: `原定${formatTimeZh(start)}。原因：${cancelReason}`,
      en: `Originally ${timeFormatEn.format(start)}. Reason: ${cancelReason}`,
    }
  // Segment kinds that the title does not mention.
  const extraKinds = segments
    .map(({ kind }) => lowerFirstLetter(segmentName(kind, { aboveBranches })))
    .filter(({ zh }) => !title.includes(zh))
  const items = agenda.map((item, n) => `${n + 1}. ${item.title}`)
  const venue = venueOf(mode, place)
  const putOff = told?.putOff
  const sentences: LocalizedText[] = [
    {
      zh: `${formatTimeZh(start)}，${venue.zh}`,
      en: `${timeFormatEn.format(start)}, ${venue.en}`,
    },
  ]
  if (putOff !== undefined) {
    const from = new Date(putOff.from)
    sentences.push({
      zh: `原定${formatTimeZh(from)}，改期原因：${putOff.reason}`,
      en: `Originally ${timeFormatEn.format(from)}. Reason: ${putOff.reason}`,
    })
  }
  if (extraKinds.length > 0)
    sentences.push({
      zh: `内容：${extraKinds.map(({ zh }) => zh).join('、')}`,
      en: `Includes: ${extraKinds.map(({ en }) => en).join(', ')}`,
    })
  if (items.length > 0) sentences.push({ zh: `议题：${items.join('；')}`, en: `Agenda: ${items.join('; ')}` })
  return { zh: sentences.map(({ zh }) => zh).join('。'), en: sentences.map(({ en }) => en).join('. ') }
}

/** Explains why this person receives the notice. */
function noticeReason({ name, kind }: Node, { capacity, state }: Roster[number]): LocalizedText {
  if (capacity === 'OBSERVER') return { zh: `${name}邀请您列席本次会议。`, en: `${name} invites you as an observer.` }
  if (capacity === 'LEADER') {
    return { zh: `${name}请您以普通党员身份参加（双重组织生活）。`, en: `${name} invites you to take part as an ordinary member.` }
  }
  if (state === 'EXCUSED_LONG_TERM') {
    return {
      zh: '您本年度长期免到，无需请假，可自愿参加。',
      en: 'You are exempt this year. Attendance is optional.',
    }
  }
  if (capacity === 'FLOW_IN') {
    return {
      zh: `您已编入${name}，属本次应到人员。`,
      en: `You are assigned to ${name} and expected to attend.`,
    }
  }
  if (isCommittee({ kind }))
    return { zh: `您是${name}班子成员，属本次应到人员。`, en: `You are a committee member of ${name} and expected to attend.` }
  return { zh: `您是${name}的党员，属本次应到人员。`, en: `You are a member of ${name} and expected to attend.` }
}

const isInvited = ({ capacity }: Roster[number]) => capacity === 'OBSERVER' || capacity === 'LEADER'

/** Builds a person's notice. Invitees get only the organisation and time, without the sender's free text. */
function buildNotice(
  row: Roster[number],
  { name }: Node,
  heading: LocalizedText,
  gathering: StoredGathering,
): { title: LocalizedText; body: LocalizedText } {
  const start = new Date(gathering.plannedStart)
  return isInvited(row)
    ? {
        title: { zh: `${heading.zh}：${name}组织生活`, en: `${heading.en}: ${name} meeting` },
        body: {
          zh: `${formatTimeZh(start)}，地点和议题请查看详情。`,
          en: `${timeFormatEn.format(start)}. View details for the venue and agenda.`,
        },
      }
    : { title: { zh: `${heading.zh}：${gathering.title}`, en: `${heading.en}: ${gathering.title}` }, body: bodyOf(gathering) }
}

/** Notifies the officers who manage records of a member's leave or contribution. The message's `once` is its deduplication key. */
export async function notifyRecordKeepers(
  ctx: Context,
  organisation: Node,
  gatheringId: string,
  message: { kind: string; title: LocalizedText; body: LocalizedText; once: string },
): Promise<void> {
  const keepers = await listPostHolders(ctx, organisation.id, recordKeepers)
  const because: LocalizedText = { zh: '您负责本组织会务工作。', en: 'You manage this organisation’s meetings.' }
  const href = `/meetings/${organisation.id}/${gatheringId}`
  await notifyAll(ctx, keepers, { ...message, because, href })
}

/**
 * Sends a notice to everyone on the roster who has an account.
 * @param noticeNumber number of notices for this gathering, including this one
 * @returns the number of invitees notified
 */
async function sendToRoster(
  ctx: Context,
  organisation: Node,
  gathering: StoredGathering,
  heading: LocalizedText,
  noticeNumber: number,
): Promise<number> {
  const roster = await rosterRows(ctx, organisation.county, gathering.id)
  const accounts = await findAccountsBySubject(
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
          ...buildNotice(row, organisation, heading, gathering),
          because: noticeReason(organisation, row),
          // Members of a dissolved branch can no longer open its gatherings, so link to their own list.
          href: organisation.ended ? '/meetings' : `/meetings/${organisation.id}/${gathering.id}`,
          once: `meetings.notice:${gathering.id}:${noticeNumber}`,
          insteadOf: `meetings.notice:${gathering.id}:${noticeNumber - 1}`,
        },
      ]
    })
  await notify(ctx, noticesFor(roster.filter((row) => !isInvited(row))))
  return notify(ctx, noticesFor(roster.filter(isInvited)))
}
