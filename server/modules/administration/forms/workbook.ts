/** The Excel export: totals, replies, one sheet for each table field, and the units that have not answered. */
import { exportReplies, replyStates } from '#contract/administration/forms'
import type { QueryOf } from '#contract/operation'
import { requireApprovalForLargeExport } from '#modules/portal/papers'
import { type CellValue, type Context, type Node, type Services, sql, type TableColumn, type TableSheet, validationError } from '#platform'
import { type Answers, type Attached, type DesignField } from '#procedures'
import { dayOf } from '#rules'
import { findCurrentPeriod, formatPeriod } from './periods.ts'
import { getTotals, listMissingUnits, type Results } from './results.ts'
import { countedStates, type Keys, openAnswers, openDecision, selectReplies, type StoredReply } from './storage.ts'
import type { FieldTotal, Labelled, MergedField } from './tally.ts'
import { toKeyedAnswers } from './meanings.ts'

const maxReplies = 50_000
/** More than a province has. */
const maxUnits = 1_000_000

const textColumn = (heading: string, width = 22): TableColumn => ({
  heading,
  width,
  wraps: true,
  headingStyle: { isBold: true, wraps: true },
})
const numberColumn = (heading: string): TableColumn => ({ ...textColumn(heading, 14), format: 'General' })

const labelOf = ({ label, versionNote }: Labelled): string => (versionNote === null ? label : `${label}（${versionNote.zh}）`)

function fieldColumn({ type, ...field }: MergedField): TableColumn {
  const label = labelOf(field)
  if (type === 'TABLE') return numberColumn(`${label}（行数）`)
  if (type === 'DATE') return { ...textColumn(label, 14), format: 'yyyy-mm-dd' }
  return type === 'NUMBER' ? numberColumn(label) : textColumn(label, type === 'LONG_TEXT' ? 50 : 22)
}

/** @param field as the reply's own version has it, so that a renamed option keeps the words that the sender chose */
export function toCell(field: DesignField | undefined, answers: Answers): CellValue {
  const value = field && answers[field.key]
  if (field === undefined || value === undefined) return null
  const { type, options = [] } = field
  if (type === 'SINGLE' || type === 'MULTIPLE')
    return options.flatMap(({ key, label }) => ([value].flat().includes(key) ? [label] : [])).join('、')
  if (type === 'PHOTO' || type === 'FILE') return (value as Attached[]).map(({ name }) => name).join('、')
  if (type === 'TABLE') return (value as Answers[]).length
  return type === 'DATE' ? new Date(value as string) : (value as string | number)
}

const toCells = (merged: readonly MergedField[], own: readonly DesignField[], answers: Answers): CellValue[] =>
  merged.map(({ key }) =>
    toCell(
      own.find((field) => field.key === key),
      answers,
    ),
  )

const totalRows = ({ answered, numbers, options, ...field }: FieldTotal['columns'][number]): CellValue[][] => [
  [labelOf(field), null, answered, ...(numbers === null ? [] : [numbers.sum, numbers.average, numbers.min, numbers.max])],
  ...options.map((option) => [labelOf(field), labelOf(option), option.count]),
]

/** Names the exported period; empty for a form that has no periods. */
export function describeExportPeriod({ form }: Results, period: string | undefined): string {
  if (period !== undefined) return formatPeriod(period).zh
  return form.versions.some(({ collection, releasedAt }) => releasedAt !== null && collection !== null && collection.every !== 'ONCE')
    ? '全部期次'
    : ''
}

const totalsSheet = (
  { counted, states, withheld }: Results,
  totals: readonly FieldTotal[],
  isApprovedOnly: boolean,
  periodName: string,
): TableSheet => ({
  name: '汇总',
  columns: [textColumn('字段', 40), textColumn('选项'), ...['填写数', '合计', '平均', '最小值', '最大值'].map(numberColumn)],
  rows: [
    ...(periodName === '' ? [] : [['报送期次', periodName]]),
    [isApprovedOnly ? '有效份数（仅已同意）' : '有效份数（不含退回、驳回和撤回）', null, counted],
    ...states.filter(({ state }) => state === 'PENDING').map(({ count }) => ['其中审批中（已计入以下汇总）', null, count]),
    ...(withheld ? [['匿名问卷满3份后显示结果']] : []),
    ...totals
      .flatMap((total) => [total, ...total.columns.map((column) => ({ ...column, label: `${labelOf(total)}：${column.label}` }))])
      .flatMap(totalRows),
  ],
  orientation: 'landscape',
})

