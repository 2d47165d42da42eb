/**
 * `npm run import:check -- KIND FILE [REGISTER]` reads a spreadsheet as the importer would, without a database.
 * Prints `{rows, problems}` as JSON. Exit code 0: the file was read, even if rows have errors; 1: it was not; 2: wrong arguments.
 */
import { readFile, stat } from 'node:fs/promises'
import { basename, resolve } from 'node:path'
import { type ImportKind, importKinds } from '#contract/administration/imports'
import { DomainError } from '#platform/errors'
import { checkFile, type FileCheck, formatLoaders, limitExceeded, limits } from '../modules/administration/imports/fileCheck.ts'

const [kindName, file, variant = null] = process.argv.slice(2)
const kind = importKinds.find((name) => name === kindName)

function failedCheck(zh: string, en: string): FileCheck {
  return { rows: [], problems: [{ severity: 'error', sheet: null, line: null, field: null, message: { zh, en } }] }
}

async function check(importKind: ImportKind, path: string): Promise<FileCheck> {
  try {
    const format = await formatLoaders[importKind](variant)
    if ((await stat(path)).size > limits.fileBytes) throw limitExceeded('fileBytes')
    const today = new Date().toLocaleDateString('sv', { timeZone: 'Asia/Shanghai' })
    return await checkFile(format, await readFile(path), basename(path), today)
  } catch (error) {
    if (error instanceof DomainError) return failedCheck(error.sentence.zh, error.sentence.en)
    if (error instanceof Error && 'syscall' in error)
      return failedCheck(`无法打开文件 ${path}，请检查路径。`, `Cannot open ${path}. Check the path.`)
    throw error
  }
}

if (kind === undefined || file === undefined) {
  process.stderr.write(`用法 / Usage: npm run --silent import:check -- KIND FILE [REGISTER]\nKIND: ${importKinds.join(', ')}\n`)
  process.exitCode = 2
} else {
  // npm runs scripts in the project's folder, and names the caller's in INIT_CWD.
  const result = await check(kind, resolve(process.env.INIT_CWD ?? '.', file))
  const lines = (items: readonly unknown[]) => items.map((item) => `\n${JSON.stringify(item)}`).join(',')
  process.stdout.write(`{"rows":[${lines(result.rows)}\n],"problems":[${lines(result.problems)}\n]}\n`)
  if (result.problems.some(({ severity, line }) => severity === 'error' && line === null)) process.exitCode = 1
}
