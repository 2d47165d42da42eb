/** Arguments and output that the backup and restore commands share. */
import { resolve } from 'node:path'
import type { Manifest, Progress } from './manifest.ts'

/** The only positional argument, relative to where the operator ran npm. @throws Error with the usage */
export function readFolderArgument([folder, ...rest]: string[], usage: string): string {
  if (!folder || rest.length > 0) throw new Error(`用法 / usage: ${usage}`)
  return resolve(process.env['INIT_CWD'] ?? '.', folder)
}

let printedAt = 0

/** Prints a line every two seconds and at the end of each step, which suits a terminal and a log. */
export const printProgress: Progress = (step, done, total) => {
  if (done < total && Date.now() - printedAt < 2000) return
  printedAt = Date.now()
  console.log(`  ${step}: ${done}/${total}`)
}

/** Reports a problem that did not stop the command, and sets exit code 2. */
export function warn(message: string): void {
  console.error(`! ${message}`)
  process.exitCode = 2
}

export function printContents({ takenAt, tables, files, missingFiles, bucket }: Manifest): void {
  console.log(`  ${takenAt}: ${tables.reduce((sum, { rows }) => sum + rows, 0)} 行 / rows, ${files.length} 个文件 / files`)
  if (bucket !== undefined)
    console.log(
      `  存储桶 ${bucket} 中的文件不在本备份内，请启用版本控制和复制。\n` +
        `  The files in the bucket ${bucket} are not in this backup. Protect them with versioning and replication (docs/storage.md).`,
    )
  if (missingFiles.length === 0) return
  warn(
    `备份时 DATA_DIR/files 缺少或损坏 ${missingFiles.length} 个文件，见 manifest.json 的 missingFiles。请检查 DATA_DIR，或从更早的备份复制。\n` +
      `DATA_DIR/files lacked intact copies of ${missingFiles.length} files at backup time; see missingFiles in manifest.json. Check DATA_DIR, or copy them from an earlier backup.`,
  )
}
