import { Button, Card } from 'antd'
import { type ReactElement, useState } from 'react'
import { getWorkSummary } from '#contract/data/reporting'
import { callForFile } from '../../../shared/client.ts'
import { listSummaryYears } from '../../../shared/data/reporting/summaryYears.ts'
import { useReportDownload } from '../../../shared/data/reporting/useReportDownload.ts'
import { useT } from '../../../shared/i18n.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { useToday } from '../../ui/field/today.ts'
import '../analytics/analytics.css'
import './reporting.css'

/** Downloads the draft of a year's work summary (工作总结) for the post's organisation. */
export function WorkSummaryPage(): ReactElement {
  const t = useT()
  const { years, initial } = listSummaryYears(useToday())
  const [year, setYear] = useState(initial)
  const download = useReportDownload((of: string) => callForFile(getWorkSummary, { params: { year: of } }))
  return (
    <div className="page">
      <Card className="work-summary">
        <div className="stack">
          <p>{t('workSummary.filled')}</p>
          <p>{t('workSummary.blanks')}</p>
          <div className="period-field">
            <NativeSelect
              aria-label={t('workSummary.year')}
              value={year}
              options={years}
              nameOf={(each) => t('workSummary.yearName', { year: each })}
              onChoose={(each = year) => setYear(each)}
            />
            <Button type="primary" loading={download.taking !== undefined} onClick={() => download.take(year)}>
              {t('workSummary.download')}
            </Button>
            <span role="status">{download.progress}</span>
          </div>
          <FormError problem={download.problem} />
        </div>
      </Card>
    </div>
  )
}
