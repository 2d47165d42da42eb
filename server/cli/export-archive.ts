/** `npm run archive:export -- FOLDER [--organisation NAME]`. Exit code 1: failed; 2: written, but attachments were missing. */
import { parseArgs } from 'node:util'
import { exportArchive } from '../archive/exportArchive.ts'
import { withInstallation } from '../archive/terminal.ts'
import { printProgress, readFolderArgument, warn } from '../backup/terminal.ts'
import { exitWithFailure } from '../describeFailure.ts'

try {
  const { values, positionals } = parseArgs({ allowPositionals: true, options: { organisation: { type: 'string' } } })
  const folder = readFolderArgument(positionals, 'npm run archive:export -- FOLDER [--organisation NAME]')
  const { root, tables, missingFiles } = await withInstallation((installation) =>
    exportArchive(installation, folder, { ...values, progress: printProgress }),
  )
  for (const file of missingFiles) warn(`附件缺失或已损坏，请从备份恢复 / missing or damaged; restore it from a backup: ${file}`)
  console.log(`✓ 已导出 / exported ${root.name}, ${tables.reduce((sum, { rows }) => sum + rows, 0)} 行 / rows: ${folder}`)
  console.log('  内含明文个人信息，请用加密介质保管 / it holds personal data in plain text; keep it on encrypted media')
} catch (error) {
  exitWithFailure(error)
}
