/** Runs a batch so that a row which makes it throw fails alone. */
import type { Words } from '#contract/vocabulary'
import { type Context, DomainError, inLanguage, type Services, toDomainError, withSavepoint } from '#platform'

/** The result of a row that made its batch throw. */
export class Thrown {
  readonly reason: Words
  constructor(reason: Words) {
    this.reason = reason
  }
}

/** Checks whether a retry may succeed: the database was unavailable, or another transaction conflicted. */
export const isTransient = (error: unknown): boolean => ['BUSY', 'DATABASE_AWAY', 'STORAGE_FULL'].includes(toDomainError(error).code)

/** Converts an error to a message for the user. Logs unexpected errors. */
export function explainError(error: unknown, { log }: Services): Words {
  if (!(error instanceof DomainError)) {
    log.error({ job: 'imports.run', error }, 'an import met an unexpected error')
    return {
      zh: '系统未能处理，已记录日志。请核对内容后重试，仍失败请联系系统管理员。',
      en: 'The system could not process this and has logged the cause. Check the content and try again, or ask the system administrator.',
    }
  }
  const explain = (language: 'zh' | 'en') =>
    [...new Set([error.sentence[language], ...error.fields.map(({ message }) => inLanguage(message, language))])].join(' ')
  return { zh: explain('zh'), en: explain('en') }
}

type BatchWork<Value, Result> = (ctx: Context, values: readonly Value[]) => Promise<Result[]>

/** Halves a batch that throws until the single rows are found. The other rows keep their writes. */
async function bisect<Value, Result>(
  ctx: Context,
  services: Services,
  values: readonly Value[],
  work: BatchWork<Value, Result>,
): Promise<(Result | Thrown)[]> {
  if (values.length === 0) return []
  try {
    return await withSavepoint(ctx, (part) => work(part, values))
  } catch (error) {
    if (isTransient(error)) throw error
    if (values.length === 1) return [new Thrown(explainError(error, services))]
  }
  const half = Math.ceil(values.length / 2)
  return [...(await bisect(ctx, services, values.slice(0, half), work)), ...(await bisect(ctx, services, values.slice(half), work))]
}

/**
 * Calls `work` for a batch and gives one result per value.
 * Rows may refer to each other, so the search for throwing rows is rolled back and the remaining rows run together again.
 * @throws only transient errors, after which the job is retried
 */
export async function runIsolated<Value, Result>(
  ctx: Context,
  services: Services,
  values: readonly Value[],
  work: BatchWork<Value, Result>,
): Promise<(Result | Thrown)[]> {
  let probed: (Result | Thrown)[] = []
  let calls = 0
  const rollBack = new Error('the search for throwing rows is rolled back')
  try {
    return await withSavepoint(ctx, async (part) => {
      probed = await bisect(part, services, values, (inner, some) => {
        calls += 1
        return work(inner, some)
      })
      if (calls > 1) throw rollBack
      return probed
    })
  } catch (error) {
    if (error !== rollBack) throw error
  }
  const remaining = values.filter((_, index) => !(probed[index] instanceof Thrown))
  const results = (await bisect(ctx, services, remaining, work)).values()
  return probed.map((result) => (result instanceof Thrown ? result : (results.next().value as Result | Thrown)))
}
