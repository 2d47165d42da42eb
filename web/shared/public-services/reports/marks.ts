import type { Spot } from '#procedures'
import { categoryOf } from '#procedures/reports'
import { translate } from '../../i18n.ts'

interface Listed {
  id: string
  category: string
  spot: Spot | null
  isOpen: boolean
  late?: boolean
}

export const nameOf = (category: string): string => translate(categoryOf(category).words)

export const toneOf = ({ isOpen, late = false }: Pick<Listed, 'isOpen' | 'late'>): 'late' | 'wait' | 'ok' =>
  late ? 'late' : isOpen ? 'wait' : 'ok'

/** Converts reports into map marks. Reports without a location appear only in the list. */
export const marksOf = (rows: readonly Listed[]) =>
  rows.flatMap((row) => (row.spot === null ? [] : [{ id: row.id, spot: row.spot, tone: toneOf(row), name: nameOf(row.category) }]))
