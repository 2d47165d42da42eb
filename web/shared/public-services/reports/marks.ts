import type { Spot } from '#procedures'
import { categoryOf } from '#procedures/reports'
import { translate } from '../../i18n.ts'

interface ReportRow {
  id: string
  category: string
  spot: Spot | null
  isOpen: boolean
  late?: boolean
}

export const reportCategoryName = (category: string): string => translate(categoryOf(category).words)

export const reportTone = ({ isOpen, late = false }: Pick<ReportRow, 'isOpen' | 'late'>): 'late' | 'wait' | 'ok' =>
  late ? 'late' : isOpen ? 'wait' : 'ok'

/** Converts reports into map marks. Reports without a location appear only in the list. */
export const toReportMarks = (rows: readonly ReportRow[]) =>
  rows.flatMap((row) =>
    row.spot === null ? [] : [{ id: row.id, spot: row.spot, tone: reportTone(row), name: reportCategoryName(row.category) }],
  )
