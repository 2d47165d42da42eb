/** Summarises a recurring gathering in one line: 每月5日 19:30，活动室. */
import { formatSeriesDay } from '#rules'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import type { Basis } from '../../../shared/party-life/plans/basis.ts'

export function SeriesLine({ series }: { series: Basis['series'][number] }) {
  const t = useT()
  const localize = useLocalize()
  return (
    <p>
      <b>{series.title}</b>{' '}
      <span className="quiet">
        {localize(formatSeriesDay(series.on))} {series.start}
        {series.place === '' ? '' : `，${series.place}`}
        {series.months.length < 12 && `，${t('mobile.year.months', { count: series.months.length })}`}
        {series.until !== null && `，${t('mobile.year.until', { day: series.until })}`}
      </span>
    </p>
  )
}
