/** A user's pending tasks in all their posts. Each module derives them from its records, under that post's row-level security. */
import type { Context } from '../db/context.ts'
import type { LocalizedText } from '../runtime/errors.ts'
import type { Secrets } from '../runtime/secrets.ts'

export interface Task {
  key: string
  /** `module.what`. */
  kind: string
  title: LocalizedText
  note: LocalizedText
  /** The button label. */
  act: LocalizedText
  /** The page for the task; null when it is done on paper only. */
  href: string | null
  postId: string | null
  /** YYYY-MM-DD. */
  since: string | null
  due: string | null
  /** 14:05, where minutes were given. */
  time?: string
  /** Severity label, for severe tasks only. */
  grave?: LocalizedText
}

/** Tasks of the context's post, or personal tasks when it has no post. */
export type TaskSource = (ctx: Context, keys: { secrets: Secrets; dataDir: string; canSendSms?: () => Promise<boolean> }) => Promise<Task[]>

/** Names in a sentence: the first two, and how many there are in all. @param count where not all names are known */
export function formatNameList(names: readonly string[], count = names.length): LocalizedText {
  const few = names.slice(0, 2)
  return count > few.length
    ? { zh: `${few.join('、')}等${count}人`, en: `${few.join(', ')} and others (${count} in total)` }
    : { zh: few.join('、'), en: few.join(', ') }
}

const sortKey = ({ grave, due, time }: Task): string => `${grave === undefined ? 1 : 0} ${due ?? '9'} ${time ?? '9'}`

/** Lists severe tasks first, then by due date. A task that belongs to two of the user's posts appears once. */
export async function collectTasks(ctx: Context, sources: readonly TaskSource[], keys: Parameters<TaskSource>[1]): Promise<Task[]> {
  const { caller } = ctx
  const found: Task[] = []
  for (const post of [null, ...ctx.account.posts]) {
    const part = await ctx.as({ ...caller, post }, async (own) => Promise.all(sources.map((source) => source(own, keys))))
    found.push(...part.flat())
  }
  const byKey = new Map(found.toReversed().map((task) => [task.key, task]))
  return [...byKey.values()].toReversed().toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : sortKey(a) > sortKey(b) ? 1 : 0))
}
