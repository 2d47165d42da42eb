/** Tells the office when a change to a file means that an open case can no longer be approved. */
import { holds } from '#contract/roles'
import { loadListedAnswers } from '#modules/core/cases'
import { listAdmonishedIds } from '#modules/intranet/cadres'
import { DomainError, sql, type TableRow, type TaskSource } from '#platform'
import { civilServantProcedures } from '#procedures/intranet'
import { selectedId } from './decide.ts'
import { evaluatePerson } from './evaluatePerson.ts'
import { loadOfficeData } from './list.ts'
import { personEvaluators } from './personEvaluators.ts'

const openingFields = civilServantProcedures.flatMap(({ forms }) => Object.keys(forms['ask'] ?? {}))

function fails(evaluate: () => unknown): boolean {
  try {
    evaluate()
    return false
  } catch (error) {
    if (error instanceof DomainError) return true
    throw error
  }
}

/** One task per case. It names neither the person nor the reason, because reading a task is not logged as file access. */
export const ineligibleServantTasks: TaskSource = async (ctx, keys) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'keep:personnel', true)) return []
  const pending = await ctx.query(sql<Pick<TableRow<'cases.case'>, 'id' | 'county' | 'procedure' | 'version' | 'aboutId'>>`
    select id, county, procedure, version, about_id from cases.case
    where county = ${post.node.county} and organisation_id = ${post.node.id} and closed_on is null
      and procedure = any(${Object.keys(personEvaluators)}::text[])`)
  if (pending.length === 0) return []
  const { staff, open } = await loadOfficeData(ctx, post.node)
  const answersById = await loadListedAnswers(ctx, keys, pending, openingFields)
  const isHead = holds(post.role, 'decide:personnel', true)
  const admonishedIds = isHead
    ? await listAdmonishedIds(
        ctx,
        keys,
        post.node,
        pending.flatMap(({ aboutId }) => aboutId ?? []),
      )
    : []
  const blocked = []
  for (const { id, procedure } of pending) {
    const [answers, evaluate] = [answersById.get(id), personEvaluators[procedure]]
    if (answers === undefined || evaluate === undefined || !open.has(selectedId(answers, 'person'))) continue
    const isAdmonished = procedure === 'grade-promotion' && admonishedIds.includes(selectedId(answers, 'person'))
    if (isAdmonished || fails(() => evaluatePerson(evaluate, staff, answers))) blocked.push({ id, procedure })
  }
  return blocked.map(({ id, procedure }) => ({
    key: `servants ineligible ${id}`,
    kind: 'servants.ineligible',
    title: { zh: '在办的公务员事项已不符合条件', en: 'A civil service case can no longer be approved' },
    note: {
      zh: '请核对办件提示和档案（含密封部分）后撤回。',
      en: 'Check the warnings on the case and the file, including its sealed section. Then withdraw the case.',
    },
    act: { zh: '去办理', en: 'Process' },
    href: `/console/decisions?kind=${procedure}&case=${id}`,
    postId: post.id,
    since: null,
    due: null,
  }))
}
