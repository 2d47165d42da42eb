/** Routes for uploading, downloading and deleting files. */
import { createHash } from 'node:crypto'
import * as contract from '#contract/portal/files'
import { assertUploadSize, handle, type RouteHandler, handleInSteps, type Services, validationError, done } from '#platform'
import { deleteUnusedFile, listUnusedFiles } from './unusedFiles.ts'

/** Re-encoding one image uses a CPU core and up to 200 MB, or 500 MB for the largest progressive JPEG. */
const uploadLimit = { atOnce: 2, mostWaiting: 24 }

export function fileRoutes({ files }: Services): RouteHandler[] {
  return [
    handleInSteps(
      contract.putFile,
      async ({ params: { fileId }, query, body }, within) => {
        const bytes: unknown = body
        if (!Buffer.isBuffer(bytes) || bytes.length === 0)
          throw validationError('INVALID', 'body', '文件内容为空，请重新选择。', 'This file is empty; choose another.')
        assertUploadSize(bytes, contract.uploadLimits.otherMegabytes)
        const sent = { source: createHash('sha256').update(bytes).digest(), bytes: bytes.length }
        const existing = await within((ctx) => files.find(ctx, fileId, sent))
        if (existing !== undefined) return existing
        const prepared = await files.prepare(bytes, undefined, { allowsOffice: query.allow === 'office' })
        return within((ctx) => files.put(ctx, fileId, query.name, prepared))
      },
      uploadLimit,
    ),
    handle(contract.getFile, async (ctx, { params, answer }) => {
      answer.kept(await files.open(ctx, params.fileId))
      return undefined
    }),
    handle(contract.listUnusedFiles, (ctx, { query }) => listUnusedFiles(ctx, query)),
    handle(contract.deleteFile, (ctx, { params }) => done(deleteUnusedFile(ctx, params.fileId))),
  ]
}
