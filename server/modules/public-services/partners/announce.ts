/**
 * Creates webhook deliveries when a report or case changes. They go to the systems of the agencies involved and to the partner that
 * submitted it. Complaints are never announced.
 */
import { type Context, type Event, hashOf, uuidFromHash, type Projection, sql } from '#platform'
import { kindOf } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { type Delivery, hasWebhook, putDeliveries } from './deliveries.ts'
import { isPartnerTask } from './assignedCases.ts'

type Recipient = Pick<Delivery, 'county' | 'partnerId' | 'subject'> & { caseId: string }
/** Events by case id. Several steps in one batch produce one delivery. */
type EventsByCase = Map<string, Event[]>

export const webhookProjection: Projection = {
  name: 'partners.announceReports',
  listens: ['cases.case.moved'],
  async apply(ctx, events) {
    const reportEvents = events.filter(({ data }) => data['procedure'] === 'report')
    const eventsByCase = Map.groupBy(reportEvents, ({ subjectId }) => subjectId)
    if (eventsByCase.size > 0)
      await putDeliveries(ctx, [...(await buildReportDeliveries(ctx, eventsByCase)), ...(await buildOrderDeliveries(ctx, eventsByCase))])
    const serviceEvents = events.filter(({ data }) => kindOf(String(data['procedure'])) === 'service')
    if (serviceEvents.length > 0)
      await putDeliveries(
        ctx,
        await buildCaseDeliveries(
          ctx,
          Map.groupBy(serviceEvents, ({ subjectId }) => subjectId),
        ),
      )
  },
  // A rebuild must not resend past events.
  refills: true,
  async reset() {},
}

const buildDelivery = (
  eventsByCase: EventsByCase,
  { caseId, ...to }: Recipient,
  type: Delivery['type'],
  data: Delivery['data'],
): Delivery[] =>
  (eventsByCase.get(caseId) ?? [])
    .slice(-1)
    .map(({ id, at }) => ({ ...to, id: uuidFromHash(hashOf([id, to.partnerId, data])), type, data, madeAt: at }))

/** Checks whether the event assigns the report. A step that stays in the same state does not. */
const isAssignment = ({ data }: Event) =>
  data['state'] === 'ASSIGNED' && findProcedure('report')?.steps[String(data['step'])]?.to !== 'same'

async function buildReportDeliveries(ctx: Context, eventsByCase: EventsByCase): Promise<Delivery[]> {
  const recipients = await ctx.query(sql<Recipient & { isUnit: boolean; state: string }>`
    select distinct p.county, p.id as partner_id, r.id as case_id, r.number as subject, r.unit_id = p.agency_id as is_unit, r.state, r.entries, r.category, r.due_at
    from reports.report r join cases.turn t on t.county = r.county and t.case_id = r.id join partners.partner p on p.agency_id = t.node_id
    where r.id = any(${[...eventsByCase.keys()]}::uuid[]) and p.kind = 'DEPARTMENT' and ${hasWebhook}`)
  return recipients.flatMap(({ county, partnerId, caseId, subject, isUnit, ...status }) => {
    const type = isUnit && eventsByCase.get(caseId)?.some(isAssignment) ? 'yigongli.report.assigned' : 'yigongli.report.moved'
    return buildDelivery(eventsByCase, { county, partnerId, caseId, subject }, type, {
      id: caseId,
      ...status,
      href: `/api/partner/reports/${caseId}`,
    })
  })
}

async function buildCaseDeliveries(ctx: Context, eventsByCase: EventsByCase): Promise<Delivery[]> {
  const recipients = await ctx.query(sql<Recipient & { state: string; entries: number }>`
    select distinct p.county, p.id as partner_id, k.id as case_id, k.number as subject, k.state, k.entries
    from cases.case k join cases.turn t on t.county = k.county and t.case_id = k.id and ${isPartnerTask} join partners.partner p on p.agency_id = t.node_id
    where k.id = any(${[...eventsByCase.keys()]}::uuid[]) and p.kind = 'DEPARTMENT' and ${hasWebhook}`)
  return recipients.flatMap(({ state, entries, ...recipient }) =>
    buildDelivery(eventsByCase, recipient, 'yigongli.case.moved', {
      id: recipient.caseId,
      state,
      entries,
      href: `/api/partner/cases/${recipient.caseId}`,
    }),
  )
}

/**
 * Builds deliveries for the partners that submitted orders. It covers the order's current report and its original one, whose last step
 * moved the token to another case.
 */
async function buildOrderDeliveries(ctx: Context, eventsByCase: EventsByCase): Promise<Delivery[]> {
  const ids = [...eventsByCase.keys()]
  const recipients = await ctx.query(sql<Recipient & { orderNumber: string }>`
    select o.county, o.partner_id, m.case_id, o.number as subject, o.order_number from (
      select id, case_id from reports.token where case_id = any(${ids}::uuid[])
      union select token_id, case_id from partners.order where case_id = any(${ids}::uuid[])) m
    join partners.order o on o.token_id = m.id join partners.partner p on p.id = o.partner_id where ${hasWebhook}`)
  return recipients.flatMap(({ orderNumber, ...recipient }) =>
    buildDelivery(eventsByCase, recipient, 'yigongli.order.moved', { orderNumber, href: `/api/partner/orders/${orderNumber}` }),
  )
}
