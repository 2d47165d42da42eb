import { formatFenAsYuan } from '#rules'
import { translate } from '../../../shared/i18n.ts'
import type { Column } from './tableProps.ts'
import './translations.ts'

/**
 * Makes the column of a `money` question export a plain number of yuan. Other questions are exported as they are shown.
 * @param answerOf returns 分, or nothing if the question has no answer
 */
export function moneyExport<Row>(field: { type: string }, answerOf: (row: Row) => unknown): Pick<Column<Row>, 'value' | 'exportUnit'> {
  if (field.type !== 'money') return {}
  return {
    exportUnit: translate('lists.yuan'),
    value(row) {
      const fen = answerOf(row) ?? ''
      return fen === '' ? null : formatFenAsYuan(Number(fen))
    },
  }
}
