/**
 * Grade quotas 职级职数: how many staff of a unit may hold each grade. The law says “no more than” and does not mention fractions, so each
 * quota and sub-quota is rounded down.
 */
import type { Grade } from './gradeNames.ts'
import { rule, type LocalizedText, type RuleContext } from '../rule.ts'

/** Townships use the county tier. */
export type Tier = 'PROVINCE' | 'PREFECTURE' | 'COUNTY'

interface QuotaLine {
  words: LocalizedText
  grades: readonly Grade[]
  most: number
  held: number
  /** The calculation: 47×10%＝4.7，取4 */
  sum: LocalizedText
  ruleId: string
}

const groups = {
  inspectors: ['一、二级巡视员', 'Inspectors', 'INSPECTOR_1', 'INSPECTOR_2'],
  inspector1: ['其中一级巡视员', 'of these, first grade', 'INSPECTOR_1'],
  researchers: ['一至四级调研员', 'Researchers', 'RESEARCHER_1', 'RESEARCHER_2', 'RESEARCHER_3', 'RESEARCHER_4'],
  researchers12: ['其中一、二级调研员', 'of these, first and second grade', 'RESEARCHER_1', 'RESEARCHER_2'],
  researcher1: ['其中一级调研员', 'of these, first grade', 'RESEARCHER_1'],
  researcher2: ['二级调研员', 'Researchers, second grade', 'RESEARCHER_2'],
  researchers34: ['三、四级调研员', 'Researchers, third and fourth grade', 'RESEARCHER_3', 'RESEARCHER_4'],
  researcher3: ['其中三级调研员', 'of these, third grade', 'RESEARCHER_3'],
  principals: ['一至四级主任科员', 'Principal clerks', 'PRINCIPAL_1', 'PRINCIPAL_2', 'PRINCIPAL_3', 'PRINCIPAL_4'],
  principals12: ['其中一、二级主任科员', 'of these, first and second grade', 'PRINCIPAL_1', 'PRINCIPAL_2'],
} as const

/** A share of the unit's positions or, with `ofLast`, of the line before. */
type Share = readonly [group: keyof typeof groups, ruleId: string, name: string, ofLast?: true]

const upperPrincipals: Share = ['principals12', 'CS-RATIO-PRINCIPAL', 'max', true]
const shares: Record<Tier, readonly Share[]> = {
  PROVINCE: [
    ['inspectors', 'CS-RATIO-PROVINCE', '1-2级巡视员'],
    ['inspector1', 'CS-RATIO-PROVINCE', '一级占1-2级', true],
    ['researchers', 'CS-RATIO-PROVINCE', '1-4调研员'],
  ],
  PREFECTURE: [
    ['researchers', 'CS-RATIO-CITY', '1-4调研员'],
    ['researchers12', 'CS-RATIO-CITY', '1-2级占1-4级', true],
    ['researcher1', 'CS-RATIO-CITY', '一级占1-2级', true],
    ['principals', 'CS-RATIO-CITY', '1-4主任科员'],
    upperPrincipals,
  ],
  COUNTY: [
    ['researcher2', 'CS-RATIO-COUNTY', '二级调研员'],
    ['researchers34', 'CS-RATIO-COUNTY', '3-4级调研员'],
    ['researcher3', 'CS-RATIO-COUNTY', '三级占3-4级', true],
    ['principals', 'CS-RATIO-COUNTY', '1-4主任科员'],
    upperPrincipals,
  ],
}

/** Applies a rule's percentage to a total and rounds down. Uses integers, because 0.29 × 100 is below 29 in floating point. */
export function applyRuleShare(total: number, ruleId: string, name: string, when: RuleContext): { most: number; sum: LocalizedText } {
  const parts = Math.round(Number(rule(ruleId, when).params[name]) * 10_000)
  const exact = (total * parts) / 10_000
  const most = Math.floor(exact)
  const [zh, en] = [`${total}×${parts / 100}%＝${exact}`, `${total} × ${parts / 100} % = ${exact}`]
  return { most, sum: most === exact ? { zh, en } : { zh: `${zh}，取${most}`, en: `${en}, so ${most}` } }
}

/**
 * Calculates a unit's quotas and their use.
 * @param positions 综合管理类职位数
 * @param held one grade per graded person in the unit
 */
export function calculateGradeQuotas(tier: Tier, positions: number, held: readonly Grade[], when: RuleContext): QuotaLine[] {
  const lines: QuotaLine[] = []
  for (const [group, ruleId, name, ofLast] of shares[tier]) {
    const [zh, en, ...grades]: readonly [string, string, ...Grade[]] = groups[group]
    const share = applyRuleShare(ofLast ? (lines.at(-1)?.most ?? 0) : positions, ruleId, name, when)
    lines.push({ words: { zh, en }, grades, held: held.filter((grade) => grades.includes(grade)).length, ruleId, ...share })
  }
  return lines
}

/**
 * Checks whether the quotas allow one more person in grade `to`. Skips quotas in which the person already counts.
 * @param now the current grade, if any
 */
export function checkGradeVacancy(lines: readonly QuotaLine[], now: Grade | null, to: Grade): { met: boolean; sentence: LocalizedText } {
  const touched = lines.filter(({ grades }) => grades.includes(to))
  if (touched.length === 0 && !/^(CLERK|PRINCIPAL)/.test(to))
    return {
      met: false,
      sentence: { zh: '本级机关不设该职级，请报上级办理', en: 'This grade is not available at this level; refer to the higher authority' },
    }
  const entered = touched.filter(({ grades }) => now === null || !grades.includes(now))
  if (entered.length === 0) return { met: true, sentence: { zh: '不另占职数', en: 'No additional quota is used' } }
  const full = entered.filter(({ held, most }) => held >= most)
  const met = full.length === 0
  const reported = met ? entered : full
  const zh = reported.map(({ words, sum, held }) => `${words.zh.replace('其中', '')}职数${sum.zh}，已有${held}人`).join('；')
  const en = reported.map(({ words, sum, held }) => `${words.en}: ${sum.en}; ${held} held`).join('. ')
  return {
    met,
    sentence: met ? { zh: `${zh}，有空缺`, en: `${en}: vacancy available` } : { zh: `${zh}，无空缺`, en: `${en}: no vacancy` },
  }
}
