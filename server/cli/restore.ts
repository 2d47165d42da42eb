/** `npm run restore -- BACKUP [--check] [--keep-sessions]`. Exit code 1: failed; 2: done, but files are missing or the audit differs. */
import { parseArgs } from 'node:util'
import { restoreBackup, verifyBackup } from '../backup/restoreBackup.ts'
import { printContents, printProgress, readFolderArgument, warn } from '../backup/terminal.ts'
import { describeFailure } from '../describeFailure.ts'

try {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { check: { type: 'boolean' }, 'keep-sessions': { type: 'boolean' } },
  })
  const folder = readFolderArgument(positionals, 'BACKUP_PASSPHRASE=… npm run restore -- BACKUP [--check] [--keep-sessions]')
  if (values.check === true) {
    printContents((await verifyBackup(process.env, folder, printProgress)).manifest)
    console.log('✓ 口令和校验和正确 / the passphrase and all checksums are right')
  } else {
    const keepSessions = values['keep-sessions'] === true
    const { manifest, keyFile, pending, audit } = await restoreBackup(process.env, folder, printProgress, { keepSessions })
    printContents(manifest)
    console.log(`  密钥文件 / key file: ${keyFile}`)
    if (manifest.bucket !== undefined)
      console.log(
        '  请运行 npm run files:move，列出存储桶缺少的文件。演练不得使用正式存储桶，否则后台进程会删除其中的文件。\n' +
          '  Run npm run files:move to list files that the bucket lacks. A rehearsal must not use the live bucket: its worker would delete files there.',
      )
    if (pending > 0)
      console.log('  这是较早版本的数据，用本版本启动时会升级 / the data is of an earlier release; starting this one upgrades it')
    if (audit === undefined)
      console.log('  审计尚未核对，请在启动后运行 / the audit is not verified yet; after the start, run npm run audit:verify')
    else if (audit.findings.length === 0) console.log(`  审计记录完整 / the audit log is intact: ${audit.checked} 条 / rows`)
    else
      warn(
        '审计记录与见证方不符，例如缺少备份之后的记录 / the audit differs from the witness, for example by rows written after the backup: npm run audit:verify',
      )
    console.log('✓ 已恢复，后续步骤见 docs/backup.zh-CN.md / restored; see docs/backup.md for the next steps')
  }
} catch (error) {
  console.error(`✗ ${describeFailure(error)}`)
  process.exitCode = 1
}
