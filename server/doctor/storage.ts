/** Writes to each folder that the server writes to. */
import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdtemp, readFile, rename, rm, statfs, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const minFreeMegabytes = 500

/** Stores a file as an upload is stored, and deletes it. Permissions alone do not show a quota, or a network disk that has failed. */
async function assertWritable(folder: string, remedy: string): Promise<void> {
  const content = randomBytes(64 * 1024)
  try {
    const trial = await mkdtemp(join(folder, '.doctor-'))
    try {
      await writeFile(join(trial, 'written'), content, { flush: true })
      await rename(join(trial, 'written'), join(trial, 'renamed'))
      if (!content.equals(await readFile(join(trial, 'renamed')))) throw new Error('the content changed')
    } finally {
      await rm(trial, { recursive: true, force: true })
    }
  } catch (cause) {
    throw new Error(`${folder} 不存在或不可写，${remedy}\n${(cause as Error).message}`, { cause })
  }
}

async function assertFreeSpace(folder: string): Promise<void> {
  const { bavail, bsize } = await statfs(folder)
  const free = Math.floor((bavail * bsize) / 1e6)
  if (free < minFreeMegabytes) throw new Error(`${folder} 所在磁盘仅剩 ${free} MB，请清理空间 / only ${free} MB are left; free some space`)
}

/** The folders that the server creates in the data folder, with what needs each. A command that root has run may have left them to root. */
const subfolders = [
  ['files', '无法上传文件', 'uploads fail'],
  ['transcoding', '音视频无法转码', 'transcoding fails'],
  ['analytics', '数据中心无法更新', 'the data centre is not updated'],
  ['video', '视频会议无法保存状态', 'video rooms cannot save their state'],
  ['logs', '无法写入访问日志', 'the access log is not written'],
] as const

/** Checks the data folder and its subfolders, each of which may be another disk. @throws Error with the remedy for each faulty folder */
export async function assertDataFolder(dataDir: string): Promise<void> {
  await assertWritable(
    dataDir,
    '请检查 DATA_DIR，新安装请运行 npm run setup / is missing or not writable; check DATA_DIR, or run npm run setup for a new installation',
  )
  await assertFreeSpace(dataDir)
  const faults: string[] = []
  for (const [name, zh, en] of subfolders) {
    const folder = join(dataDir, name)
    if (!existsSync(folder)) continue
    await assertWritable(folder, `${zh}，请检查其属主和挂载 / is not writable, so ${en}; check its owner and its mount`)
      .then(() => assertFreeSpace(folder))
      .catch((error: Error) => faults.push(error.message))
  }
  if (faults.length > 0) throw new Error(faults.join('\n'))
}

/** @throws Error with the remedy */
export const assertTemporaryFolder = (): Promise<void> =>
  assertWritable(tmpdir(), '无法转换文档和直播，请设置 TMPDIR / is not writable, so conversions and live broadcasts fail; set TMPDIR')
