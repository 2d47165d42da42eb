/** Groups the workbench's tasks by the part of the menu in which they are done, so that a new kind of task needs no entry here. */
import type { Words } from '#contract/vocabulary'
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

const urgencyOf = ({ urgent, due, time }: PendingTask): string => `${urgent ? 0 : 1} ${due ?? '9999'} ${time ?? '24:00'}`

/** Puts grave tasks first, then the earliest deadlines. A group takes the place of its most urgent task. */
export function groupTasks(tasks: readonly PendingTask[], nameOf: (task: PendingTask) => string): [string, PendingTask[]][] {
  return [
    ...Map.groupBy(
      tasks.toSorted((a, b) => urgencyOf(a).localeCompare(urgencyOf(b))),
      nameOf,
    ),
  ]
}