function replySheets(keys: Keys, { fields, fieldsByVersion }: Results, replies: readonly StoredReply[]): TableSheet[] {
  const details = Object.entries<(reply: StoredReply) => CellValue>({
    单位: ({ organisationName }) => organisationName,
    填写人: ({ senderName }) => senderName,
    提交日期: ({ submittedAt }) => submittedAt && dayOf(new Date(submittedAt)),
    报送期限: ({ period }) => period,
    状态: ({ state }) => replyStates.words[state].zh,
    审批人: (reply) => openDecision(keys, reply)?.by ?? null,
    审批日期: (reply) => openDecision(keys, reply)?.on ?? null,
    审批意见: (reply) => openDecision(keys, reply)?.opinion ?? null,
    计入汇总: ({ state }) => (countedStates.includes(state) ? '是' : '否'),
  }).filter(([, read]) => replies.some((reply) => read(reply) !== null))
  const sheet = (
    name: string,
    columns: readonly MergedField[],
    rowsOf: (own: DesignField[], answers: Answers) => CellValue[][],
  ): TableSheet => ({
    name,
    columns: [
      numberColumn('序号'),
      numberColumn('版本'),
      ...details.map(([heading]) => textColumn(heading, ['单位', '审批人', '审批意见'].includes(heading) ? 28 : 12)),
      ...columns.map(fieldColumn),
    ],
    // An iterator, so that each reply is decrypted only when it is written.
    rows: replies.values().flatMap((reply, index) => {
      const own = fieldsByVersion.get(reply.version) ?? []
      return rowsOf(own, toKeyedAnswers(own, openAnswers(keys, reply))).map((cells) => [
        index + 1,
        reply.version,
        ...details.map(([, read]) => read(reply)),
        ...cells,
      ])
    }),
    hasFilter: true,
    orientation: 'landscape',
  })
  const tableSheet = ({ key, label, columns }: MergedField, index: number): TableSheet =>
    // Excel limits a sheet's name to 31 characters and forbids some punctuation.
    sheet(`表${index + 1} ${label.slice(0, 24).replaceAll(/[^\p{L}\p{N}]/gu, '')}`.trim(), columns, (own, answers) =>
      ((answers[key] ?? []) as Answers[]).map((row) => toCells(columns, own.find((field) => field.key === key)?.columns ?? [], row)),
    )
  return [
    sheet('明细', fields, (own, answers) => [toCells(fields, own, answers)]),
    ...fields.filter(({ type }) => type === 'TABLE').map(tableSheet),
  ]
}

/** @throws DomainError AGREEMENT_NEEDED above the daily export quota; INVALID above 50,000 replies */
export async function loadSheets(
  ctx: Context,
  services: Services,
  node: Node,
  results: Results,
  query: QueryOf<typeof exportReplies>,
): Promise<TableSheet[]> {
  const { form, condition, states, withheld } = results
  const rows = query.only === 'totals' || withheld ? 0 : states.reduce((sum, { count }) => sum + count, 0)
  if (rows > maxReplies)
    throw validationError(
      'INVALID',
      'query.only',
      `明细一次最多导出${maxReplies}份，请按期导出或仅导出汇总。`,
      `At most ${maxReplies} replies can be exported. Export one period or only the totals.`,
    )
  const name = `“${(form.live ?? form).design.title}”填写记录`
  await requireApprovalForLargeExport(ctx, services, { operation: exportReplies, node, name, rows, query: { ...query, formId: form.id } })
  ctx.audit({ operation: exportReplies.id, county: node.county, subjectId: form.id, rows })
  const sheets = [
    totalsSheet(
      results,
      (await getTotals(ctx, services, results)).fields,
      query.approvedOnly !== undefined,
      describeExportPeriod(results, query.period),
    ),
  ]
  if (rows > 0)
    sheets.push(...replySheets(services, results, await ctx.query(selectReplies(sql`${condition} order by r.submitted_at, r.id`))))
  const { items } = await listMissingUnits(ctx, services, results, { limit: maxUnits })
  if (items.length === 0) return sheets
  const period = query.period ?? findCurrentPeriod(form, ctx.now)
  return [
    ...sheets,
    {
      name: '未报送单位',
      columns: [textColumn('单位', 40), ...(period === null ? [] : [textColumn('报送期次')]), textColumn('备注')],
      rows: items.map((unit) => [
        unit.name,
        ...(period === null ? [] : [formatPeriod(period).zh]),
        unit.canSignIn ? null : unit.hasAccount ? '账号未激活' : '未开通账号',
      ]),
    },
  ]
}
