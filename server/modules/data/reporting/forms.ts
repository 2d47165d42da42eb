/** Stores an office's forms and their bindings. Everyone who reads figures at that office can use and change them. */
import { isDeepStrictEqual } from 'node:util'
import { cut } from '#contract/characters'
import { Question } from '#contract/data/question'
import { type FormColumn, formLimits, type putForm as putOperation, type ReportForm } from '#contract/data/reporting'
import type { BodyOf } from '#contract/operation'
import { columnName } from '#modules/administration/imports'
import { createInterpreter, planQuestion, resolveScope } from '#modules/data/analytics'
import { checkIdempotency, type Context, domainError, DomainError, insert, type Node, sql, update, validationError } from '#platform'
import { dayOf } from '#rules'
import type { Template } from './fillForm.ts'
import { proposeColumns } from './proposeColumns.ts'
import type { ParsedForm } from './readForm.ts'

const selectForms = ({ id }: Node) =>
  sql`select id, title, file_name, level, columns, saved_at, version from reporting.form where node_id = ${id}`

export const listForms = (ctx: Context, node: Node): Promise<ReportForm[]> =>
  ctx.query(sql<ReportForm>`${selectForms(node)} order by saved_at desc, id`)

/** @throws DomainError NOT_FOUND */
export const getForm = (ctx: Context, node: Node, id: string): Promise<ReportForm> =>
  ctx.get(sql<ReportForm>`${selectForms(node)} and id = ${id}`)

/** @throws DomainError NOT_FOUND */
export const getTemplate = (ctx: Context, node: Node, id: string): Promise<Template & { fileName: string }> =>
  ctx.get(sql<Template & { fileName: string }>`
    select workbook, sheet, header_end, row_units, file_name from reporting.form where node_id = ${node.id} and id = ${id}`)

/** Saves an uploaded form with proposed bindings. @throws DomainError INVALID, ID_TAKEN, QUOTA_FULL */
export async function createForm(
  ctx: Context,
  node: Node,
  id: string,
  file: { name: string; sourceHash: Buffer },
  parsed: ParsedForm,
): Promise<ReportForm> {
  const before = await ctx.find(
    sql<{ nodeId: string; sourceHash: Buffer }>`select node_id, source_hash from reporting.form where id = ${id} for update`,
  )
  if (checkIdempotency(before, { nodeId: node.id }, { sourceHash: file.sourceHash }) !== undefined) return getForm(ctx, node, id)
  if ((await listForms(ctx, node)).length >= formLimits.perUnit)
    throw domainError(
      'QUOTA_FULL',
      `最多保存 ${formLimits.perUnit} 个报表模板，请先删除不再使用的。`,
      `A unit can keep ${formLimits.perUnit} forms. Delete one first.`,
    )
  const { workbook, sheet, headerEnd, title = file.name.replace(/(?<=.)\.\w+$/, '') } = parsed
  const proposal = proposeColumns(parsed, await createInterpreter(ctx, node), dayOf(ctx.now))
  const row = {
    id,
    nodeId: node.id,
    title: cut(title.replaceAll(/\s+/g, ' '), 60),
    fileName: file.name,
    sourceHash: file.sourceHash,
    savedAt: ctx.now,
  }
  await ctx.query(insert('reporting.form', { ...row, workbook, sheet, headerEnd, ...proposal }))
  ctx.happened('reporting.form.saved', node, id, { person: null })
  return getForm(ctx, node, id)
}

const columnsError = (zh: string, en: string) => validationError('INVALID', 'body.columns', zh, en)

/** @throws DomainError INVALID naming the column */
async function assertValidColumns(ctx: Context, node: Node, columns: ReportForm['columns']): Promise<void> {
  if (columns.filter(({ kind }) => kind === 'UNIT').length !== 1)
    throw columnsError('请指定且只指定一列为“单位名称”。', 'Mark exactly one column as the unit name.')
  for (const [n, { heading, kind, binding }] of columns.entries()) {
    const name = columnName(n)
    if (kind === 'ASKED' && heading.trim() === '')
      throw columnsError(`请填写 ${name} 列的名称，供下级填报时查看。`, `Name column ${name}, so that the units know what to enter.`)
    if (kind !== 'METRIC') continue
    if (binding === null) throw columnsError(`请为 ${name} 列选择指标。`, `Choose a metric for column ${name}.`)
    try {
      const { subject } = await planQuestion(
        ctx,
        Question.parse({ subject: binding.subject, metrics: [binding.metric], filters: binding.filters }),
        node.county,
      )
      await resolveScope(ctx, node, subject, undefined)
    } catch (error) {
      throw error instanceof DomainError ? columnsError(`${name} 列：${error.sentence.zh}`, `Column ${name}: ${error.sentence.en}`) : error
    }
  }
}

/** Keeps the options that the input omits. A confirmation holds only for the metric and heading that were confirmed. */
function mergeColumn(stored: FormColumn | undefined, input: FormColumn): FormColumn {
  const column = { ...stored, ...input, binding: input.kind === 'METRIC' ? input.binding : null }
  const isSame = column.heading === stored?.heading && isDeepStrictEqual(column.binding, stored.binding)
  return column.isConfirmed && !isSame ? { ...column, isConfirmed: false } : column
}

/** @throws DomainError NOT_FOUND, INVALID, STALE_VERSION */
export async function putForm(
  ctx: Context,
  node: Node,
  id: string,
  { version, ...input }: BodyOf<typeof putOperation>,
): Promise<ReportForm> {
  const before = await ctx.get(sql<ReportForm>`${selectForms(node)} and id = ${id} for update`)
  const { rowUnits } = await getTemplate(ctx, node, id)
  const columns = input.columns.map((column, n) => mergeColumn(before.columns[n], column))
  const content = { ...input, columns, rowUnits: input.rowUnits ?? rowUnits }
  if (checkIdempotency({ ...before, rowUnits }, {}, content, version) !== undefined) return before
  if (content.columns.length !== before.columns.length)
    throw columnsError(
      `该模板有 ${before.columns.length} 列。如需增减列，请重新上传。`,
      `The form has ${before.columns.length} columns. Upload it again to change that.`,
    )
  await assertValidColumns(ctx, node, content.columns)
  await ctx.query(update('reporting.form', { id }, { ...content, savedAt: ctx.now }))
  ctx.happened('reporting.form.saved', node, id, { person: null })
  return getForm(ctx, node, id)
}

/** Deletes a form with its ended requests. The submissions remain as cases. @throws DomainError WRONG_STATE while a request is open */
export async function deleteForm(ctx: Context, node: Node, id: string): Promise<void> {
  if ((await ctx.find(sql`${selectForms(node)} and id = ${id} for update`)) === undefined) return
  if (
    (await ctx.find(
      sql`select from reporting.request r join cases.case k on k.id = r.id where r.form_id = ${id} and k.closed_on is null`,
    )) !== undefined
  )
    throw domainError(
      'WRONG_STATE',
      '该模板还有未结束的填报任务，请先在“基层减负”中停止报送。',
      'This form has an open request. Stop the request first.',
    )
  await ctx.query(sql`delete from reporting.form where id = ${id}`)
  ctx.happened('reporting.form.deleted', node, id, { person: null })
}
