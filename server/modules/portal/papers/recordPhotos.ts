/** Prepares the photos of a meeting record for printing. */
import { buffer } from 'node:stream/consumers'
import { assertNoTransaction, DomainError, loadSharp, readStoredFile, type RunInTransaction, type Services } from '#platform'
import type { Gathering } from './format.ts'

/** JPEG images by file id, in the record's order. */
export type RecordPhotos = ReadonlyMap<string, Uint8Array>

/** About 260 dpi at half the width of a page. */
const maxEdgePixels = 800

/** Loads the photos of a record that the caller may read. A photo that storage has lost is left out, so the minutes still print. */
export async function loadRecordPhotos({ files }: Services, within: RunInTransaction, record: Gathering): Promise<RecordPhotos> {
  assertNoTransaction('a picture')
  const photos = new Map<string, Uint8Array>()
  for (const { fileId } of record.files.filter(({ mediaType }) => mediaType.startsWith('image/'))) {
    try {
      const original = await buffer(readStoredFile(await within((ctx) => files.openHeld(ctx, fileId))))
      const reduced = loadSharp()(original).resize(maxEdgePixels, maxEdgePixels, { fit: 'inside', withoutEnlargement: true })
      photos.set(fileId, await reduced.flatten({ background: '#fff' }).jpeg({ quality: 75 }).toBuffer())
    } catch (error) {
      if (!(error instanceof DomainError) || error.code !== 'NOT_FOUND') throw error
    }
  }
  return photos
}
