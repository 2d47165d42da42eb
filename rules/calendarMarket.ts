/** Market days 街天. A town schedules them by the last digit of the lunar or Gregorian date, by earthly branch, or at a fixed interval. */
import { lunarDateOf } from './chineseDays.ts'
import { countDaysInclusive } from './dates.ts'
import type { LocalizedText } from './rule.ts'

export type Market =
  /** 每旬逢三、逢八: the day of the month ends in one of these digits. */
  | { by: 'LUNAR_TEN' | 'SOLAR_TEN'; ends: readonly number[] }
  /** 属鼠、属马日: 0 子 (rat) … 11 亥 (pig). */
  | { by: 'BRANCH'; branches: readonly number[] }
  /** 每几天一街, counted from a market day. */
  | { by: 'EVERY'; days: number; from: string }

const branches = '子丑寅卯辰巳午未申酉戌亥'
const animals = '鼠牛虎兔龙蛇马羊猴鸡狗猪'
const animalsEn = ['rat', 'ox', 'tiger', 'rabbit', 'dragon', 'snake', 'horse', 'goat', 'monkey', 'rooster', 'dog', 'pig']
const numerals = '十一二三四五六七八九'

export function isMarketDay(day: string, market: Market): boolean {
  switch (market.by) {
    case 'LUNAR_TEN':
      return market.ends.includes(lunarDateOf(day).lunarDay % 10)
    case 'SOLAR_TEN':
      return market.ends.includes(Number(day.slice(8)) % 10)
    case 'BRANCH':
      return market.branches.includes(earthlyBranchOf(day))
    case 'EVERY':
      return market.days > 0 && (countDaysInclusive(market.from, day) - 1) % market.days === 0
  }
}

/** Returns a day's earthly branch, 0 子 … 11 亥. The 60-day cycle is continuous, and 1 January 2000 was 戊午. */
function earthlyBranchOf(day: string): number {
  const passed = countDaysInclusive('2000-01-01', day) - 1
  return (((branches.indexOf('午') + passed) % 12) + 12) % 12
}

/** Describes a market schedule: 农历每旬逢三、逢八赶街. */
export function formatMarket(market: Market): LocalizedText {
  switch (market.by) {
    case 'LUNAR_TEN':
    case 'SOLAR_TEN': {
      const lunar = market.by === 'LUNAR_TEN'
      return {
        zh: `${lunar ? '农历' : '公历'}每旬${market.ends.map((end) => `逢${numerals[end] ?? ''}`).join('、')}赶街`,
        en: `market on ${lunar ? 'lunar' : 'calendar'} days ending in ${market.ends.join(', ')}`,
      }
    }
    case 'BRANCH':
      return {
        zh: `属${market.branches.map((branch) => animals[branch] ?? '').join('、属')}日赶街`,
        en: `market on days of the ${market.branches.map((branch) => animalsEn[branch] ?? '').join(', ')}`,
      }
    case 'EVERY':
      return { zh: `每${market.days}天一街`, en: `market every ${market.days} days` }
  }
}
