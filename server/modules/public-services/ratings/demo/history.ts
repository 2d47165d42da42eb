/** Ratings of the demo's past applications. Satisfaction rises over the year, and each bad review has its follow-up case. */
import { randomUUID } from 'node:crypto'
import { type CaseScript, parseTable, placeChoice, writeScripts } from '#modules/core/cases'
import { findPlaces } from '#modules/directory/agencies'
import { ratingReasons } from '#contract/public-services/ratings'
import { type Context, insert, type Services, sql } from '#platform'
import { addDays, dayOf, SeededRandom } from '#rules'
import { getAppealOffice } from '../order.ts'
import { isRatable } from '../ratable.ts'

/** Reason, comment, finding and answer. */
const badReviews = parseTable(`
SPEED | 排队等候时间过长。 | 高峰时段窗口不足，情况属实。 | 已增设高峰时段窗口，并开通预约服务。
CLARITY | 所需材料没有一次讲清楚。 | 未落实一次性告知，情况属实。 | 已印制材料清单，并组织窗口人员培训。
PAPERS | 重复提交身份证复印件。 | 该材料可共享获取，情况属实。 | 已停止收取该复印件。
MANNER | 工作人员解答不够耐心。 | 服务用语不规范，情况属实。 | 已对有关人员批评教育，向您致歉。`)

interface ClosedCase {
  county: string
  id: string
  closedOn: string
  receivedBy: string
  /** A staffed office that handled the case. */
  staffedId: string | null
}

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const [today, random] = [dayOf(ctx.now), new SeededRandom('ratings')]
  // Only the history is packed this early, so the visitor's own cases stay unrated.
  const cases = await ctx.query(sql<ClosedCase>`
    select distinct on (k.closed_on, k.id) k.county, k.id, k.closed_on, k.received_by, t.node_id as staffed_id from cases.case k
    left join cases.turn t on t.county = k.county and t.case_id = k.id and t.node_id in (select node_id from platform.post)
    where k.packed and k.applicant_id is null and ${isRatable} order by k.closed_on desc, k.id, t.node_id = k.received_by, t.id`)
  const [lastWeek, halfYear] = [addDays(today, -7), addDays(today, -180)]
  const reviewed = new Set<string | null>([null])
  const orders: CaseScript[] = []
  const ratings = []
  for (const { county, id, closedOn, receivedBy, staffedId } of cases.filter(() => random.permille(920))) {
    const rating = { county, id, lastDay: closedOn, byReceipt: random.permille(['532530', '532301', '530602'].includes(county) ? 250 : 90) }
    const isBad = !reviewed.has(staffedId) || (closedOn < lastWeek && random.permille(closedOn < halfYear ? 18 : 8))
    const [office] = isBad ? await findPlaces(ctx, [staffedId ?? receivedBy]) : []
    if (office === undefined) {
      const level = random.permille(closedOn < halfYear ? 620 : 760) ? 'VERY_GOOD' : random.permille(800) ? 'GOOD' : 'FAIR'
      ratings.push({ ...rating, level, reasons: ratingReasons.filter((_, n) => random.permille(420 - n * 60)), orderId: null })
      continue
    }
    reviewed.add(staffedId)
    const [reason = '', said, found, answer] = random.of(badReviews)
    const [orderId, review] = [randomUUID(), { level: random.permille(200) ? 'VERY_BAD' : 'BAD', reasons: [reason] }]
    const answers = { ...review, said, reach: 'NONE', office: placeChoice(office), judge: placeChoice(await getAppealOffice(ctx, office)) }
    orders.push({
      id: orderId,
      procedure: 'bad-review',
      area: `${county}000000`,
      on: closedOn,
      answers,
      steps: [
        ['verify', 1, { found }],
        ['answer', 4, { answer }],
      ],
    })
    ratings.push({ ...rating, ...review, orderId })
  }
  await writeScripts(ctx, services, orders)
  if (ratings.length > 0) await ctx.query(sql`${insert('ratings.rating', ratings)} on conflict do nothing`)
}
