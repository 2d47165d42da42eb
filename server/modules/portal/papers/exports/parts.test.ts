import { randomBytes, randomUUID } from 'node:crypto'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { expect, test } from 'vitest'
import { createTestApp } from '#test-app'
import { readParts, writeParts } from './parts.ts'

test('any range of a file of several parts can be read, and an altered part is refused', async () => {
  const testApp = await createTestApp()
  try {
    const { storage } = testApp.app.services.files
    const [attempt, content] = [{ accountId: randomUUID(), id: randomUUID(), attempt: 1 }, randomBytes(2_500_000)]
    const reserved: number[] = []
    const chunks = Readable.from([content.subarray(0, 10), content.subarray(10)])
    const { key } = await writeParts(storage, attempt, chunks, async (parts) => void reserved.push(parts))
    expect(reserved).toEqual([1, 2, 3])
    const read = (first: number, last: number) => buffer(readParts(storage, attempt, key, first, last))
    for (const [first, last] of [
      [0, 2_499_999],
      [1_048_575, 1_048_576],
      [2_097_152, 2_097_152],
    ] as const)
      // prettier-ignore
      expect((await read(first, last)).equals(content.subarray(first, last + 1)), `${first}-${last}`).toBe(true)
    const prefix = `exports/${attempt.accountId}_${attempt.id}_1_`
    await storage.write(`${prefix}0`, [await buffer(storage.read(`${prefix}1`))])
    await expect(read(0, 9)).rejects.toMatchObject({ sentence: { zh: '导出文件已损坏，请重新导出。' } })
  } finally {
    await testApp.close()
  }
})
