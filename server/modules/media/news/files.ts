/** Sends an article's pictures and attachments, and reduces pictures for weak networks. */
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import {
  assertNoTransaction,
  type Context,
  type FileOnDisk,
  readStoredFile,
  type RunInTransaction,
  type Services,
  sql,
  uuidFromHash,
  loadSharp,
} from '#platform'

/** In pixels. */
const widths = { small: 360, medium: 1080 }
type Size = keyof typeof widths

/** Reductions in progress, by file id, so that the first readers of an article share one. */
const running = new Map<string, Promise<FileOnDisk>>()

async function storeReduced(
  { files }: Services,
  within: RunInTransaction,
  id: string,
  original: FileOnDisk,
  size: Size,
): Promise<FileOnDisk> {
  assertNoTransaction('a picture')
  const sharp = loadSharp()
  const reduced = await sharp(await buffer(readStoredFile(original)))
    .resize({ width: widths[size], withoutEnlargement: true })
    .flatten({ background: '#fff' })
    .jpeg({ quality: 72, progressive: true })
    .toBuffer()
  const file = await files.make({ id, name: `${size}.jpg`, mediaType: 'image/jpeg' }, Readable.from([reduced]))
  return within(async (ctx) => {
    await files.keepMade(ctx, file)
    return files.openHeld(ctx, id)
  })
}

/**
 * Opens a file of an article. A reduced picture is made on its first request and then kept.
 * @param assertAccess throws unless the caller may load the file
 * @returns the file, with a download name unless it is a picture
 * @throws DomainError NOT_FOUND
 */
export async function openArticleFile(
  services: Services,
  within: RunInTransaction,
  { fileId, size }: { fileId: string; size?: Size | undefined },
  assertAccess: (ctx: Context) => Promise<unknown>,
): Promise<[file: FileOnDisk, name?: string]> {
  // Keyed, because users choose the ids of their uploads and could otherwise put another picture in its place.
  const reducedId = uuidFromHash(services.secrets.lookup('reduced picture', `${fileId} ${size}`))
  const { file, name, isReduced } = await within(async (ctx) => {
    await assertAccess(ctx)
    const row = await ctx.get(sql<{ name: string; isReduced: boolean }>`
      select name, exists (select from platform.file where id = ${reducedId}) as is_reduced
      from platform.file where id = ${fileId}`)
    return { ...row, file: await services.files.openHeld(ctx, row.isReduced ? reducedId : fileId) }
  })
  if (!file.mediaType.startsWith('image/')) return [file, name]
  if (size === undefined || isReduced) return [file]
  const work = running.get(reducedId) ?? storeReduced(services, within, reducedId, file, size).finally(() => running.delete(reducedId))
  running.set(reducedId, work)
  return [await work]
}
