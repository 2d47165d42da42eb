/** Test vectors for the annual statistics. */
import { ageBandOf, explainMembershipChange } from './statistics.ts'

const at = '532530'

/** Ages are completed years on 31 December. */
export const ageVectors = [
  { bornOn: '1995-01-01', year: 2025, band: '30岁及以下' }, // 30; turns 31 the next day
  { bornOn: '1994-12-31', year: 2025, band: '31至35岁' }, // turns 31 on that day
  { bornOn: '1988-02-29', year: 2023, band: '31至35岁' }, // 35 in a common year
  { bornOn: '1988-02-29', year: 2024, band: '36至40岁' }, // 36, in a leap year
  { bornOn: '1964-02-29', year: 2024, band: '56至60岁' }, // 60
  { bornOn: '1964-02-29', year: 2025, band: '61岁及以上' }, // 61, though 2025 has no such day
  { bornOn: '1980-07-01', year: 2025, band: '41至45岁' }, // 45
  { bornOn: '1979-07-01', year: 2025, band: '46至50岁' }, // 46
  { bornOn: '1970-12-31', year: 2025, band: '51至55岁' }, // 55
  { bornOn: '1921-07-23', year: 2025, band: '61岁及以上' }, // 104
] as const

export const runAgeVector = ({ bornOn, year }: (typeof ageVectors)[number]): string => ageBandOf(bornOn, year, at).words.zh

interface YearVector {
  beginning: number
  changes: Readonly<Record<string, number>>
  end: number
  says: string
}

export const yearVectors: readonly YearVector[] = [
  // 3 + 9 + 5 − 2
  {
    beginning: 3,
    changes: { 发展入党: 9, 转入: 5, 去世: -2 },
    end: 15,
    says: '党员15人，比上年末增加12人：发展入党9人，转入5人，去世2人。',
  },
  // 4 − 2 − 1
  { beginning: 4, changes: { 转出: -2, 停止党籍: -1 }, end: 1, says: '党员1人，比上年末减少3人：转出2人，停止党籍1人。' },
  // 2 + 1 − 1
  { beginning: 2, changes: { 发展入党: 1, 去世: -1 }, end: 2, says: '党员2人，与上年末相同：发展入党1人，去世1人。' },
  { beginning: 1, changes: {}, end: 1, says: '党员1人，与上年末相同。' },
  // 2 + 1 would be 3
  { beginning: 2, changes: { 发展入党: 1 }, end: 2, says: '党员2人，与上年末相同：发展入党1人，原因不明的减少1人。' },
]

export const runYearVector = ({ beginning, changes, end }: YearVector): string =>
  explainMembershipChange(
    beginning,
    Object.entries(changes).map(([kind, count]) => ({ words: { zh: kind, en: kind }, count })),
    end,
  ).sentence.zh
