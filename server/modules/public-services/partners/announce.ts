/**
 * Creates webhook deliveries when a report or case changes. They go to the systems of the agencies involved and to the partner that
 * submitted it. Complaints are never announced.
 */
import { type Context, type Event, hashOf, idOf, type Projection, sql } from '#platform'
import { kindOf } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { type Delivery, listens, putDeliveries } from './deliveries.ts'
import { isTaken } from './assignedCases.ts'

type Hearer = Pick<Delivery, 'county' | 'partnerId' | 'subject'> & { caseId: string }
/** Events by case id. Several steps in one batch produce one delivery. */
type Moves = Map<string, Event[]>

export const announceReports: Projection = {
  name: 'partners.announceReports',
  listens: ['cases.case.moved'],
  async apply(ctx, events) {
    const ofReports = events.filter(({ data }) => data['procedure'] === 'report')
    const moves = Map.groupBy(ofReports, ({ subjectId }) => subjectId)
    if (moves.size > 0) await putDeliveries(ctx, [...(await toAgencies(ctx, moves)), ...(await toSenders(ctx, moves))])
    const ofItems = events.filter(({ data }) => kindOf(String(data['procedure'])) === 'service')
    if (ofItems.length > 0)
      await putDeliveries(
        ctx,
        await toDepartments(
          ctx,
          Map.groupBy(ofItems, ({ subjectId }) => subjectId),
        ),
      )
  },
  // A rebuild must not resend past events.
  refills: true,
  async reset() {},
}

const deliveryOf = (moves: Moves, { caseId, ...to }: Hearer, type: Delivery['type'], data: Delivery['data']): Delivery[] =>
  (moves.get(caseId) ?? []).slice(-1).map(({ id, at }) => ({ ...to, id: idOf(hashOf([id, to.partnerId, data])), type, data, madeAt: at }))

/** Checks whether the event assigns the report. A step that stays in the same state does not. */
const gives = ({ data }: Event) => data['state'] === 'ASSIGNED' && findProcedure('report')?.steps[String(data['step'])]?.to !== 'same'

async function toAgencies(ctx: Context, moves: Moves): Promise<Delivery[]> {
  const hearers = await ctx.query(sql<Hearer & { isUnit: boolean; state: string }>`
    select distinct p.county, p.id as partner_id, r.id as case_id, r.number as subject, r.unit_id = p.agency_id as is_unit, r.state, r.entries, r.category, r.due_at
    from reports.report r join cases.turn t on t.county = r.county and t.case_id = r.id join partners.partner p on p.agency_id = t.node_id
    where r.id = any(${[...moves.keys()]}::uuid[]) and p.kind = 'DEPARTMENT' and ${listens}`)
  return hearers.flatMap(({ county, partnerId, caseId, subject, isUnit, ...standing }) => {
    const type = isUnit && moves.get(caseId)?.some(gives) ? 'yigongli.report.assigned' : 'yigongli.report.moved'
    return deliveryOf(moves, { county, partnerId, caseId, subject }, type, {
      id: caseId,
      ...standing,
      href: `/api/partner/reports/${caseId}`,
    })
  })
}

async function toDepartments(ctx: Context, moves: Moves): Promise<Delivery[]> {
  const hearers = await ctx.query(sql<Hearer & { state: string; entries: number }>`
    select distinct p.county, p.id as partner_id, k.id as case_id, k.number as subject, k.state, k.entries
    from cases.case k join cases.turn t on t.county = k.county and t.case_id = k.id and ${isTaken} join partners.partner p on p.agency_id = t.node_id
    where k.id = any(${[...moves.keys()]}::uuid[]) and p.kind = 'DEPARTMENT' and ${listens}`)
  return hearers.flatMap(({ state, entries, ...hearer }) =>
    deliveryOf(moves, hearer, 'yigongli.case.moved', { id: hearer.caseId, state, entries, href: `/api/partner/cases/${hearer.caseId}` }),
  )
}

/**
 * Builds deliveries for the partners that submitted orders. It covers the order's current report and its original one, whose last step
 * moved the token to another case.
 */
async function toSenders(ctx: Context, moves: Moves): Promise<Delivery[]> {
  const ids = [...moves.keys()]
  const hearers = await ctx.query(sql<Hearer & { orderNumber: string }>`
    select o.county, o.partner_id, m.case_id, o.number as subject, o.order_number from (
      select id, case_id from reports.token where case_id = any(${ids}::uuid[])
      union select token_id, case_id from partners.order where case_id = any(${ids}::uuid[])) m
    join partners.order o on o.token_id = m.id join partners.partner p on p.id = o.partner_id where ${listens}`)
  return hearers.flatMap(({ orderNumber, ...hearer }) =>
    deliveryOf(moves, hearer, 'yigongli.order.moved', { orderNumber, href: `/api/partner/orders/${orderNumber}` }),
  )
}
