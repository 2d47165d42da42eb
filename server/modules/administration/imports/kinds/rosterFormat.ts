/** The columns of a member roster, and the checks of one row that need no database. */
import { educations, ethnicities } from '#contract/codes'
import type { RowProblem } from '#contract/administration/imports'
import { genders, memberships, stages } from '#contract/directory/members'
import type { Vocabulary } from '#contract/vocabulary'
import { findContradictions, isPlaceholder } from '#rules'
import type { ImportFormat, ParsedRow, SourceRow } from '../definition.ts'
import {
  compact,
  dateError,
  isBlank,
  normalizeName,
  parseDate,
  parseIdentityNumber,
  parseYesNo,
  rowError,
  rowWarning,
} from '../spreadsheet/cells.ts'
import { listEducationWarnings, parseEducation } from '../spreadsheet/education.ts'
import { rosterFields } from './rosterFormatFields.ts'
import { parseEthnicity, parseGender, parseMembership, parseStage, shortBranchName, splitPhones } from './rosterFormatValues.ts'

/**
 * One member, with the field names of the member API. An absent field means that the file says nothing (no column, an empty cell or a
 * masked mobile number): a stored member keeps the value, a new one gets a default. Dates are YYYY-MM-DD, or YYYY-MM when only the month is known.
 */
export interface RosterRow {
  name: string
  /** Checked. In the platform's own export it is masked (532530***********6), and can then only match a stored member. */
  identityNumber: string
  /** From the identity number when the file has none; absent only with a masked number. */
  gender?: (typeof genders)[number]
  /** Always a full date: the identity number supplies the day. Absent only with a masked number. */
  bornOn?: string
  /** The short name: 隔界村党支部 for 中国共产党…金水河镇隔界村支部委员会. */
  branch?: string
  /** The name in the file, when it differs from `branch`. It tells branches with the same short name apart. */
  branchAsWritten?: string
  /** 党内职务 as written, such as 支部书记、组织委员. */
  partyPost?: string
  ethnicity?: string
  education?: string
  stage?: (typeof stages)[number]
  joinedOn?: string
  fullMemberOn?: string
  branchSince?: string
  work?: string
  phone?: string
  landline?: string
  address?: string
  membership?: (typeof memberships)[number]
  contact?: 'IN_CONTACT' | 'LOST_CONTACT'
  lostContactSince?: string
  mobility?: 'RESIDENT' | 'FLOW_OUT'
  flowDestination?: string
}

type Draft = Partial<RosterRow>

const headings = new Map(rosterFields.map(({ key, heading }) => [key, heading]))
const headingOf = (key: string) => headings.get(key) ?? { zh: key, en: key }

/** As in `MemberInput`. */
const maxLengths = { name: 60, branch: 200, partyPost: 200, work: 80, address: 120, flowDestination: 80 } as const
const dateKeys = ['bornOn', 'joinedOn', 'fullMemberOn', 'branchSince', 'lostContactSince'] as const

const yesNo =
  <Code extends string>(yes: Code, no: Code) =>
  (text: string) => {
    const answer = parseYesNo(text)
    return answer === undefined ? undefined : answer ? yes : no
  }

const coded: Readonly<Record<string, { parse(text: string): string | undefined; words?: Vocabulary }>> = {
  gender: { parse: parseGender, words: genders },
  ethnicity: { parse: parseEthnicity, words: ethnicities },
  education: { parse: parseEducation, words: educations },
  stage: { parse: parseStage, words: stages },
  membership: { parse: parseMembership, words: memberships },
  contact: { parse: yesNo('LOST_CONTACT', 'IN_CONTACT') },
  mobility: { parse: yesNo('FLOW_OUT', 'RESIDENT') },
}

