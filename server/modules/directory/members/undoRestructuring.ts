/** Brings the members back when the merger or split that moved them is voided. */
import { memberChanges } from '#contract/directory/members'
import { endSeats, findNode } from '#modules/directory/organisations'
import {
  addJob,
  type Consequence,
  type Context,
  describeConsequences,
  findAccountsBySubject,
  type Job,
  joinSentences,
  listConsequences,
  listPostHolders,
  type LocalizedText,
  movePosts,
  notifyAll,
  type RecordedNodeChange,
  type Services,
  sql,
  type UndoPreview,
  type UndoRule,
} from '#platform'
import { dayOf, formatDayWithYear } from '#rules'
import { deleteStay, endStay } from './affiliation.ts'
import { queueConsequenceUndo } from './corrections/apply.ts'
import { describeWrongDocuments, listWrongDocuments } from './corrections/documents.ts'
import { restoreGroup, undoDeparture } from './corrections/stays.ts'
import { findLocatedMember } from './currentStatus.ts'
import { isRestructuring, listLedgerEntries, type StoredEntry, type Voiding, voidLedgerEntries } from './ledger.ts'
import { endBranchOffices } from './offices.ts'
import { recountBranch } from './tallies.ts'

interface MovedMember {
  id: string
  name: string
  /** The entries in both branches. A former member has none, because only their record moved. */
  move: { departure: StoredEntry; arrival: StoredEntry } | undefined
  /** The last entry after the move. */
  later: StoredEntry | undefined
  /** What the move ended elsewhere, such as a committee seat. */
  consequences: Consequence[]
}

async function listMovedMembers(ctx: Context, { from, into }: RecordedNodeChange, rows: readonly Consequence[]): Promise<MovedMember[]> {
  const members = await ctx.query(sql<{ id: string; name: string; isThere: boolean }>`
    select id, name, organisation_id = ${into.id} as is_there from members.member
    where county = ${from.county} and id = any(${rows.map(({ record }) => record['id'])}::uuid[]) order by id`)
  const moved: MovedMember[] = []
  for (const { id, name, isThere } of members) {
    const entries = await listLedgerEntries(ctx, [from.county], id)
    const [departure, ...rest] = entries.slice(
      Math.max(
        0,
        entries.findLastIndex(({ organisationId }) => organisationId === from.id),
      ),
    )
    const arrival = departure?.otherId === into.id && isRestructuring(departure) ? rest.shift() : undefined
    const move = departure && arrival && { departure, arrival }
    const consequences = move === undefined ? [] : await listConsequences(ctx, id, move.departure.recordedAt, null)
    if (isThere || rest.length > 0) moved.push({ id, name, move, later: rest.at(-1), consequences })
  }
  return moved
}

/** Finds why the members cannot return: one has changed since, or a split's new branch has gained others. */
async function findBlocker(
  ctx: Context,
  { kind, into }: RecordedNodeChange,
  moved: readonly MovedMember[],
  count: number,
): Promise<LocalizedText | undefined> {
  const [changed] = moved.flatMap(({ name, later }) => (later === undefined ? [] : { name, later }))
  if (changed !== undefined) {
    const [day, { zh, en }] = [formatDayWithYear(changed.later.on), memberChanges.words[changed.later.kind]]
    return {
      zh: `${changed.name}此后还有${day.zh}的“${zh}”记录。请先在“变动记录”中撤销，办完本项后再重新登记。`,
      en: `${changed.name} has the later entry “${en}” of ${day.en}. Void it first, and enter it again afterwards.`,
    }
  }
  if (moved.length < count)
    return {
      zh: '有党员此后已转出。请先撤销该转接，办完本项后再重新办理。',
      en: 'A member has been transferred since. Void that transfer first, and enter it again afterwards.',
    }
  const other =
    kind === 'split' && count > 0
      ? await ctx.find(sql<{ name: string }>`
          select name from members.member m where county = ${into.county} and organisation_id = ${into.id} and id <> all(${moved.map(({ id }) => id)}::uuid[])
            and exists (select from members.affiliation a where (a.county, a.member_id, a.organisation_id) = (m.county, m.id, m.organisation_id))`)
      : undefined
  return (
    other && {
      zh: `${other.name}此后转入或登记在${into.name}。请先在“变动记录”中撤销，或改为办理合并。`,
      en: `${other.name} has joined ${into.name} since. Void that entry first, or merge the two branches instead.`,
    }
  )
}

async function previewReturn(ctx: Context, change: RecordedNodeChange, rows: readonly Consequence[]): Promise<UndoPreview> {
  const { from, into } = change
  const moved = await listMovedMembers(ctx, change, rows)
  const blocker = await findBlocker(ctx, change, moved, new Set(rows.map(({ record }) => record['id'])).size)
  if (blocker !== undefined) return { effects: [], blockers: [blocker] }
  const count = moved.filter(({ move }) => move?.arrival.gain === 1).length
  const effects: LocalizedText[] = [
    {
      zh: `${count}名党员视为一直在${from.name}，其间在${into.name}担任的职务、申请的转接终止，以该支部名义开具的证明作废。`,
      en: `The members (${count}) count as never having left ${from.name}. Their offices and open transfers in ${into.name} end, and its letters for them become void.`,
    },
    ...describeConsequences(
      ctx,
      moved.flatMap(({ consequences }) => consequences),
      'officer',
    ),
  ]
  return { effects, blockers: [] }
}

