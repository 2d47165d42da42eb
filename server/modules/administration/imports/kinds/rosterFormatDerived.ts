/** The format of the kind `roster`, with derived values kept apart from declared ones. */
import type { ImportFormat } from '../definition.ts'
import { compact, isBlank, parseDate } from '../spreadsheet/cells.ts'
import { rosterFormat, type RosterRow } from './rosterFormat.ts'

/** `derived`: taken from the identity number, not from a cell. These never overwrite what a stored member has declared. */
export type Row = RosterRow & { derived: Pick<RosterRow, 'gender' | 'bornOn'>; columns: string[]; isDegreeUnknown?: true }

/** Detects a plain 研究生, which is read as a master's degree but may be a doctorate. */
export const omitsDegree = (education = ''): boolean => compact(education).includes('研究生') && !/[硕博]士/.test(compact(education))

export const rosterImportFormat: ImportFormat<Row> = {
  ...rosterFormat,
  parse(row, today) {
    const parsed = rosterFormat.parse(row, today)
    if (parsed.value === undefined) return { ...parsed, value: undefined }
    const { gender, bornOn, ...rest } = parsed.value
    const value: Row = {
      ...rest,
      derived: {},
      columns: Object.keys(row.cells),
      ...(omitsDegree(row.cells.education) && { isDegreeUnknown: true }),
    }
    if (gender !== undefined) (isBlank(row.cells.gender ?? '') ? value.derived : value).gender = gender
    if (bornOn !== undefined) (parseDate(row.cells.bornOn ?? '') === bornOn ? value : value.derived).bornOn = bornOn
    return { ...parsed, value }
  },
}
