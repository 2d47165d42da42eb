/** Files in IndexedDB. WebKit refuses to store a Blob or a File in a private session, but accepts their bytes. */

interface StoredBytes {
  bytes: ArrayBuffer
  type: string
  name: string
}

/** Read it with `toFile`. Earlier releases stored only Blobs, and `putLargeBlob` still prefers them. */
export type StoredBlob = StoredBytes | Blob

export const toBytes = async (blob: Blob): Promise<StoredBytes> => ({
  bytes: await blob.arrayBuffer(),
  type: blob.type,
  name: blob instanceof File ? blob.name : '',
})

export function toFile(stored: StoredBlob): File {
  if (stored instanceof File) return stored
  const { type } = stored
  return stored instanceof Blob ? new File([stored], '', { type }) : new File([stored.bytes], stored.name, { type })
}

/** In bytes. */
export const sizeOf = (stored: StoredBlob): number => (stored instanceof Blob ? stored.size : stored.bytes.byteLength)

/**
 * Stores a download that may be a film. A Blob is tried first, because it plays from the disk, while bytes must fit into memory.
 * @param put writes the value, in a transaction of its own
 * @throws the error of `put`: QuotaExceededError when the disk is full
 */
export async function putLargeBlob(blob: Blob, put: (stored: StoredBlob) => Promise<unknown>): Promise<void> {
  try {
    await put(blob)
  } catch (error) {
    if ((error as Error | null)?.name === 'QuotaExceededError') throw error
    await put(await toBytes(blob))
  }
}
