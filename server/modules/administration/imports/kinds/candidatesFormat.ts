/** The columns of the kind `candidates`, and the checks of a row that need no database. */
import type { RowProblem } from '#contract/administration/imports'
import { stages } from '#contract/directory/members'
import type { ImportedCandidate } from '#modules/membership/admission'
import type { ImportField, ImportFormat, ParsedRow, SourceRow } from '../definition.ts'
import { dateError, isBlank, parseDate, parseIdentityNumber, rowError, splitNames } from '../spreadsheet/cells.ts'
import { column } from './activityCells.ts'
import { hasHappened } from './remarks.ts'
import { readRosterRow } from './rosterFormat.ts'
import { rosterFields } from './rosterFormatFields.ts'
import { parseStage } from './rosterFormatValues.ts'

export type CandidateRow = ImportedCandidate & { branch: string | undefined }
type Dates = ImportedCandidate['dates']

const candidateStages = ['APPLICANT', 'ACTIVIST', 'DEVELOPMENT_TARGET'] as const
const personKeys = ['name', 'identityNumber', 'branch', 'ethnicity', 'education', 'work', 'phone']

const dateField = (key: keyof Dates, zh: string, en: string, events: string) => ({
  key,
  heading: { zh, en },
  synonyms: events.split(' ').flatMap((event) => [`${event}日期`, `${event}时间`]),
})

/** In the order in which they happen. */
const dateFields = [
  dateField(
    'appliedOn',
    '申请入党日期',
    'Application date',
    '申请入党 入党申请 递交入党申请书 提交入党申请书 递交申请书 递交申请 收到申请书 申请',
  ),
  dateField('talkedOn', '谈话日期', 'Talk date', '谈话 派人谈话 党组织谈话'),
  dateField(
    'activistOn',
    '确定积极分子日期',
    'Activist since',
    '确定积极分子 确定为积极分子 确定入党积极分子 确定为入党积极分子 列为积极分子 列为入党积极分子 积极分子确定 积极分子',
  ),
  dateField(
    'targetOn',
    '列为发展对象日期',
    'Development target since',
    '列为发展对象 确定发展对象 确定为发展对象 发展对象确定 发展对象备案 发展对象',
  ),
]

const namesHint = { zh: '本支部正式党员的姓名，用“、”分隔', en: 'Names of full members of the branch, separated by commas' }
const endedHint = { zh: '仅用于识别已取消、已转出或已入党的人员，不保存', en: 'Only read to find people who are no longer candidates' }

const fields: readonly ImportField[] = [
  ...rosterFields.filter(({ key }) => personKeys.includes(key)),
  {
    key: 'stage',
    heading: { zh: '人员类别', en: 'Stage' },
    synonyms: '发展阶段 培养阶段 当前阶段 所处阶段 阶段 人员类型 类别'.split(' '),
    options: candidateStages.map((stage) => stages.words[stage].zh),
    hint: { zh: '不填时按已填的日期确定', en: 'Follows from the dates when empty' },
  },
  ...dateFields,
  { key: 'mentors', heading: { zh: '培养联系人', en: 'Mentors' }, synonyms: ['培养人'], hint: namesHint },
  { key: 'introducers', heading: { zh: '入党介绍人', en: 'Sponsors' }, synonyms: ['介绍人'], hint: namesHint },
  column('status', '状态 当前状态 培养状态 发展状态 人员状态 变动情况', 'Status', { generated: true, hint: endedHint }),
  column('note', '备注 说明', 'Note', { generated: true, hint: endedHint }),
]

/** 培训已取消 and 已递交入党申请书 end nothing. */
const candidacyEnded =
  /(?<=(^|资格|[\d月日号])(已经?)?被?)(取消|入党)(?!\p{Script=Han})|取消.{0,8}资格|[停终]止(培养|发展)|转出|去世|(接收|吸收|发展|转|成)为(中共)?(预备|正式)?党员/u

const listEndedErrors = ({ cells }: SourceRow, today: string): RowProblem[] =>
  ['status', 'note']
    .filter((key) => hasHappened(cells[key], candidacyEnded, today))
    .map((key) =>
      rowError(
        key,
        '只导入仍在培养的人员，请跳过该行或修改此项。已入党的请用“党员名册”导入。',
        'Only current candidates are imported. Skip this row or correct this cell. Import members with the member roster.',
      ),
    )