/** Voids the two entries, and continues the stay in the former branch. */
async function voidMove(ctx: Context, voiding: Voiding, { departure, arrival }: NonNullable<MovedMember['move']>): Promise<void> {
  // An applicant's stay can end without an entry.
  const { endedOn } = await ctx.get(sql<{ endedOn: string | null }>`
    select case when every(valid_to is not null) then max(valid_to) end as ended_on from members.affiliation
    where county = ${arrival.county} and member_id = ${arrival.memberId}`)
  await voidLedgerEntries(ctx, [departure, arrival], voiding)
  await deleteStay(ctx, arrival, arrival.on)
  await undoDeparture(ctx, departure)
  await (endedOn === null ? restoreGroup(ctx, departure, departure.replaced?.groupId) : endStay(ctx, departure, endedOn))
}

const noticeOf = ({ id, kind, from }: Pick<RecordedNodeChange, 'id' | 'kind'> & { from: { name: string } }) => ({
  kind: 'members.corrected',
  title:
    kind === 'split'
      ? { zh: `${from.name}的拆分录入有误，已撤销`, en: `The split of ${from.name} was a mistake and is void` }
      : { zh: `${from.name}的合并录入有误，已撤销`, en: `The merger of ${from.name} was a mistake and is void` },
  once: `members.restructuringVoided:${id}`,
})

async function returnMembers(ctx: Context, change: RecordedNodeChange, rows: readonly Consequence[]): Promise<void> {
  const { from, into, on } = change
  // A member who has changed since the preview stays.
  const returning = (await listMovedMembers(ctx, change, rows)).filter(({ later }) => later === undefined)
  if (returning.length === 0) return
  const [ids, today] = [returning.map(({ id }) => id), dayOf(ctx.now)]
  await notifyAll(ctx, await listPostHolders(ctx, into.id, ['BRANCH_SECRETARY', 'RECORDER']), {
    ...noticeOf(change),
    body: { zh: `随之转入的党员已回到${from.name}。`, en: `The members who came with it are back in ${from.name}.` },
    because: { zh: `您负责${into.name}。`, en: `You manage ${into.name}.` },
    href: '/me',
  })
  await ctx.query(sql`select members.rehome(${into.county}, ${ids}::uuid[], ${from.county}, ${from.id}, ${from.path}, ${today})`)
  await endBranchOffices(ctx, into.id, ids)
  await endSeats(ctx, ids, into.path, from.path, today)
  await movePosts(ctx, ids, 'MEMBER', into.id, from.id, on)
  const voiding = await ctx.get(sql<Voiding>`
    select id as correction_id, void_reason as reason, voided_by_name as by_name from organisations.change where id = ${change.id}`)
  for (const { id: subjectId, move, consequences } of returning) {
    const data = { from: into.id, fromCounty: into.county, on, outside: false, settles: false }
    ctx.emit({ type: 'members.member.transferred', county: from.county, nodeId: from.id, path: from.path, subjectId, data })
    if (move === undefined) continue
    await voidMove(ctx, voiding, move)
    for (const { id: nodeId, county, path } of [from, into])
      ctx.emit({ type: 'members.member.corrected', county, nodeId, path, subjectId, data: { since: on } })
    await queueConsequenceUndo(ctx, subjectId, consequences)
    const returned: Return = { id: change.id, kind: change.kind, memberId: subjectId, intoId: into.id, since: move.arrival.recordedAt }
    await addJob(ctx, 'members.finishReturn', returned)
  }
  for (const { county, id, path } of [from, into]) await recountBranch(ctx, county, id, path)
}

export const returnMembersRule: UndoRule = {
  policy: 'custom',
  rows: ({ county, id }) => sql`t.county = ${county} and t.organisation_id = ${id}`,
  preview: previewReturn,
  run: returnMembers,
}

type Return = Pick<RecordedNodeChange, 'id' | 'kind'> & Record<'memberId' | 'intoId' | 'since', string>

/** Revokes a returned member's letters that name the wrong branch, and tells the member. The letters are encrypted, so a job does it. */
export const finishReturnJob = (services: Services): Job => ({
  name: 'members.finishReturn',
  async work(ctx, payload) {
    const { id, kind, memberId, intoId, since } = payload as Return
    const member = await findLocatedMember(ctx, memberId)
    const from = member && (await findNode(ctx, member.organisationId))
    if (member === undefined || from === undefined) return
    const documents = await listWrongDocuments(ctx, services, member, {}, { branch: await findNode(ctx, intoId), since })
    for (const document of documents) await document.revoke(ctx)
    const accounts = await findAccountsBySubject(ctx, [memberId])
    const back = { zh: `您的组织关系仍在${from.name}。`, en: `You still belong to ${from.name}.` }
    await notifyAll(ctx, [...accounts.values()], {
      ...noticeOf({ id, kind, from }),
      body: joinSentences([back, ...describeWrongDocuments(documents)]),
      because: { zh: '涉及您的个人信息。', en: 'This concerns your record.' },
      href: '/me',
    })
    ctx.after(() => services.forget())
  },
})
