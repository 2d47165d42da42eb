import type { ReactElement } from 'react'
import type { CentreOf } from '#contract/command/boardCentres'
import { getPublicPhoto } from '#contract/public-services/reports'
import { buildApiUrl } from '../../../shared/client.ts'
import { formatMonthDay } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { PagedPanel } from './PagedPanel.tsx'

/** Residents' reports, one at a time, with their published photos from before and after the fix. */
export function BeforeAndAfter({ reports }: Pick<CentreOf<'governance'>, 'reports'>): ReactElement {
  const t = useT()
  return (
    <PagedPanel className="fix-panel" title={t('boards.fixes.title')} note={t('boards.fixes.note')} items={reports} pageSize={1}>
      {([report]) => report && <Fix key={report.id} report={report} />}
    </PagedPanel>
  )
}

function Fix({ report }: { report: CentreOf<'governance'>['reports'][number] }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { id: caseId, category, summary, areaName, unitName, madeOn } = report
  const facts = [
    [t('boards.fixes.area'), placeName(areaName)],
    [t('boards.fixes.madeOn'), formatMonthDay(madeOn, language)],
    ...(unitName === null ? [] : [[t('boards.fixes.unit'), placeName(unitName)]]),
  ]
  return (
    <>
      <div className="fix-photos">
        {(['before', 'after'] as const).map((side) => (
          <figure key={side} data-side={side}>
            <img src={buildApiUrl(getPublicPhoto, { params: { caseId, fileId: report[`${side}PhotoId`] } })} alt={t(category)} />
            <figcaption>{t(`boards.fixes.${side}`)}</figcaption>
          </figure>
        ))}
      </div>
      <p className="fix-summary">
        <b>{t(category)}</b> {summary}
      </p>
      <dl>
        {facts.map(([term, text]) => (
          <div key={term}>
            <dt>{term}</dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
    </>
  )
}
