/** Fills the seats of running terms from 党内职务. Source: 党章 Art. 7 (a probationary member cannot be elected). */
import { seatRoles } from '#contract/directory/organisations'
import { holds } from '#contract/roles'
import type { Words } from '#contract/vocabulary'
import { type CommitteeSeat, setSeats } from '#modules/directory/organisations'
import { type Context, type Node, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import type { SeatRole } from './postsTitles.ts'

export interface SeatRequest {
  node: Node
  role: SeatRole
  member: { id: string; name: string; isFull: boolean }
}

export interface SeatKey {
  organisationId: string
  seq: number
  memberId: string
}

interface Term extends Pick<Node, 'id' | 'county' | 'path'> {
  seq: number
  startOn: string
  endOn: string
  seats: CommitteeSeat[]
  /** A document or an election on the platform named the committee. */
  isDocumented: boolean
}

/** As in the contract's `Term`. */
const maxSeats = 30

/** Loads the latest term of each organisation in scope. */
async function loadTerms(ctx: Context, ids: readonly string[], forUpdate: boolean): Promise<Map<string, Term>> {
  if (ids.length === 0) return new Map()
  const terms = await ctx.query(sql<Term>`
    select o.id, o.county, o.path, t.seq, t.start_on, coalesce(t.extended_to, t.nominal_end_on) as end_on, t.seats,
      t.seats <> '[]' and (select count(*) from organisations.change c where c.organisation_id = o.id and c.kind = 'TERM') > 0 as is_documented
    from organisations.organisation o join organisations.term t on t.organisation_id = o.id
    where o.id = any(${[...new Set(ids)]}::uuid[]) and ${ctx.scope.covers(sql`o.path`)}
      and t.seq = (select max(seq) from organisations.term where organisation_id = o.id)
    order by o.id ${forUpdate ? sql`for update of t` : sql``}`)
  return new Map(terms.map((term) => [term.id, term]))
}

async function saveTerms(ctx: Context, terms: ReadonlySet<Term>): Promise<void> {
  if (terms.size === 0) return
  await setSeats(
    ctx,
    [...terms].map(({ id, seats }) => ({ organisationId: id, seats })),
  )
  for (const { id, county, path, seq, startOn, endOn, seats } of terms) {
    const data = { seq, startOn, endOn, effectiveOn: startOn }
    ctx.emit({ type: 'organisations.organisation.termSet', county, nodeId: id, path, subjectId: id, data })
    ctx.audit({ operation: 'imports.setSeats', county, subjectId: id, rows: seats.length })
  }
}

function findObstacle(ctx: Context, { node, role, member }: SeatRequest, term: Term, today: string): Words | undefined {
  const secretary = term.seats.find((seat) => seat.role === '书记' && (seat.until ?? today) >= today)
  if (!holds(ctx.post.role, 'change:organisation')) return { zh: '班子由上级党组织登记', en: 'the superior registers the committee' }
  if (!member.isFull) return { zh: '预备党员不能担任班子职务', en: 'a probationary member cannot hold a seat' }
  if (role === '书记' && secretary !== undefined)
    return { zh: `${node.name}的书记已是${secretary.name}`, en: `${secretary.name} is its secretary` }
  if (term.isDocumented || term.seats.length >= maxSeats || term.seats.some(({ memberId }) => memberId === member.id))
    return { zh: '本届班子已有登记，请在“党组织设置与调整”中变更', en: 'the committee is on file and is changed by a document' }
  return undefined
}

/**
 * Seats each member once per organisation, in their highest role, from the start of its running term.
 * @returns per row the seats that are new, and why others were not filled
 */
export async function fillSeats(ctx: Context, rows: readonly (readonly SeatRequest[])[], writes: boolean) {
  const today = dayOf(ctx.now)
  const terms = await loadTerms(
    ctx,
    rows.flat().map(({ node }) => node.id),
    writes,
  )
  const changed = new Set<Term>()
  const results = rows.map((requests) => {
    const filled: SeatKey[] = []
    const warnings: Words[] = []
    const lowestFirst = requests.toSorted((a, b) => seatRoles.indexOf(b.role) - seatRoles.indexOf(a.role))
    for (const request of new Map(lowestFirst.map((each) => [each.node.id, each])).values()) {
      const { node, role, member } = request
      const term = terms.get(node.id)
      const warn = ({ zh, en }: Words) =>
        warnings.push({ zh: `未登记为${node.name}的班子成员：${zh}。`, en: `Not entered in the committee of ${node.name}: ${en}.` })
      if (term === undefined || term.startOn > today) {
        warn({ zh: '导入范围内没有该组织的现任届次', en: 'no running term of it is on file in your scope' })
        continue
      }
      if (term.seats.some((seat) => seat.memberId === member.id && seat.role === role && (seat.until ?? today) >= today)) continue
      const obstacle = findObstacle(ctx, request, term, today)
      if (obstacle !== undefined) {
        warn(obstacle)
        continue
      }
      const source = node.kind === 'TEMP_BRANCH' || node.kind === 'WORK_COMMITTEE' ? 'APPOINTED' : 'ELECTED'
      term.seats.push({ role, memberId: member.id, name: member.name.slice(0, 40), from: term.startOn, until: null, source })
      changed.add(term)
      filled.push({ organisationId: node.id, seq: term.seq, memberId: member.id })
    }
    return { filled, warnings }
  })
  if (writes) await saveTerms(ctx, changed)
  return results
}

/** Removes seats that an import filled, unless a document or a new term has replaced the committee since. */
export async function clearSeats(ctx: Context, keys: readonly SeatKey[]): Promise<void> {
  const terms = await loadTerms(
    ctx,
    keys.map(({ organisationId }) => organisationId),
    true,
  )
  const changed = new Set<Term>()
  for (const { organisationId, seq, memberId } of keys) {
    const term = terms.get(organisationId)
    if (term?.seq !== seq || term.isDocumented) continue
    term.seats = term.seats.filter((seat) => seat.memberId !== memberId)
    changed.add(term)
  }
  await saveTerms(ctx, changed)
}

/** Returns those of the organisations whose latest term has begun. */
export async function listRunningTermIds(ctx: Context, ids: readonly string[]): Promise<Set<string>> {
  const terms = [...(await loadTerms(ctx, ids, false)).values()]
  return new Set(terms.filter(({ startOn }) => startOn <= dayOf(ctx.now)).map(({ id }) => id))
}

/** Seats a secretary in the running term, if there is one. The predecessor's seat and the member's other seat end the day before. */
export async function replaceSecretarySeat(
  ctx: Context,
  node: Node,
  member: Pick<CommitteeSeat, 'memberId' | 'name'>,
  day: string,
): Promise<void> {
  const term = (await loadTerms(ctx, [node.id], true)).get(node.id)
  if (term === undefined || term.startOn > dayOf(ctx.now)) return
  if (term.seats.some(({ role, memberId, until }) => role === '书记' && memberId === member.memberId && until === null)) return
  const from = day > term.startOn ? day : term.startOn
  const others = term.seats.flatMap((seat) => {
    const ends = (seat.role === '书记' || seat.memberId === member.memberId) && (seat.until ?? from) >= from
    return ends ? (seat.from < from ? [{ ...seat, until: addDays(from, -1) }] : []) : [seat]
  })
  term.seats = [
    { role: '书记', memberId: member.memberId, name: member.name.slice(0, 40), from, until: null, source: 'APPOINTED' },
    ...others,
  ]
  await saveTerms(ctx, new Set([term]))
}
