/** `npm run files:move -- [--delete]`: copies DATA_DIR/files to the bucket. Exit code 1: stopped; 2: done, but files are damaged or missing. */
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import {
  type Config,
  Files,
  hasTable,
  isStorageUnavailable,
  keyFileOf,
  moveToBucket,
  openBucket,
  openPool,
  readConfig,
  readSecrets,
  type S3Settings,
  transact,
} from '#platform'
import { printProgress, warn } from '../backup/terminal.ts'
import { assertBucketWritable } from '../checkFiles.ts'
import { assertKeysMatch } from '../checkKeys.ts'
import { describeFailure } from '../describeFailure.ts'
import { useExistingDatabase, withConnection } from '../postgres.ts'

const stepNames = { copy: '复制目录 / folders copied', check: '核对数据库记录 / parts of the database checked' }

function warnAbout(keys: readonly string[], message: string): void {
  if (keys.length > 0) warn(`${message} (${keys.length}):\n${keys.map((key) => `    ${key}`).join('\n')}`)
}

async function move(url: string, config: Config, s3: S3Settings, deletesFromDisk: boolean): ReturnType<typeof moveToBucket> {
  if (!(await withConnection(url, (client) => hasTable(client, 'platform.pending_key'))))
    throw new Error('请先用本版本启动一次平台 / start the platform once with this release first')
  const secrets = readSecrets(config.keyFile, config.dataDir)
  await assertKeysMatch(url, secrets, keyFileOf(config.keyFile, config.dataDir))
  const [pool, bucket] = [openPool(url, 'jobs', 4, 300_000), await openBucket(s3)]
  try {
    return await moveToBucket((work) => transact(pool, work), new Files(join(config.dataDir, 'files'), secrets, pool, bucket), {
      deletesFromDisk,
      progress: (step, done, total) => printProgress(stepNames[step], done, total),
    })
  } finally {
    bucket.close()
    await pool.end()
  }
}

async function run(deletesFromDisk: boolean): Promise<void> {
  const config = readConfig(process.env)
  const { s3 } = config
  if (s3 === undefined)
    throw new Error('请先设置 S3_ENDPOINT 等变量 / set S3_ENDPOINT and the other S3 variables first; see docs/storage.md')
  await assertBucketWritable(s3)
  const database = await useExistingDatabase(config)
  const { copied, copiedBytes, skipped, damaged, missing } = await move(database.url, config, s3, deletesFromDisk).finally(() =>
    database.stop(),
  )
  console.log(`  已复制 / copied: ${copied} (${(copiedBytes / 1e6).toFixed(1)} MB); 已存在 / already in the bucket: ${skipped}`)
  warnAbout(damaged, '磁盘上的文件已损坏，请从备份恢复后重试 / damaged on disk; restore them from a backup and run this again')
  warnAbout(missing, '存储桶缺少文件，请在存有这些文件的服务器上运行本命令 / not in the bucket; run this on the server that has them')
  if (damaged.length + missing.length > 0) return
  console.log('✓ 全部文件已在存储桶中 / all files are in the bucket')
  if (!deletesFromDisk) console.log('  释放磁盘空间 / to free the disk: npm run files:move -- --delete')
}

try {
  await run(parseArgs({ options: { delete: { type: 'boolean' } } }).values.delete === true)
} catch (error) {
  const reason = isStorageUnavailable(error)
    ? `对象存储不可用，重新运行即可继续 / the object store is unavailable; run this again to continue: ${String((error as Error).cause)}`
    : describeFailure(error)
  console.error(`✗ ${reason}`)
  process.exitCode = 1
}
