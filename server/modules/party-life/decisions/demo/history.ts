/** Demo matters: one that 隔界村 has completed with its recorded meetings, and a new one for each village with a demo officer. */
import { createCaseWithHistory, type PastStep } from '#modules/core/cases'
import { demoId, findNode } from '#modules/directory/organisations'
import { type Context, type Node, type Services, sql } from '#platform'
import type { Answers } from '#procedures'
import { addDays, dayOf } from '#rules'
import { createDisclosure, isDisclosureStage } from '../disclosures.ts'
import { listItems, toChoice } from '../meetings.ts'

const procedure = 'village-decision'

const toStep = (caseId: string, step: string, on: string, answers: Answers = {}): PastStep => ({
  id: demoId('step', caseId, step),
  step,
  side: step.endsWith('Published') ? 'machine' : 'village',
  on,
  at: `${on}T09:30:00+08:00`,
  answers,
  nodeId: null,
  accountId: null,
  byName: null,
})

async function seedCompletedMatter(ctx: Context, services: Services, village: Node): Promise<void> {
  const all = await listItems(ctx, sql`g.county = ${village.county} and g.organisation_id = ${village.id} and g.state = 'ARCHIVED'`)
  // In the second quarter, the meetings before last year's vote on the water pipe are older than the demo's records.
  const review = all.find(({ vote }) => vote?.title.includes('饮水管'))
  const consult = all.find(({ title, day }) => title.startsWith('“两委”商议') && day < (review?.day ?? ''))
  const propose = all.find(({ title, day }) => title.startsWith('提议') && day < (consult?.day ?? ''))
  if (review === undefined || consult === undefined || propose === undefined) return
  const id = demoId('case', procedure, village.id, 'completed')
  const [resolvedOn, reportedOn, overseen] = [addDays(review.day, 3), addDays(dayOf(ctx.now), -6), '陈万福']
  const rows = [
    toStep(id, 'open', propose.day, { title: '饮水管更换', text: '以工代赈更换全村饮水主管2.3公里，每户出工3天。', budget: 4_600_000 }),
    ...Object.entries({ propose, consult, review }).map(([stage, item]) => {
      const { county, gatheringId, itemId, day } = item
      return toStep(id, stage, addDays(day, 1), {
        [stage]: toChoice(item),
        meeting: { county, gatheringId, itemId },
        passed: true,
        ...(stage === 'review' && { lacksVote: false }),
      })
    }),
    toStep(id, 'resolve', resolvedOn, { assembly: 'DELEGATES', heldOn: resolvedOn, expected: 21, present: 19, agree: 18, passed: true }),
    toStep(id, 'announce', resolvedOn, { publisher: '隔界村村民小组', overseen, dueOn: reportedOn }),
    toStep(id, 'announcePublished', resolvedOn, { publisher: '隔界村村民小组', overseen }),
    toStep(id, 'report', reportedOn, { result: '2.3公里主管全部更换并通过验收，各户供水正常。', spent: 4_385_000, overseen }),
    toStep(id, 'reportPublished', reportedOn),
  ]
  const detail = await createCaseWithHistory(ctx, services, { id, organisation: village, procedure, rows })
  for (const entry of rows.filter(({ step }) => isDisclosureStage(step)))
    await createDisclosure(ctx, services, detail, entry, [{ ...toStep(entry.id, 'publish', entry.on, { clean: true }), side: 'head' }])
}

/** By organisation id. Budgets are in 分. */
const newMatters = {
  [demoId('branch', '隔界村')]: {
    title: '安装太阳能路灯',
    text: '在主要道路安装太阳能路灯24盏，费用从集体经济收益中列支。',
    budget: 3_600_000,
  },
  [demoId('branch', '530602104206', '1')]: { title: '集体苹果园发包', text: '村集体苹果园42亩承包期满，拟公开竞价发包，期限5年。' },
  [demoId('village', '532301102006')]: { title: '建设电动车充电棚', text: '在东区和北区各建一处充电棚，共60个车位。', budget: 8_500_000 },
  [demoId('branch', '532301102006', '5')]: {
    title: '使用公共收益更换门禁',
    text: '更换12个单元的门禁，费用从小区公共收益中列支。',
    budget: 2_400_000,
  },
}

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  for (const [villageId, answers] of Object.entries(newMatters)) {
    const [id, organisation] = [demoId('case', procedure, villageId), await findNode(ctx, villageId)]
    const rows = [toStep(id, 'open', addDays(dayOf(ctx.now), -3), answers)]
    if (organisation !== undefined) await createCaseWithHistory(ctx, services, { id, organisation, procedure, rows })
  }
  const border = await findNode(ctx, demoId('branch', '隔界村'))
  if (border !== undefined) await seedCompletedMatter(ctx, services, border)
}
