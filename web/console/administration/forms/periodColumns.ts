import { translate } from '../../../shared/i18n.ts'
import { dateText } from '../../ui/dates.ts'
import type { ListColumn } from '../../ui/list/DataTable.tsx'

/** The period column of a list of replies, or no column if no reply has a period. */
export function periodColumns<Row extends { period: string | null }>(rows: readonly Row[] = []): ListColumn<Row>[] {
  if (rows.every(({ period }) => period === null)) return []
  return [
    {
      key: 'period',
      title: translate('formDesigner.period'),
      cell: ({ period }) => (period === null ? '—' : translate('formDesigner.periodOf', { day: dateText(period) })),
    },
  ]
}
