/** `npm run archive:import -- FOLDER [--under NAME] [--apply]`. Exit code 1: failed, blocked by conflicts, or already joined. */
import { parseArgs } from 'node:util'
import { importArchive } from '../archive/importArchive.ts'
import { formatReport, withInstallation } from '../archive/terminal.ts'
import { printProgress, readFolderArgument } from '../backup/terminal.ts'
import { exitWithFailure } from '../describeFailure.ts'

try {
  const { values, positionals } = parseArgs({ allowPositionals: true, options: { under: { type: 'string' }, apply: { type: 'boolean' } } })
  const folder = readFolderArgument(positionals, 'npm run archive:import -- FOLDER [--under NAME] [--apply]')
  const report = await withInstallation((installation) => importArchive(installation, folder, { ...values, progress: printProgress }))
  console.log(formatReport(report))
  if (report.state === 'BLOCKED' || report.state === 'ALREADY_JOINED') process.exitCode = 1
} catch (error) {
  exitWithFailure(error)
}
