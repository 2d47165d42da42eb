/** Answering with a file. */
import type { Operation, ReturnsOf } from '#contract/operation'
import { type Call, type Context, type RouteHandler, handleInSteps } from '#platform'

interface Written {
  content: Buffer
  /** Under which it is saved; without, the browser shows it. */
  name?: string
  /** A PDF unless told. */
  mediaType?: string
}

/** A paper takes a core for a tenth of a second. */
const paperLimit = { atOnce: 2, mostWaiting: 40 }

/** @param read reads inside a transaction what the file says, and returns what writes it: outside, because that is slow */
export const handlePaper = <O extends Operation>(
  operation: O,
  read: (ctx: Context, call: Call<O>) => Promise<() => Promise<Written>>,
  limit = paperLimit,
  guards?: Parameters<typeof handleInSteps<O>>[3],
): RouteHandler =>
  handleInSteps(
    operation,
    async (call, within) => {
      const write = await within((ctx) => read(ctx, call))
      const { content, name, mediaType = 'application/pdf' } = await write()
      call.answer.bytes(content, mediaType, name)
      return undefined as ReturnsOf<O>
    },
    limit,
    guards,
  )
