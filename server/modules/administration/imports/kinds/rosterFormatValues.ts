/** The ways in which offices write the coded values, telephone numbers and branch names of a roster. */
import type { RowProblem } from '#contract/administration/imports'
import { ethnicities } from '#contract/codes'
import { genders, memberships, stages } from '#contract/directory/members'
import { compact, isBlank, parseCode, parseLandline, parseMobile, rowWarning } from '../spreadsheet/cells.ts'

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

/** Splits at the spaces between numbers, but not at those within one, as in 139 8765 0005 0873 5221236. */
function splitAtSpaces(text: string): PhoneNumber[] {
  const numbers: PhoneNumber[] = []
  for (const group of text.split(/\s+/).filter(Boolean)) {
    const start = numbers.at(-1)?.kind === 'unknown' ? numbers.pop() : undefined
    numbers.push(classifyPhone((start?.number ?? '') + group))
  }
  return numbers
}

/** Splits a cell into phone numbers and classifies each by its format. */
export function splitPhones(text: string): PhoneNumber[] {
  if (isBlank(text)) return []
  const whole = classifyPhone(text)
  if (whole.kind !== 'unknown' || text.length > 200) return [whole]
  const pieces = text.split(/[/、,，;；\n]/).filter((piece) => piece.trim() !== '')
  const attempts = [pieces.map(classifyPhone), pieces.flatMap(splitAtSpaces)]
  return attempts.find((parts) => parts.length > 0 && parts.every(({ kind }) => kind !== 'unknown')) ?? [whole]
}

/** Reads the telephone of an office. Of several numbers it returns the first, and adds a warning to `problems`. */
export function readOfficePhone(field: string, text: string, problems: RowProblem[]): string | undefined {
  const [first, ...others] = splitPhones(text)
  if (first?.kind !== 'phone' && first?.kind !== 'landline') return undefined
  if (others.length > 0)
    problems.push(rowWarning(field, '只能保存一个号码，仅导入第一个。', 'Only one number is stored, so only the first is imported.'))
  return first.number.replace('转', '-')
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
