/** `npm run backup -- FOLDER [--keep-days N]`. Exit code 1: failed; 2: written, but uploads were missing on disk. */
import { parseArgs } from 'node:util'
import { createBackup, pruneBackups } from '../backup/createBackup.ts'
import { printContents, printProgress, readFolderArgument } from '../backup/terminal.ts'
import { describeFailure } from '../describeFailure.ts'

try {
  const { values, positionals } = parseArgs({ allowPositionals: true, options: { 'keep-days': { type: 'string' } } })
  const parent = readFolderArgument(positionals, 'BACKUP_PASSPHRASE=… npm run backup -- FOLDER [--keep-days 34]')
  const days = values['keep-days']
  if (days !== undefined && !/^[1-9]\d*$/.test(days)) throw new Error('--keep-days 应为正整数 / must be a whole number of at least 1')
  const { folder, bytes, manifest } = await createBackup(process.env, parent, printProgress)
  printContents(manifest)
  // An earlier backup may hold the only copy of a missing file.
  if (days !== undefined && manifest.missingFiles.length === 0)
    for (const name of await pruneBackups(parent, manifest.zone, Number(days)))
      console.log(`  已删除过期备份 / expired and deleted: ${name}`)
  console.log(`✓ 已备份 / backed up, ${(bytes / 1e6).toFixed(1)} MB: ${folder}`)
} catch (error) {
  console.error(`✗ ${describeFailure(error)}`)
  process.exitCode = 1
}
