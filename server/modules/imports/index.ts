/** Imports 数据导入: one flow for every spreadsheet that is loaded into the platform. */
import type { Module } from '#platform'

export const imports: Module = { name: 'imports', tables: [] }
