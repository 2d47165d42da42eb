import type { ReactElement } from 'react'
import { latestFormAnswers } from '../../core/cases/caseAnswers.ts'
import type { CasePanelProps } from '../../core/cases/casePanels.ts'
import { useT } from '../../i18n.ts'
import './translations.ts'

/** Leads from an `exhibition-hall` case to the submitted hall, as visitors will see it. */
export function HallReviewPanel({ caseDetail: { entries, state, end, organisationId } }: CasePanelProps): ReactElement | null {
  const t = useT()
  const hallId = String(latestFormAnswers(entries, 'hall')['hallId'])
  if (end !== null) return null
  return (
    <p className="card apart">
      <a href={`/exhibition/${hallId}?draft`} target="_blank" rel="noreferrer">
        {t('visits.preview')}
      </a>
      {state === 'RETURNED' && <a href={`/console/o/${organisationId}/online-halls?hall=${hallId}`}>{t('visits.edit')}</a>}
    </p>
  )
}
