/** Groups the workbench's tasks by the part of the menu in which they are done, so that a new kind of task needs no entry here. */
import type { Words } from '#contract/vocabulary'
import { sortByDueDate } from '../../shared/sortByDueDate.ts'
import type { PendingTask } from '../../shared/tasks.ts'
import { areas } from '../ui/areas.ts'
import { casePageOf } from '../ui/casePages.ts'
import { consolePath, findPage, pageAt } from '../ui/navigation.ts'

/** Returns the task's work area, or its page within 基层党建, which has most tasks. Undefined if the console has no page for it. */
export function findTaskKind(
  { key, href }: PendingTask,
  organisationId: string,
  procedures: readonly { code: string; area: string; words: Words }[],
): Words | undefined {
  const linked = pageAt(consolePath(href ?? '', organisationId)?.split('?')[0] ?? '')
  // A single case opens in the general list. Its key, `cases <post> <procedure> <state>`, tells its subject.
  const procedure = key.startsWith('cases ') ? procedures.find(({ code }) => code === key.split(' ')[2]) : undefined
  if (procedure?.area === 'membership') return procedure.words
  const page = findPage(procedure !== undefined && linked === 'cases' ? casePageOf(procedure) : linked)
  if (page === undefined) return undefined
  return page.area === areas.party || page.area === areas.workbench ? page.title : page.area.title
}

const maxUrgentTasks = 5

/** Splits the tasks into the most urgent ones and groups of the rest. A group takes the place of its most urgent task. */
export function splitTasks(
  tasks: readonly PendingTask[],
  nameOf: (task: PendingTask) => string,
): { first: PendingTask[]; groups: Map<string, PendingTask[]> } {
  const sorted = sortByDueDate(tasks)
  return { first: sorted.slice(0, maxUrgentTasks), groups: Map.groupBy(sorted.slice(maxUrgentTasks), nameOf) }
}
