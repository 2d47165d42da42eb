/** Builds route handlers that respond with a generated file. */
import type { Operation, ReturnsOf } from '#contract/operation'
import { type Call, type Context, type RouteHandler, type RunInTransaction, handleInSteps } from '#platform'

interface GeneratedFile {
  content: Buffer
  /** The download name. Without it, the browser shows the file inline. */
  name?: string
  /** Defaults to PDF. */
  mediaType?: string
}

/** Rendering a document uses a CPU core for about 0.1 s. */
const paperLimit = { atOnce: 2, mostWaiting: 40 }

/** @param read loads the data in a transaction and returns a render function, which runs after the transaction because it is slow */
export const handlePaper = <O extends Operation>(
  operation: O,
  read: (ctx: Context, call: Call<O>) => Promise<(within: RunInTransaction) => Promise<GeneratedFile>>,
  limit = paperLimit,
  guards?: Parameters<typeof handleInSteps<O>>[3],
): RouteHandler =>
  handleInSteps(
    operation,
    async (call, within) => {
      const write = await within((ctx) => read(ctx, call))
      const { content, name, mediaType = 'application/pdf' } = await write(within)
      call.answer.bytes(content, mediaType, name)
      return undefined as ReturnsOf<O>
    },
    limit,
    guards,
  )
