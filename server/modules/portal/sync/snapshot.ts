/**
 * The offline snapshot ("shelf" in the API): the responses that a phone caches for one post, sent as changes since a cursor. The cursor
 * describes what was sent, so the server stores no state per phone. After an interrupted download the phone repeats its previous cursor.
 */
import { createHash } from 'node:crypto'
import type { z } from 'zod'
import { listMyForms } from '#contract/administration/forms'
import { getReceivedAnnouncement, listReceivedAnnouncements, offlineAnnouncementCount } from '#contract/administration/announcements'
import { listAnswerConfirmations } from '#contract/administration/knowledge'
import { listReports } from '#contract/public-services/dispatch'
import { listDuties, summariseDuties } from '#contract/party-life/duties'
import { getMyCase, listMyCases, listOpenable } from '#contract/core/cases'
import { getProcedure, listProcedures } from '#contract/core/procedures'
import { getRule, listProvisions } from '#contract/directory/provisions'
import { me } from '#contract/portal/identity'
import { getGathering } from '#contract/party-life/meetings'
import { getArticle, listChannels, listFavourites, listFeed } from '#contract/media/news'
import { getMyFloating } from '#contract/party-life/floating'
import { getMyLedger, getMyMonth } from '#contract/party-life/participations'
import { getMyMember, listMembers } from '#contract/directory/members'
import { getNotificationChoices, listNotifications } from '#contract/portal/notifications'
import type { Operation, ReturnsOf } from '#contract/operation'
import { getOrganisation, listChildOrganisations } from '#contract/directory/organisations'
import { getPlanBasis } from '#contract/party-life/plans'
import { getItem, listItems } from '#contract/public-services/services'
import { getShown, listShown } from '#contract/core/publicCases'
import { listMyTasks } from '#contract/portal/tasks'
import { holds } from '#contract/roles'
import { type getShelf, keyOf, type ShelfEntry, shortKey } from '#contract/portal/sync'
import { listOwnOpenCaseIds, listPublicCaseIds } from '#modules/core/cases'
import { isRegisteredOut } from '#modules/party-life/floating'
import { getMeetingScope, listOwnGatheringIds } from '#modules/party-life/meetings'
import { type Context, DomainError, type Post, type Services } from '#platform'
import { procedures } from '#procedures/definitions'
import { addDays, addMonths, dayOf } from '#rules'
import { commonItems } from '#modules/public-services/services'
import { changedSince, currentRevision } from './changes.ts'
import { type Cursor, decodeCursor, encodeCursor } from './cursor.ts'

type Entry = z.output<typeof ShelfEntry>
type Page = ReturnsOf<typeof getShelf>
type Duties = ReturnsOf<typeof listDuties>
type Announcements = ReturnsOf<typeof listReceivedAnnouncements>
type Feed = ReturnsOf<typeof listFeed>

/** The snapshot has the gatherings within this many months before and after today. */
const monthsKept = 13
/** Completed duties leave the snapshot this many days after their period. The summary still counts them. */
const doneDaysKept = 60
const dutyDaysAhead = 400
/** Gatherings per page, few enough for a weak connection. */
const gatheringsPerPage = 25
const maxGatherings = 600

const stampOf = (value: unknown) => createHash('sha256').update(JSON.stringify(value)).digest('base64url').slice(0, 10)

interface SnapshotQuery {
  operation: Operation
  params?: Record<string, string>
  query?: Record<string, unknown>
  /** Fetch at most once a day, because the data rarely changes or reading it is audited. */
  daily?: true
  /** Fetch again only when this value changes. */
  revision?: number | string
  /** The query's date range moves with time, so the entry is stored without its query. */
  moving?: true
  /** Reduces the response to the part that is cached. */
  keep?: (answer: unknown) => unknown
}

/** Keeps open duties and recently completed ones. */
const filterRecentDuties = (today: string) => (answer: unknown) => {
  const { items } = answer as Duties
  const since = addDays(today, -doneDaysKept)
  return {
    items: items.filter(
      ({ state, periodEnd, dueOn = periodEnd }) => !['MET', 'MET_LATE_ENTRY', 'EXEMPT', 'NOT_APPLICABLE'].includes(state) || dueOn >= since,
    ),
    next: null,
  }
}

/** Selects the published cases other than news, such as classes and notices. */
const noticesQuery = (post: Post | null) => ({
  limit: 20,
  except: 'article,disclosure',
  ...(post === null ? {} : { county: post.node.county }),
})

