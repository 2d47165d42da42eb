import { expect, test } from 'vitest'
import { type PictureStore, syncPictures } from './syncPictures.ts'

/** Runs one sync against a store in memory. Each picture has 100 bytes; an ID in capitals fails with that error code. */
async function run(stored: string[], wanted: string[], maxBytes = 1000) {
  const sizes = new Map(stored.map((id) => [id, 100]))
  const downloaded: string[] = []
  const store: PictureStore = {
    cachedFileSizes: () => Promise.resolve(new Map(sizes)),
    keepFile: (id, { size }) => Promise.resolve(void sizes.set(id, size)),
    forgetFile: (id) => Promise.resolve(void sizes.delete(id)),
  }
  const download = (id: string) => {
    downloaded.push(id)
    return /^[A-Z]/.test(id) ? Promise.reject(Object.assign(new Error(id), { code: id })) : Promise.resolve(new Blob([new Uint8Array(100)]))
  }
  const downloads = new Map(wanted.map((id) => [id, () => download(id)]))
  await syncPictures(store, downloads, maxBytes, new AbortController().signal).catch(() => {})
  return { stored: [...sizes.keys()].toSorted(), downloaded }
}

test('only missing pictures are downloaded, and one that is not found is skipped', async () => {
  expect(await run(['a'], ['a', 'NOT_FOUND', 'b'])).toEqual({ stored: ['a', 'b'], downloaded: ['NOT_FOUND', 'b'] })
})

test('a withdrawn picture is deleted even if the connection is lost at the first download', async () => {
  expect(await run(['withdrawn', 'a'], ['OFFLINE', 'a', 'b'])).toEqual({ stored: ['a'], downloaded: ['OFFLINE'] })
})

test('at the size limit a new picture replaces the oldest, which is not downloaded again', async () => {
  expect(await run(['b', 'c'], ['a', 'b', 'c'], 200)).toEqual({ stored: ['a', 'b'], downloaded: ['a'] })
  expect(await run(['a', 'b'], ['a', 'b', 'c'], 200)).toEqual({ stored: ['a', 'b'], downloaded: [] })
})
