import { expect, test, vi } from 'vitest'
import { putLargeBlob, sizeOf, type StoredBlob, toFile, toBytes } from './storedBlob.ts'

const film = new Blob(['一公里'], { type: 'video/mp4' })

test.each([
  ['bytes', () => toBytes(film)],
  ['a Blob of an earlier release', async () => film],
])('a file that was stored as %s opens with its content, type and size', async (_form, store) => {
  const stored: StoredBlob = structuredClone(await store())
  expect([await toFile(stored).text(), toFile(stored).type, sizeOf(stored)]).toEqual(['一公里', 'video/mp4', 9])
})

test('a file keeps its name', async () => {
  expect(toFile(await toBytes(new File([film], '桥头.mp4'))).name).toBe('桥头.mp4')
})

test('a download stays a Blob where the browser accepts it', async () => {
  const put = vi.fn<(stored: StoredBlob) => Promise<void>>().mockResolvedValue()
  await putLargeBlob(film, put)
  expect(put).toHaveBeenCalledExactlyOnceWith(film)
})

test('a download is stored as bytes where the browser refuses a Blob', async () => {
  const put = vi.fn<(stored: StoredBlob) => Promise<void>>().mockRejectedValueOnce(new DOMException('', 'UnknownError'))
  await putLargeBlob(film, put)
  expect(put).toHaveBeenLastCalledWith(await toBytes(film))
})

test('a full disk is reported without a second attempt', async () => {
  const put = vi.fn<(stored: StoredBlob) => Promise<void>>().mockRejectedValue(new DOMException('', 'QuotaExceededError'))
  await expect(putLargeBlob(film, put)).rejects.toMatchObject({ name: 'QuotaExceededError' })
  expect(put).toHaveBeenCalledOnce()
})