function readDates({ cells }: SourceRow, today: string, problems: RowProblem[]): Dates {
  const dates: Dates = {}
  for (const { key, heading } of dateFields) {
    const text = cells[key] ?? ''
    if (isBlank(text)) continue
    const day = parseDate(text)
    const later = dateFields.find((field) => (dates[field.key] ?? '') > (day ?? ''))?.heading
    if (day === undefined) problems.push(dateError(key, text))
    else if (day.length === 7)
      problems.push(
        rowError(
          key,
          `“${text}”只有年月。培养期限按日计算，请填写到日。`,
          `"${text}" gives only the month. Waiting periods run from a day, so add it.`,
        ),
      )
    else if (day > today) problems.push(rowError(key, `${heading.zh} ${day} 晚于今天，请核对。`, `${day} is in the future. Check it.`))
    else if (later === undefined) dates[key] = day
    else problems.push(rowError(key, `${heading.zh}早于${later.zh}，请核对。`, `“${heading.en}” is before “${later.en}”. Check both.`))
  }
  return dates
}

const requiredDates = { APPLICANT: ['appliedOn'], ACTIVIST: ['activistOn'], DEVELOPMENT_TARGET: ['activistOn', 'targetOn'] }

function readStage({ cells }: SourceRow, problems: RowProblem[]): CandidateRow['stage'] | undefined {
  const isFilled = (key: string) => !isBlank(cells[key] ?? '')
  const reached = isFilled('targetOn') ? 'DEVELOPMENT_TARGET' : isFilled('activistOn') ? 'ACTIVIST' : 'APPLICANT'
  const stage = isFilled('stage') ? candidateStages.find((each) => each === parseStage(cells.stage ?? '')) : reached
  if (stage === undefined) {
    problems.push(
      rowError(
        'stage',
        '人员类别请填写申请人、积极分子或发展对象。预备党员和正式党员请用“党员名册”导入。',
        'Enter 申请人, 积极分子 or 发展对象. Import probationary and full members with the member roster.',
      ),
    )
    return undefined
  }
  if (candidateStages.indexOf(stage) < candidateStages.indexOf(reached))
    problems.push(
      rowError(
        'stage',
        `已填写成为${stages.words[reached].zh}的日期，与人员类别不符，请核对。`,
        'The row has the date of a later stage. Check the stage and the dates.',
      ),
    )
  for (const { key, heading } of dateFields)
    if (requiredDates[stage].includes(key) && !isFilled(key))
      problems.push(rowError(key, `请填写${heading.zh}。`, `Enter “${heading.en}”.`))
  return stage
}

function parse(row: SourceRow, today: string): ParsedRow<CandidateRow> {
  const personCells = Object.fromEntries(Object.entries(row.cells).filter(([key]) => personKeys.includes(key)))
  const { draft, problems, display: personDisplay } = readRosterRow({ ...row, cells: personCells }, today)
  // The roster accepts a masked number, with which no record can be created.
  const identity = parseIdentityNumber(draft.identityNumber ?? '')
  if (!identity.ok && draft.identityNumber !== undefined) problems.push(rowError('identityNumber', identity.reason.zh, identity.reason.en))
  problems.push(...listEndedErrors(row, today))
  const [dates, stage] = [readDates(row, today, problems), readStage(row, problems)]
  const display = { ...row.cells, ...personDisplay, ...dates, ...(stage && { stage: stages.words[stage].zh }) }
  if (!identity.ok || stage === undefined || problems.some(({ severity }) => severity === 'error'))
    return { value: undefined, display, problems }
  // 97 and 90 are the codes of 其他.
  const { name = '', phone = '', landline = '', work = '', ethnicity = '97', education = '90' } = draft
  const value: CandidateRow = {
    person: { name, identityNumber: identity.value, bornOn: identity.bornOn, phone, landline, work, ethnicity, education },
    branch: draft.branchAsWritten ?? draft.branch,
    stage,
    dates,
    mentors: splitNames(row.cells.mentors),
    introducers: splitNames(row.cells.introducers),
  }
  return {
    value,
    display: { ...display, ethnicity: personDisplay.ethnicity ?? '其他', education: personDisplay.education ?? '其他' },
    problems,
  }
}

export const candidatesFormat: ImportFormat<CandidateRow> = { fields, parse, keyOf: ({ person }) => person.identityNumber }