/** Lists the queries to cache for this post, other than gatherings. */
function snapshotQueries(
  post: Post | null,
  today: string,
  isFloating: boolean,
  openCases: readonly string[],
  publishedIds: readonly string[],
): SnapshotQuery[] {
  const [month, next] = [today.slice(0, 7), addMonths(`${today.slice(0, 7)}-01`, 1).slice(0, 7)]
  const own: SnapshotQuery[] = [
    { operation: me },
    { operation: getMyMember, daily: true },
    { operation: listNotifications, query: { limit: 30 } },
    { operation: listNotifications, query: { asking: 'true', limit: 200 } },
    { operation: getNotificationChoices },
    { operation: listMyTasks },
    { operation: listMyCases },
    { operation: listMyForms },
    ...openCases.map((caseId) => ({ operation: getMyCase, params: { caseId } })),
    // News for offline reading; the text of each listed item follows (`itemQueriesOf`). Recalled items are removed from the phone.
    { operation: listChannels },
    { operation: listFeed, query: { limit: 10 } },
    { operation: listFeed, query: { limit: 5, channelId: 'DISCLOSURE' } },
    { operation: listFavourites, query: { limit: 20 } },
    { operation: listShown, query: noticesQuery(post) },
    ...publishedIds.map((caseId) => ({ operation: getShown, params: { caseId }, daily: true as const })),
    // The offline search marks the built-in answers that the office has not confirmed.
    { operation: listAnswerConfirmations },
    // Procedures and their forms, so that users can apply offline.
    { operation: listProcedures, daily: true },
    ...procedures.map(({ code }) => ({ operation: getProcedure, params: { code }, daily: true as const })),
    { operation: listItems, query: { view: 'common' }, daily: true },
    ...commonItems.flatMap((code) => [getItem, getProcedure].map((operation) => ({ operation, params: { code }, daily: true as const }))),
    ...(isFloating
      ? [
          { operation: getMyFloating },
          { operation: getMyLedger, params: { year: today.slice(0, 4) } },
          ...[month, next].map((each) => ({ operation: getMyMonth, params: { month: each } })),
        ]
      : []),
  ]
  if (post === null) return own
  const params = { organisationId: post.node.id }
  const year = Number(today.slice(0, 4))
  return [
    ...own,
    { operation: listReceivedAnnouncements, query: { limit: offlineAnnouncementCount } },
    ...(holds(post.role, 'handle:case') ? [{ operation: listReports, params }] : []),
    ...(holds(post.role, 'handle:content', true) ? [{ operation: listOpenable, params, daily: true } as const] : []),
    { operation: listAnswerConfirmations, daily: true },
    { operation: listProvisions, query: { at: post.node.county }, daily: true },
    ...(holds(post.role, 'read:organisation') ? [{ operation: getOrganisation, params, daily: true } as const] : []),
    ...(holds(post.role, 'write:gathering')
      ? [
          { operation: listMembers, params, query: { limit: 200 }, daily: true } as const,
          { operation: listChildOrganisations, params, daily: true } as const,
        ]
      : []),
    // The year plan, with superiors' theme-day kits in advance.
    ...(holds(post.role, 'read:plan')
      ? [{ operation: getPlanBasis, params, query: { from: `${year}-01`, until: `${year + 1}-12` }, moving: true } as const]
      : []),
    ...(holds(post.role, 'read:duty')
      ? [
          {
            operation: listDuties,
            params,
            query: { from: addDays(today, -dutyDaysAhead), until: addDays(today, dutyDaysAhead), limit: 200 },
            moving: true as const,
            keep: filterRecentDuties(today),
          },
          { operation: summariseDuties, params },
        ]
      : []),
  ]
}

/** Runs a query. Returns undefined if the record is missing or the post has no access. */
type RunQuery = (request: SnapshotQuery) => Promise<unknown>

const createQueryRunner =
  (ctx: Context, perform: Services['perform']): RunQuery =>
  async ({ operation, params = {}, query = {} }) => {
    try {
      const text = Object.fromEntries(Object.entries(query).map(([name, value]) => [name, String(value)]))
      return await perform(ctx, operation, ctx.caller, { params, query: text })
    } catch (error) {
      if (error instanceof DomainError && (error.code === 'NOT_FOUND' || error.code === 'NOT_ALLOWED')) return undefined
      throw error
    }
  }

/** Lists the gatherings of the post's own organisation, newest first. Those of subordinates are left to the console. */
async function gatheringsOf(ctx: Context, post: Post | null, from: string, until: string) {
  if (post === null || !holds(post.role, 'read:gathering')) return { branch: undefined, places: [] }
  const branch = await getMeetingScope(ctx, post.node)
  const ids = await listOwnGatheringIds(ctx, branch, { from, until }, maxGatherings)
  return { branch, places: ids.map((gatheringId) => ({ organisationId: post.node.id, gatheringId })) }
}

const entryOf = ({ operation, params = {}, query = {} }: SnapshotQuery, answer: unknown): Entry => ({
  operation: operation.id,
  params,
  query,
  answer,
})

