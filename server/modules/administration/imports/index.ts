/** Imports 数据导入: one flow for every spreadsheet that is loaded into the platform. */
import type { Module } from '#platform'
import { jobs } from './jobs.ts'
import { routes } from './routes.ts'
import { seed } from './demo/seed.ts'
import { tables } from './tables.ts'
import { tasks } from './tasks.ts'

export { definitions } from './kinds/index.ts'
export { checkFile, type FileCheck } from './spreadsheet/check.ts'
export { readWorkbook } from './spreadsheet/read.ts'
export { listZipEntries } from './spreadsheet/zip.ts'
export { columnName, fileError, limitExceeded, limits, type Sheet } from './spreadsheet/workbook.ts'

export const imports: Module = { name: 'imports', tables, handlers: routes, jobs, tasks, seed }
