/** What waits for somebody, in all their posts: each module says it from its own record, in the walls of the post it is done in. */
import type { Context } from '../db/context.ts'
import type { LocalizedText } from '../runtime/errors.ts'
import type { Secrets } from '../runtime/secrets.ts'

export interface Task {
  key: string
  /** `module.what`. */
  kind: string
  title: LocalizedText
  note: LocalizedText
  /** The word on the button. */
  act: LocalizedText
  /** Where it is done; null when there is only a piece of paper. */
  href: string | null
  postId: string | null
  /** YYYY-MM-DD. */
  since: string | null
  due: string | null
  /** 14:05, where minutes were given. */
  time?: string
  /** How grave it is, where it is grave. */
  grave?: LocalizedText
}

/** Tasks in the post of the context, or without one those of the person. */
export type TasksOf = (ctx: Context, keys: { secrets: Secrets }) => Promise<Task[]>

/** Names in a sentence: the first two, and how many there are in all. @param count where not all names are known */
export function fewNames(names: readonly string[], count = names.length): LocalizedText {
  const few = names.slice(0, 2)
  return count > few.length
    ? { zh: `${few.join('、')}等${count}人`, en: `${few.join(', ')} and others, ${count} in all` }
    : { zh: few.join('、'), en: few.join(', ') }
}

const placeOf = ({ grave, due, time }: Task): string => `${grave === undefined ? 1 : 0} ${due ?? '9'} ${time ?? '9'}`

/** What is grave stands first, then the first due. What two posts of somebody may do stands once. */
export async function tasksOfAll(ctx: Context, sources: readonly TasksOf[], keys: { secrets: Secrets }): Promise<Task[]> {
  const { caller } = ctx
  const found: Task[] = []
  for (const post of [null, ...ctx.account.posts]) {
    const part = await ctx.as({ ...caller, post }, async (own) => Promise.all(sources.map((source) => source(own, keys))))
    found.push(...part.flat())
  }
  const once = new Map(found.toReversed().map((task) => [task.key, task]))
  return [...once.values()].toReversed().toSorted((a, b) => (placeOf(a) < placeOf(b) ? -1 : placeOf(a) > placeOf(b) ? 1 : 0))
}
