import { mkdtemp, readdir, rm, utimes, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { trimCache } from './factFiles.ts'

test('the cache drops the least recently used files above its limit, except those in use', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-cache-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  for (const minutes of [1, 2, 30, 40, 2000]) {
    const [path, usedAt] = [join(folder, `${minutes}`), new Date(Date.now() - minutes * 60_000)]
    await writeFile(path, Buffer.alloc(10))
    await utimes(path, usedAt, usedAt)
  }
  const keptWithin = async (bytes: number) => trimCache(folder, bytes).then(async () => (await readdir(folder)).toSorted())
  expect(await keptWithin(1000)).toEqual(['1', '2', '30', '40'])
  expect(await keptWithin(30)).toEqual(['1', '2', '30'])
  expect(await keptWithin(0)).toEqual(['1', '2'])
})
