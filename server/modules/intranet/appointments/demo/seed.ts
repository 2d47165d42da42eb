/** Demo data: three passports in the office's custody, and one appointment awaiting inspection. */
import { addFact, demoOffice } from '#modules/intranet/cadres'
import { createCaseWithHistory } from '#modules/core/cases'
import { demoId } from '#modules/directory/organisations'
import type { Context, Services } from '#platform'
import { addDays, addYears, dayOf } from '#rules'
import { recommendedUntil } from '#rules/appointment'

export async function seed(ctx: Context, services: Services): Promise<void> {
  const [office, today] = [await demoOffice(ctx), dayOf(ctx.now)]
  const passports = ['杨建国', '黄秀英', '李文海'].map((name, n) => {
    const [from, answers] = [addYears(today, -2 - n), { document: 'PASSPORT', number: `E0000${1207 + n * 311}` }]
    return { cadreId: demoId('cadre', name), kind: 'CERTIFICATE' as const, from, until: addYears(from, 10), answers, decided: false }
  })
  await addFact(ctx, office, passports)
  const [movedOn, recommendedOn] = [addDays(today, -9), addDays(today, -3)]
  const by = { side: 'office', nodeId: office.id, accountId: demoId('account', '19900000101'), byName: '陈思远' }
  const motion = {
    position: { entryId: demoId('position', '金平县审计局', '副局长'), name: '金平县审计局副局长', organisationId: office.id },
    candidate: { entryId: demoId('cadre', '钱志远'), name: '钱志远', organisationId: office.id },
    keeps: false,
    grounds: '副局长空缺一名，该同志多年从事财政审计，业务扎实。',
    leaves: '金平县审计局科员',
    promotes: true,
  }
  const recommended = {
    recommendedOn,
    ways: ['TALKS'],
    asked: 14,
    recommending: 12,
    holds: recommendedUntil(recommendedOn, office.county).sentence,
  }
  const rows = [
    { ...by, id: demoId('appointment', 'open'), step: 'open', on: movedOn, answers: motion },
    { ...by, id: demoId('appointment', 'recommend'), step: 'recommend', on: recommendedOn, answers: recommended },
  ]
  await createCaseWithHistory(ctx, services, { id: demoId('appointment'), organisation: office, procedure: 'cadre-appointment', rows })
}
