/** The ways in which offices write the coded values, telephone numbers and branch names of a roster. */
import { educations, ethnicities } from '#contract/codes'
import { genders, memberships, stages } from '#contract/directory/members'
import type { Vocabulary } from '#contract/vocabulary'
import { compact, isBlank, matchOption, parseLandline, parseMobile } from '../spreadsheet/cells.ts'

/** Parses a coded value. 彝族, 07, 7 and "07 彝族" all give the same code. */
function parseCode<Code extends string>(text: string, codes: Vocabulary<Code>, synonyms: Readonly<Record<string, NoInfer<Code>>> = {}) {
  const [, digits = '', word = ''] = /^(\d*)[-.、:|]?(.*)$/.exec(compact(text)) ?? []
  return word === '' ? codes.find((code) => code === digits || code === `0${digits}`) : matchOption(word, codes, synonyms)
}

export const parseGender = (text: string) => parseCode(text, genders, { 男性: '1', 女性: '2', M: '1', F: '2' })

/** Former and everyday names. */
const formerEthnicities = { 崩龙族: '46', 毛难族: '36', 僮族: '08', 佧佤族: '21', 蒙族: '02', 维族: '05', 苦聪人: '24' }

export const parseEthnicity = (text: string) =>
  parseCode(text, ethnicities, formerEthnicities) ?? parseCode(`${text}族`, ethnicities, formerEthnicities)

export const parseStage = (text: string) =>
  parseCode(text, stages, {
    正式: 'FULL',
    党员: 'FULL',
    中共党员: 'FULL',
    中共正式党员: 'FULL',
    预备: 'PROBATIONARY',
    中共预备党员: 'PROBATIONARY',
    积极分子: 'ACTIVIST',
    申请人: 'APPLICANT',
  })

export const parseMembership = (text: string) => parseCode(text, memberships, { 正常党籍: 'NORMAL', 在籍: 'NORMAL', 停止: 'SUSPENDED' })

/** The first that matches counts: 大学专科 is a junior college. Party school and in-service courses count at their level. 大学普通班 (1970 to 1976) counts as university. */
const educationLevels: readonly (readonly [RegExp, string])[] = [
  [/博士/, '11'],
  [/硕士|研究生/, '14'],
  [/中专|中等专|中师|中职/, '41'],
  [/大专|专科|高职/, '31'],
  [/本科|大学|大普|学士/, '21'],
  [/职高|职业高中/, '44'],
  [/技校|技工|中技/, '47'],
  [/高中/, '61'],
  [/初中/, '71'],
  [/小学|高小|初小/, '81'],
  [/文盲|未上学|不识字|私塾/, '90'],
]

/** Parses an education level. @returns a code of GB/T 4658 */
export function parseEducation(text: string): string | undefined {
  const plain = compact(text)
  // The second digit of a code says whether the course was finished.
  if (/^[1-9]\d$/.test(plain)) return plain
  const exact = parseCode(plain, educations, { 小学以下: '90' })
  // 初中及以下 and 高中/中专 name several levels.
  if (exact !== undefined || /以[上下]|[/或]/.test(plain)) return exact
  return educationLevels.find(([pattern]) => pattern.test(plain))?.[1]
}

interface PhoneNumber {
  kind: 'phone' | 'landline' | 'masked' | 'unknown'
  number: string
}

function classifyPhone(text: string): PhoneNumber {
  const mobile = parseMobile(text)
  if (mobile !== undefined) return { kind: 'phone', number: mobile }
  const landline = parseLandline(text)
  if (landline !== undefined) return { kind: 'landline', number: landline }
  return { kind: /^1\d\d\*{4}\d{4}$/.test(compact(text)) ? 'masked' : 'unknown', number: text }
}

/** Splits a cell into phone numbers and classifies each by its format. */
export function splitPhones(text: string): PhoneNumber[] {
  if (isBlank(text)) return []
  const whole = classifyPhone(text)
  if (whole.kind !== 'unknown') return [whole]
  const splitAt = (separator: RegExp) => text.split(separator).flatMap((part) => (part.trim() === '' ? [] : [classifyPhone(part)]))
  const attempts = [splitAt(/[/、,，;；\n]/), splitAt(/[/、,，;；\s]/)]
  return attempts.find((parts) => parts.length > 0 && parts.every(({ kind }) => kind !== 'unknown')) ?? [whole]
}

/**
 * Shortens 中国共产党金平县金水河镇隔界村支部委员会 to 隔界村党支部. Other names are unchanged. The county and township are removed only before a village or
 * community: 金平县教育局党支部 needs its county.
 */
export function shortBranchName(name: string): string {
  const [, owner, general] = /^(?:中国共产党|中共)(.+?)党?(总)?支部(?:委员会)?$/.exec(name) ?? []
  if (owner === undefined) return name
  const village =
    /^.{2,}?[县市区旗](?:.+?)(?:镇|乡|街道|苏木)(.{1,}?(?:村|社区|嘎查).*)$/.exec(owner) ??
    /^.{2,}?(?:镇|乡|街道|苏木)(.{2,}?(?:村|社区|嘎查).*)$/.exec(owner)
  return `${village?.[1] ?? owner}${general === undefined ? '党支部' : '党总支'}`
}

/** Finds the branch in a title such as 2026年隔界村党支部党员花名册 or 填报单位（盖章）：隔界村党支部. */
export function organisationInTitle(title: string): string | undefined {
  const name = title
    .normalize('NFKC')
    .split(/[:\s]+/)
    .map(
      (part) =>
        /^(?:附件\d*|[\d一二三四五六七八九十]+[.、]|\d{4}年度?)*(.{2,}(?:支部(?:委员会)?|党总支))(?:全体|在册|\d{4}年度?)?(?:党员|花名册|名册|名单|\(|$)/.exec(
          part,
        )?.[1],
    )
    .find(Boolean)
  return name === undefined || /^(各|所在|所属|基层)|各党?支部$/.test(name) ? undefined : name
}
