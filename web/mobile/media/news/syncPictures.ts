import type { EncryptedStore } from '../../../shared/offline/encryptedStore.ts'

export type PictureStore = Pick<EncryptedStore, 'cachedFileSizes' | 'keepFile' | 'forgetFile'>

/** No further picture is stored once the pictures take this much. */
export const maxPictureBytes = 10_000_000

/**
 * Makes the store hold the wanted pictures and no others. It deletes first, so that a short contact is enough for a withdrawal.
 * @param wanted the download of each picture by its ID in the store, most important first
 * @throws if the connection is lost or storage is full
 */
export async function syncPictures(
  store: PictureStore,
  wanted: ReadonlyMap<string, () => Promise<Blob>>,
  maxBytes: number,
  signal: AbortSignal,
): Promise<void> {
  const sizes = await store.cachedFileSizes()
  for (const id of sizes.keys()) if (!wanted.has(id)) await store.forgetFile(id)
  let total = 0
  for (const [id, download] of wanted) {
    if (signal.aborted) return
    const size = sizes.get(id)
    if (total >= maxBytes) {
      if (size !== undefined) await store.forgetFile(id)
    } else if (size === undefined) {
      const picture = await download().catch(skipUnlessOffline)
      if (picture === undefined || signal.aborted) continue
      await store.keepFile(id, picture)
      total += picture.size
    } else total += size
  }
}

/** One missing picture must not hold back the others. */
function skipUnlessOffline(error: Error & { code?: string }): undefined {
  if (error.code === 'OFFLINE') throw error
  return undefined
}
