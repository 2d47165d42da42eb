/**
 * Tasks (待办): one list of a user's pending work, shared by the phone's home page, the console's 今天 page and the daily digest. A task
 * ends when its record changes.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, Id, Sentence } from '../schemas.ts'

export const Task = z.object({
  /** Stable identifier of the task. */
  key: z.string(),
  /** `module.what`. */
  kind: z.string(),
  title: Sentence,
  note: Sentence,
  /** The button label. */
  act: Sentence,
  /** In-app link to the page for the task; null if it is done on paper only. */
  href: z.string().nullable(),
  /** The post in which the task is done; null for a personal task. */
  postId: Id.nullable(),
  /** Start and due date; null where not tracked. */
  since: Day.nullable(),
  due: Day.nullable(),
  /** Time of day of the deadline, such as 14:05. Set only for limits in minutes. */
  time: z.string().optional(),
  /** The severity label of a serious task. Such tasks are listed first. */
  grave: Sentence.optional(),
})

export const listMyTasks = operation({
  id: 'tasks.listMyTasks',
  method: 'GET',
  path: '/me/tasks',
  summary: { zh: '查询本人各岗位的待办', en: 'List my tasks across all my posts' },
  access: { self: true },
  returns: z.object({ items: z.array(Task) }),
})

export const apiTag = { name: 'tasks', description: '待办 / Tasks' }
