/** These vectors are separate from vectors.test.ts, which is bundled for a browser, because they must stay out of the extranet. */
import { expect, test } from 'vitest'
import {
  excellentCap,
  type Grade,
  calculatePromotionEligibility,
  calculateGradeQuotas,
  recruitProbationEnd,
  retirementOf,
  checkGradeVacancy,
  sanctionUntil,
} from './grades.ts'
import {
  evaluatedOn,
  excellentCapVectors,
  parseCareer,
  promotionVectors,
  quotaVectors,
  retirementVectors,
  vacancyVectors,
} from './grades.vectors.ts'

const when = { on: evaluatedOn, at: '532530' }

test.each(promotionVectors.map((vector) => [vector] as const))(
  'next grade and earliest promotion date for %j',
  ([held, years, to, from, heldUntil]) => {
    expect(calculatePromotionEligibility(parseCareer(held, years, heldUntil), evaluatedOn)).toMatchObject({ to, from })
  },
)

test.each(quotaVectors)('grade quotas of a %s unit with %i positions', (tier, positions, most) => {
  expect(calculateGradeQuotas(tier, positions, [], when).map((line) => line.most)).toEqual(most)
})

test.each(vacancyVectors)('with holders %j, a move from %s to %s fits the quota: %s', (held, now, to, met) => {
  const all = Object.entries(held).flatMap(([grade, n]) => Array.from({ length: n }, () => grade as Grade))
  expect(checkGradeVacancy(calculateGradeQuotas('COUNTY', 10, all, when), now, to).met).toBe(met)
})

test.each(excellentCapVectors)('of %i assessed, at most %i are excellent, or %i with approval', (assessed, ...most) => {
  expect([false, true].map((approved) => excellentCap(assessed, approved, when).most)).toEqual(most)
})

test.each(retirementVectors)('born on %s, a %s retires in %s', (bornOn, who, month) => expect(retirementOf(bornOn, who).month).toBe(month))

test('probation and sanctions end the day before the same date of the final month', () => {
  expect(recruitProbationEnd('2026-08-01', when.at)).toBe('2027-07-31')
  expect((['警告', '记过', '记大过', '降级撤职'] as const).map((name) => sanctionUntil(name, '2026-03-01'))).toEqual([
    '2026-08-31',
    '2027-02-28',
    '2027-08-31',
    '2028-02-29',
  ])
})

test('each result explains its calculation', () => {
  expect(
    calculatePromotionEligibility(parseCareer('CLERK_1 2022-03-10', 'ENCCC', '2024-10-31'), evaluatedOn).lines.map(({ zh }) => zh),
  ).toEqual([
    '2022年3月10日起任一级科员或相当层次职务，晋升四级主任科员须满2年。《公务员职务与职级并行规定》第十八条',
    '2022年度优秀，缩短6个月',
    '2023年度不定等次，当年不计入任职年限',
    '2024年9月10日达到任职年限',
    '处分期，2024年10月31日（含）前不得晋升',
  ])
  expect(calculateGradeQuotas('COUNTY', 47, [], when)[1]?.sum.zh).toBe('47×10%＝4.7，取4')
})
