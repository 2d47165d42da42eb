/** Holidays 节假日: the yearly schedule of days off and make-up working days. */
import type { Module } from '#platform'

export const holidays: Module = { name: 'holidays', tables: [] }
