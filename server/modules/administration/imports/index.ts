/** Imports 数据导入: one flow for every spreadsheet that is loaded into the platform. */
import { lazySeed, type Module } from '#platform'
import { jobs } from './jobs.ts'
import { rosterReader } from './kinds/national.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'
import { importHandOver } from './handOver.ts'
import { tasks } from './tasks.ts'

export type { ImportDefinition, ImportField, ImportFormat, ImportRun, RowResult, SourceRow } from './definition.ts'
/** @public */
export { definitions } from './kinds/index.ts'
export { registerPersonnelImports } from './kinds/personnel.ts'
export { maskNumber } from './rows.ts'
export {
  compact,
  dateError,
  isBlank,
  matchOption,
  normalizeName,
  parseAmount,
  parseDate,
  parseIdentityNumber,
  parseYesNo,
  rowError,
  rowWarning,
} from './spreadsheet/cells.ts'
export { numberFormat } from './spreadsheet/numbers.ts'
export { normalizePeriods } from './spreadsheet/periods.ts'
export { uploadGeneratedTable } from './uploadGenerated.ts'
/** @public */
export { checkFile, type FileCheck, limitExceeded } from './fileCheck.ts'
export { readWorkbookInWorker } from './readSheets.ts'
/** @public */
export { readSheets } from './readSheets.ts'
export { isInServiceEducation, parseEducation, splitEducation } from './spreadsheet/education.ts'
export { headerAround, HeadingMatcher, headingsOf } from './spreadsheet/headers.ts'
export { decodeText, readWorkbook } from './spreadsheet/read.ts'
export { listZipEntries, type ZipEntry } from './spreadsheet/zip.ts'
export { columnName, fileError, limits, type Row, type Sheet } from './spreadsheet/workbook.ts'

export const imports: Module = {
  name: 'imports',
  tables,
  handlers: routes,
  hooks: [importHandOver, rosterReader],
  jobs,
  tasks,
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
