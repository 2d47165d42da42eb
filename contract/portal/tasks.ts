/** 待办: whatever waits for me, one list for the phone's home, 今天 on the console and the daily digest. A task ends because the record changed. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, Id, Sentence } from '../schemas.ts'

export const Task = z.object({
  /** The same task keeps it. */
  key: z.string(),
  /** `module.what`. */
  kind: z.string(),
  title: Sentence,
  note: Sentence,
  /** The word on the button. */
  act: Sentence,
  /** Where it is done, an address of the platform; null when there is only a piece of paper. */
  href: z.string().nullable(),
  /** The post in which it is done; null: as oneself. */
  postId: Id.nullable(),
  /** Since when somebody waits, and until when; null where that is not counted. */
  since: Day.nullable(),
  due: Day.nullable(),
  /** The time of that day, such as 14:05, where minutes were given. */
  time: z.string().optional(),
  /** How grave it is, where it is grave: such tasks stand first. */
  grave: Sentence.optional(),
})

export const listMyTasks = operation({
  id: 'tasks.listMyTasks',
  method: 'GET',
  path: '/me/tasks',
  summary: { zh: '等我办的事，各个岗位的都在这里', en: 'What waits for me, in all my posts' },
  access: { self: true },
  returns: z.object({ items: z.array(Task) }),
})

export const apiTag = { name: 'tasks', description: '待办 / Tasks' }
