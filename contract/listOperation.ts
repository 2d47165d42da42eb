/** Declares a paged list that its caller can sort and count. The server's half is `listPage` in `#platform`. */
import { z } from 'zod'
import { maxListTotal, type Operation } from './operation.ts'

type ListQueryShape<Sort extends string> = {
  sort: z.ZodOptional<z.ZodType<Sort | `-${Sort}`, Sort | `-${Sort}`>>
  total: z.ZodOptional<z.ZodLiteral<'yes'>>
}

type PageShape = { items: z.ZodArray<z.ZodType> }

const Total = z.int().nullable().optional().describe(`On the first page, with total=yes. Null if there are over ${maxListTotal} rows.`)

function sortSchema(sorts: readonly string[]): z.ZodType {
  const names = sorts.join(', ')
  const error = ({ input }: { input?: unknown }) => {
    const name = String(input).replaceAll('/', ' ').slice(0, 40)
    return `不能按“${name}”排序，可选：${names}；加“-”为降序 / cannot sort by "${name}"; use one of ${names}, with "-" for descending`
  }
  return z
    .enum([...sorts, ...sorts.map((name) => `-${name}`)], { error })
    .optional()
    .describe('A field of the items, with "-" for descending. Empty values come last, and ties keep the default order.')
}

/**
 * Like `operation`, and adds `sort` and `total` to the query and `total` to the response.
 * Name in `sorts` only fields that are fast to sort for the largest scope: without an index, every page reads all matching rows.
 */
export function listOperation<
  const Id extends string,
  Params extends z.ZodType,
  Query extends z.ZodRawShape,
  Returns extends PageShape,
  const Sort extends keyof z.output<Returns['items']>[number] & string,
>(
  declared: Operation<Params, z.ZodObject<Query>, z.ZodType, z.ZodObject<Returns>> & { id: Id; sorts: readonly Sort[] },
): Operation<Params, z.ZodObject<Query & ListQueryShape<Sort>>, z.ZodType, z.ZodObject<Returns & { total: typeof Total }>> & {
  id: Id
  sorts: readonly Sort[]
} {
  const query = declared.query?.extend({ sort: sortSchema(declared.sorts), total: z.literal('yes').optional() })
  return { ...declared, query, returns: declared.returns.extend({ total: Total }) } as never
}
