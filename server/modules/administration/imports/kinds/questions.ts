/** The kind `questions`: adds questions to an organisation's bank. The variant is the usage of rows that name none. */
import { randomUUID } from 'node:crypto'
import { addQuestions, findDuplicates, type NewQuestion, retireUnchanged } from '#modules/party-life/questionbank'
import type { Context, Node } from '#platform'
import type { ImportDefinition, RowResult } from '../definition.ts'
import { rowError } from '../spreadsheet/cells.ts'
import { questionsFormat } from './questionsFormat.ts'

const otherKey = rowError(
  'key',
  '题库中已有此题，但答案不同。如需更正，请在题库中修改。',
  'The bank has this question with another answer. Correct it in the bank.',
)

async function plan(ctx: Context, node: Node, questions: readonly NewQuestion[]): Promise<RowResult<never>[]> {
  return (await findDuplicates(ctx, node, questions)).map((stored, n) => {
    if (stored === undefined) return { outcome: 'added', problems: [] }
    const isSame = stored.key.toSorted().join() === questions[n]?.key.toSorted().join()
    return isSame ? { outcome: 'unchanged', problems: [] } : { outcome: 'failed', problems: [otherKey] }
  })
}

/** The undo data of a row is the id of its question. */
export const questionsImport: ImportDefinition<NewQuestion, string> = {
  // Exam is the default, because members can see the answers of practice questions.
  format: (variant) => questionsFormat(variant === 'PRACTICE' ? 'PRACTICE' : 'EXAM'),
  maxRows: 20_000,
  preview: (ctx, { node }, questions) => plan(ctx, node, questions),
  async apply(ctx, { id, node }, questions) {
    const results = await plan(ctx, node, questions)
    const rows = questions.map((question) => ({ ...question, id: randomUUID() }))
    const added = rows.filter((_, n) => results[n]?.outcome === 'added')
    await addQuestions(ctx, node, added)
    ctx.happened('questionbank.questions.imported', node, id, { rows: added.length })
    return results.map((result, n) => (result.outcome === 'added' ? { ...result, undo: rows[n]?.id ?? '' } : result))
  },
  async undo(ctx, { id, node }, ids) {
    const retired = await retireUnchanged(ctx, node, ids)
    ctx.happened('questionbank.questions.retired', node, id, { rows: retired.size })
    const changed = { zh: '该试题在导入后已被修改，未停用。', en: 'The question was changed after the import, so it stays.' }
    return ids.map((each) => (retired.has(each) ? null : changed))
  },
}
