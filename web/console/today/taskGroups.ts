/** Groups the workbench's tasks by the part of the menu in which they are done, so that a new kind of task needs no entry here. */
import type { Words } from '#contract/vocabulary'
import type { PendingTask } from '../../shared/tasks.ts'
import { areas } from '../ui/areas.ts'
import { consolePath, findPage, pageAt } from '../ui/navigation.ts'

/** Returns the task's work area, or its menu entry within 基层党建, which has most tasks. Undefined if the console has no page for it. */
export function findTaskKind({ href }: PendingTask, organisationId: string): Words | undefined {
  const page = findPage(pageAt(consolePath(href ?? '', organisationId)?.split('?')[0] ?? ''))
  if (page === undefined) return undefined
  return page.area === areas.party || page.area === areas.workbench ? (page.entry ?? page.title) : page.area.title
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
