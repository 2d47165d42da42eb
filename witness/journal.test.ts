/**
 * Checks that the journal keeps acknowledged entries through crashes and disk failures.
 *
 * These tests fail if the last batch's hash is not checked, or if a partial write on a full disk is not truncated.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFile, mkdtemp, open, readFile, rm, stat, truncate } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, test } from 'vitest'
import { encodeRows, Entry, isSealed, type Row } from './entry.ts'
import { Journal, OtherEnd } from './journal.ts'

const folders: string[] = []
let folder: string

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'yigongli-journal-'))
  folders.push(folder)
})

afterAll(() => Promise.all(folders.map((each) => rm(each, { recursive: true, force: true }))))

const idOf = (n: number) => `00000000-0000-4000-8000-${String(n).padStart(12, '0')}`
const hex = (n: number) => n.toString(16).padStart(16, '0')
const row = (n: number): Row => ({ head: `${hex(1000 + n)}${idOf(n).replaceAll('-', '')}${hex(2000 + n)}`, said: `{"n": ${n}}` })
const rows = (from: number, count: number) => encodeRows(Array.from({ length: count }, (_, i) => row(from + i)))
const mark = { goesOnAfter: 0, completeUntil: 5, receivedAt: 6, isAhead: false }

test('appended rows are read back, and their marks detect changed bytes', async () => {
  const journal = await Journal.open(folder)
  await journal.append(0, rows(1, 3), mark)
  const { number, hash } = await journal.append(4, rows(4, 2), { ...mark, goesOnAfter: 3 })
  expect(number).toBe(7)
  const bytes = await journal.read(0, 100)
  expect(bytes.length).toBe(7 * 64)
  const { transaction, id, at } = new Entry(bytes, 4)
  expect({ transaction, id, at }).toEqual({ transaction: '1004', id: idOf(4), at: 2004 })
  expect(new Entry(bytes, 6)).toMatchObject({ isMark: true, hash, mark: { goesOnAfter: 3, completeUntil: 5, receivedAt: 6 } })
  const sealed = (entries: Buffer) => isSealed(Buffer.alloc(0), entries.subarray(0, 3 * 64), new Entry(entries, 3))
  expect(sealed(bytes)).toBe(true)
  expect(isSealed(new Entry(bytes, 3).bytes, bytes.subarray(4 * 64, 6 * 64), new Entry(bytes, 6))).toBe(true)
  for (const offset of [0, 100, 200, 250]) {
    const changed = Buffer.from(bytes)
    changed[offset] = (changed[offset] ?? 0) ^ 1
    expect(sealed(changed)).toBe(false)
  }
  await journal.close()
})

test('appending anywhere but at the current end is rejected', async () => {
  const journal = await Journal.open(folder)
  await journal.append(0, rows(1, 3), mark)
  for (const elsewhere of [0, 3, 5]) await expect(journal.append(elsewhere, rows(4, 1), mark)).rejects.toBeInstanceOf(OtherEnd)
  // Another process appends in the same folder.
  const other = await Journal.open(folder)
  await other.append(4, rows(4, 1), mark)
  await expect(journal.append(4, rows(4, 1), mark)).rejects.toBeInstanceOf(OtherEnd)
  expect((await journal.append(6, rows(5, 1), mark)).number).toBe(8)
  await journal.close()
  await other.close()
})

test('opening truncates an unfinished batch, wherever it was cut off', async () => {
  const journal = await Journal.open(folder)
  const { hash } = await journal.append(0, rows(1, 3), mark)
  await journal.append(4, rows(4, 3), mark)
  await journal.close()
  const path = join(folder, 'journal')
  for (let size = 8 * 64 - 1; size >= 4 * 64; size -= 37) {
    await truncate(path, size)
    // The file system may have allocated space without writing the data.
    if (size % 2 === 0) await appendFile(path, Buffer.alloc(500))
    const opened = await Journal.open(folder)
    expect(opened.end).toEqual({ number: 4, hash })
    await opened.close()
  }
})

test('damage beyond the last batch throws and leaves the file unchanged', async () => {
  const journal = await Journal.open(folder)
  for (let i = 0; i < 3; i += 1) await journal.append(i * 8001, rows(i * 8000, 8000), mark)
  await journal.close()
  const file = await open(join(folder, 'journal'), 'r+')
  await file.write(Buffer.alloc(1), 0, 1, 8001 * 64 + 700)
  await file.write(Buffer.alloc(1), 0, 1, 2 * 8001 * 64 + 700)
  await file.close()
  await expect(Journal.open(folder)).rejects.toThrow('见证日志末端已损坏')
  expect((await stat(join(folder, 'journal'))).size).toBe(3 * 8001 * 64)
})

test('a full disk leaves no partial batch, and appending works once there is space', async () => {
  const parts = ['journal', 'entry'].map((name) => new URL(`./${name}.ts`, import.meta.url).href)
  const program = `
    const [{ Journal }, { encodeRows }] = await Promise.all(${JSON.stringify(parts)}.map((part) => import(part)))
    const journal = await Journal.open(process.argv[1])
    const rows = encodeRows(Array(10).fill(${JSON.stringify(row(1))}))
    let taken = 0
    for (;;) {
      try {
        taken = (await journal.append(taken, rows, ${JSON.stringify(mark)})).number
      } catch (error) {
        console.log(JSON.stringify({ taken, refused: error.code }))
        break
      }
    }`
  // Limit the file size to 20 blocks, so that a write fails part-way.
  const limited = 'ulimit -f 20; exec "$0" --input-type=module --eval "$1" "$2"'
  const child = spawn('sh', ['-c', limited, process.execPath, program, folder], { stdio: ['ignore', 'pipe', 'inherit'] })
  let output = ''
  child.stdout.on('data', (chunk: Buffer) => {
    output += chunk.toString()
  })
  await once(child, 'close')
  const { taken, refused } = JSON.parse(output) as { taken: number; refused: string }
  expect(refused).toMatch(/EFBIG|ENOSPC/)
  expect(taken).toBeGreaterThan(0)
  expect((await readFile(join(folder, 'journal'))).length).toBe(taken * 64)
  const journal = await Journal.open(folder)
  expect(journal.end.number).toBe(taken)
  await journal.append(taken, rows(1, 100), mark)
  await journal.close()
})