/** Warns about a name that may include a remark or a lost character. */
export const listNameWarnings = (name: string): RowProblem[] =>
  /[\d?？\uFFFD(（、,，/]/.test(name)
    ? [rowWarning('name', `姓名“${name}”含有数字或标点，请核对。`, `The name "${name}" has a digit or a punctuation mark. Check it.`)]
    : []

function readTexts({ cells }: SourceRow, draft: Draft, problems: RowProblem[]): void {
  for (const [key, max] of Object.entries(maxLengths) as [keyof typeof maxLengths, number][]) {
    const written = cells[key] ?? ''
    const text = key === 'name' || key === 'branch' ? normalizeName(written) : written.replaceAll(/\s+/g, ' ')
    // 无 is an answer to "work"; elsewhere it means an empty cell.
    if (key === 'work' ? text === '' : isBlank(text)) continue
    draft[key] = text
    if (text.length > max)
      problems.push(
        rowError(
          key,
          `${headingOf(key).zh}不能超过 ${max} 个字，请缩短。`,
          `${headingOf(key).en} is longer than ${max} characters. Shorten it.`,
        ),
      )
  }
  if (draft.name === undefined) problems.push(rowError('name', '请填写姓名。', 'Enter the name.'))
  else problems.push(...listNameWarnings(draft.name))
  if (draft.branch !== undefined && shortBranchName(draft.branch) !== draft.branch) {
    draft.branchAsWritten = draft.branch
    draft.branch = shortBranchName(draft.branch)
  }
}

function readCodes({ cells }: SourceRow, draft: Record<string, string | undefined>, problems: RowProblem[]): void {
  for (const [key, field] of Object.entries(coded)) {
    const text = cells[key] ?? ''
    const code = text === '' ? undefined : field.parse(text)
    if (code !== undefined) draft[key] = code
    else if (isBlank(text)) continue
    else if ((key === 'ethnicity' || key === 'education') && isPlaceholder(text))
      problems.push(rowWarning(key, `“${text}”按未填写处理。`, `"${text}" counts as an empty cell.`))
    else {
      const examples = rosterFields.find((each) => each.key === key)?.options?.slice(0, 11) ?? []
      const { zh, en } = headingOf(key)
      problems.push(
        rowError(
          key,
          `无法识别${zh}“${text}”，请填写如：${examples.join('、')}。`,
          `${en} "${text}" is not recognised. Enter, for example: ${examples.join(', ')}.`,
        ),
      )
    }
  }
}

function readDates({ cells }: SourceRow, today: string, draft: Draft, problems: RowProblem[]): void {
  for (const key of dateKeys) {
    const text = cells[key] ?? ''
    if (isBlank(text)) continue
    const date = parseDate(text)
    const { zh, en } = headingOf(key)
    if (date === undefined) problems.push(dateError(key, text))
    else if (date <= today) draft[key] = date
    // Offices note the day on which a probation will end.
    else if (key === 'fullMemberOn' && draft.stage === 'PROBATIONARY')
      problems.push(
        rowWarning(
          key,
          `预备党员的转正日期 ${date} 尚未到，不导入该日期。`,
          `The probation ends on ${date}, in the future; that date is not imported.`,
        ),
      )
    else problems.push(rowError(key, `${zh} ${date} 晚于今天，请核对。`, `${en} ${date} is in the future. Check it.`))
  }
}

/** Reads the mobile and landline numbers. Either column may hold either kind of number, or both. */
function readPhones({ cells }: SourceRow, draft: Draft, problems: RowProblem[]): void {
  for (const column of ['phone', 'landline'] as const) {
    for (const { kind, number } of splitPhones(cells[column] ?? '')) {
      if (kind === 'masked') continue
      if (kind === 'unknown')
        problems.push(
          rowError(
            column,
            '无法识别电话号码。请填写11位手机号或固定电话（如 0873-5220000），没有的留空。',
            'The number is not recognised. Enter an 11-digit mobile number or a landline such as 0873-5220000, or leave the cell empty.',
          ),
        )
      else if ((draft[kind] ??= number) !== number)
        problems.push(
          rowWarning(
            column,
            `${headingOf(kind).zh}只能保存一个，尾号 ${number.slice(-4)} 的号码未导入。`,
            `Only one number of each kind is stored; the one ending in ${number.slice(-4)} is not imported.`,
          ),
        )
    }
  }
}

/** Reads the identity number, takes sex and birthday from it where the file has none, and warns where they differ. */
function readIdentity({ cells }: SourceRow, draft: Draft, problems: RowProblem[]): void {
  const text = compact(cells.identityNumber ?? '').toUpperCase()
  if (isBlank(text)) {
    problems.push(rowError('identityNumber', '请填写公民身份号码。', 'Enter the identity number.'))
    return
  }
  if (/^\d{6}\*{11}[\dX]$/.test(text)) {
    draft.identityNumber = text
    if (draft.bornOn?.length === 7)
      problems.push(rowError('bornOn', '请填写完整的出生日期或身份证号。', 'Enter the full date of birth or the full identity number.'))
    return
  }
  const identity = parseIdentityNumber(text)
  if (!identity.ok) {
    problems.push(rowError('identityNumber', identity.reason.zh, identity.reason.en))
    return
  }
  const { value, gender, bornOn } = identity
  draft.identityNumber = value
  draft.gender ??= gender
  // The identity number settles whether 1960.1 is January or October.
  const [, year] = /^(\d{4})\.1或/.exec(cells.bornOn ?? '') ?? []
  if (year !== undefined && [`${year}-01`, `${year}-10`].includes(bornOn.slice(0, 7)))
    problems.splice(
      problems.findIndex(({ field }) => field === 'bornOn'),
      1,
    )
  const written = draft.bornOn ?? bornOn
  draft.bornOn = written.length === 7 ? bornOn : written
  for (const { field, message } of findContradictions({ identityNumber: value, gender: draft.gender, bornOn: written })) {
    const note = field === 'bornOn' ? { zh: `将按 ${draft.bornOn} 导入。`, en: ` ${draft.bornOn} is imported.` } : { zh: '', en: '' }
    problems.push(rowWarning(field, message.zh + note.zh, message.en + note.en))
  }
}

/** Compares two dates at the precision of the less precise one. */
const isBefore = (a: string, b: string) => a.slice(0, b.length) < b.slice(0, a.length)

function checkContradictions({ bornOn, joinedOn, fullMemberOn, stage, contact, lostContactSince }: Draft, problems: RowProblem[]): void {
  if (bornOn !== undefined && joinedOn !== undefined && isBefore(joinedOn, bornOn))
    problems.push(
      rowError(
        'joinedOn',
        `入党日期 ${joinedOn} 早于出生日期 ${bornOn}，请核对。`,
        `Joining on ${joinedOn} is before the birth on ${bornOn}. Check both.`,
      ),
    )
  else problems.push(...findContradictions({ bornOn, joinedOn }).map(({ field, message }) => rowWarning(field, message.zh, message.en)))
  if (joinedOn !== undefined && fullMemberOn !== undefined && isBefore(fullMemberOn, joinedOn))
    problems.push(
      rowWarning(
        'fullMemberOn',
        `转正日期 ${fullMemberOn} 早于入党日期 ${joinedOn}，请核对。`,
        `Full membership on ${fullMemberOn} is before joining on ${joinedOn}. Check both.`,
      ),
    )
  if (stage === 'PROBATIONARY' && fullMemberOn !== undefined)
    problems.push(
      rowWarning(
        'stage',
        '人员类别为预备党员，但填写了转正日期，请核对。',
        'A probationary member has a date of full membership. Check both.',
      ),
    )
  if (stage !== undefined && stage !== 'FULL' && stage !== 'PROBATIONARY')
    problems.push(
      rowWarning(
        'stage',
        '该人员尚未入党，不能通过名册新增，请在“发展党员”中登记。',
        'This person is not a member yet and cannot be added by a roster. Use the admission pages.',
      ),
    )
  if (contact === 'IN_CONTACT' && lostContactSince !== undefined)
    problems.push(
      rowWarning(
        'contact',
        '不是失联党员，但填写了失去联系日期，请核对。',
        'The member is in contact, but has a date on which contact was lost. Check both.',
      ),
    )
}

/** Builds the row's display text. A value that could not be read is shown as it was written. */
function displayOf(
  { cells }: SourceRow,
  draft: Record<string, string | undefined>,
  problems: readonly RowProblem[],
): Record<string, string> {
  const display: Record<string, string> = {}
  for (const { key } of rosterFields) {
    const value = draft[key]
    if (problems.some(({ field, severity }) => field === key && severity === 'error')) display[key] = cells[key] ?? ''
    else if (value === undefined) continue
    else if (key === 'contact' || key === 'mobility') display[key] = value === 'LOST_CONTACT' || value === 'FLOW_OUT' ? '是' : '否'
    else display[key] = coded[key]?.words?.words[value]?.zh ?? value
  }
  return display
}

/** Reads as much of a row as is readable. @param today YYYY-MM-DD in Asia/Shanghai */
export function readRosterRow(row: SourceRow, today: string): Omit<ParsedRow<never>, 'value'> & { draft: Draft } {
  const draft: Draft = {}
  const problems: RowProblem[] = []
  readTexts(row, draft, problems)
  readCodes(row, draft, problems)
  if (draft.education !== undefined) problems.push(...listEducationWarnings('education', row.cells.education ?? ''))
  readDates(row, today, draft, problems)
  readPhones(row, draft, problems)
  readIdentity(row, draft, problems)
  checkContradictions(draft, problems)
  return { draft, display: displayOf(row, draft, problems), problems }
}

function parse(row: SourceRow, today: string): ParsedRow<RosterRow> {
  const { draft, display, problems } = readRosterRow(row, today)
  const isValid = problems.every(({ severity }) => severity !== 'error')
  return { value: isValid ? (draft as RosterRow) : undefined, display, problems }
}

export const rosterFormat: ImportFormat<RosterRow> = {
  fields: rosterFields,
  parse,
  keyOf: ({ identityNumber, name, bornOn, branch }) =>
    identityNumber.includes('*') ? [identityNumber, name, bornOn, branch].join(' ') : identityNumber,
}