/** Returns one page of changes since a cursor. */
export async function getSnapshotPage(ctx: Context, perform: Services['perform'], since: string | undefined): Promise<Page> {
  const { post } = ctx.caller
  const runQuery = createQueryRunner(ctx, perform)
  const today = dayOf(ctx.now)
  const [from, until] = [addMonths(today, -monthsKept), addMonths(today, monthsKept)]
  const latestRevision = await currentRevision(ctx)
  const postName = post === null ? '' : `${post.id} ${post.role} ${post.node.id}`
  const decoded = decodeCursor(since)
  const previous = decoded?.post === postName ? decoded : undefined
  const [entries, small] = await loadChangedEntries(
    runQuery,
    snapshotQueries(
      post,
      today,
      await isRegisteredOut(ctx),
      await listOwnOpenCaseIds(ctx),
      await listPublicCaseIds(ctx, noticesQuery(post)),
    ),
    previous,
    today,
  )
  const { branch, places } = await gatheringsOf(ctx, post, from, until)
  const changed =
    branch === undefined || previous === undefined || previous.revision < 0
      ? undefined
      : await changedSince(
          ctx,
          branch.county,
          places.map(({ gatheringId }) => gatheringId),
          previous.revision,
        )
  const toSend = places.filter(({ gatheringId }) => changed?.has(gatheringId) ?? true)
  const [sent, left] = slicePage(toSend, previous?.after ?? null)
  for (const params of sent) {
    const answer = await runQuery({ operation: getGathering, params })
    if (answer !== undefined) entries.push(entryOf({ operation: getGathering, params }, answer))
  }
  const keys = [...Object.keys(small), ...places.map((params) => shortKey(keyOf({ operation: getGathering.id, params })))]
  const held = stampOf(keys.toSorted())
  const to = previous?.to ?? latestRevision
  const isPaging = left > 0
  // Paging can take days. If anything changed meanwhile, ask the phone to continue until it is up to date.
  const more = isPaging || to < latestRevision
  const cursor: Cursor = {
    shape: 2,
    post: postName,
    small,
    held,
    // -1 means that the first full download is still in progress.
    revision: isPaging ? (previous?.revision ?? -1) : to,
    to: isPaging ? to : null,
    after: isPaging ? (sent.at(-1)?.gatheringId ?? null) : null,
  }
  return { postId: post?.id ?? null, entries, held: held === previous?.held ? null : keys, cursor: encodeCursor(cursor), more, from, until }
}

/** Returns the page that follows the gathering `after`, and how many gatherings remain. */
function slicePage<Place extends { gatheringId: string }>(places: readonly Place[], after: string | null): [sent: Place[], left: number] {
  const rest = places.slice(after === null ? 0 : places.findIndex(({ gatheringId }) => gatheringId === after) + 1)
  return [rest.slice(0, gatheringsPerPage), Math.max(0, rest.length - gatheringsPerPage)]
}

/** Runs the queries, and returns the changed entries and the stamps of all entries. */
async function loadChangedEntries(
  runQuery: RunQuery,
  requests: readonly SnapshotQuery[],
  previous: Cursor | undefined,
  today: string,
): Promise<[entries: Entry[], stamps: Record<string, string>]> {
  const entries: Entry[] = []
  const stamps: Record<string, string> = {}
  const all = [...requests]
  for (let request = all.shift(); request !== undefined; request = all.shift()) {
    const { operation, daily, revision, moving, keep } = request
    const { query: _days, ...always } = request
    const named: SnapshotQuery = moving === true ? always : request
    const key = shortKey(keyOf({ ...named, operation: operation.id }))
    if (key in stamps) continue
    const knownStamp = daily === true ? today : revision?.toString()
    if (knownStamp !== undefined && previous?.small[key] === knownStamp) {
      stamps[key] = knownStamp
      continue
    }
    const response = await runQuery(request)
    if (response === undefined) continue
    const answer = keep === undefined ? response : keep(response)
    stamps[key] = knownStamp ?? stampOf(answer)
    if (stamps[key] !== previous?.small[key]) entries.push(entryOf(named, answer))
    if (operation === listReceivedAnnouncements) all.push(...announcementQueriesOf(answer as Announcements))
    // A step's form is part of the case's procedure.
    if (operation === getMyCase)
      all.push({ operation: getProcedure, params: { code: (answer as { procedure: string }).procedure }, daily: true })
    if (operation === listDuties) all.push(...ruleQueriesOf(answer as Duties))
    if (operation === listFeed || operation === listFavourites) all.push(...itemQueriesOf(answer as Feed))
  }
  return [entries, stamps]
}

/** Builds queries for the text of these news items. A correction raises the revision, so the phone gets it at its next contact. */
const itemQueriesOf = ({ items }: Feed): SnapshotQuery[] =>
  items.map(({ id, kind, revision }): SnapshotQuery => {
    if (kind === 'article') return { operation: getArticle, params: { articleId: id }, revision }
    return { operation: getShown, params: { caseId: id }, revision }
  })

/** Builds queries for the text of these announcements. A correction, signature or withdrawal also changes the listed row. */
const announcementQueriesOf = ({ items }: Announcements): SnapshotQuery[] =>
  items.map((row) => ({
    operation: getReceivedAnnouncement,
    params: { announcementId: row.id, organisationId: row.organisationId },
    revision: stampOf(row),
  }))

/** Builds queries for the rules behind these duties, so that users can read them offline. */
const ruleQueriesOf = ({ items }: Duties): SnapshotQuery[] =>
  [...new Map(items.map((duty) => [`${duty.ruleId} ${duty.ruleVersion}`, duty])).values()].map(({ ruleId, ruleVersion: version }) => ({
    operation: getRule,
    params: { ruleId },
    query: { version },
    daily: true,
  }))
