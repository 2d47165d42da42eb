/** 人才概览: the size and structure of the talent pool, and the work in hand. */
import type { ReactElement } from 'react'
import { getTalentOverview } from '#contract/public-services/talents'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useToday } from '../../ui/field/today.ts'
import { useSession } from '../../../shared/session.tsx'
import { KindsPanel } from '../../portal/overview/panels.tsx'
import { KeyFigures } from '../../ui/KeyFigures.tsx'
import { pathOf } from '../../ui/navigation.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import '../../portal/overview/translations.ts'
import './translations.ts'

/** Each figure, with the page and the filter that list what it counts. */
const listFigures = (year: string) =>
  [
    ['people', 'talentPool', ''],
    ['openApplications', 'programmeApplications', '?closed=no'],
    ['openNeeds', 'talentNeeds', '?closed=no'],
    ['visitsThisYear', 'expertVisits', `?closed=${year}&state=DONE`],
  ] as const
const dimensions = ['level', 'field', 'education', 'age', 'area'] as const

export function TalentOverviewPage(): ReactElement {
  const t = useT()
  const today = useToday()
  const organisationId = useSession().post?.organisationId ?? ''
  const request = useOperation(getTalentOverview, { params: { organisationId } })
  return (
    <QueryBoundary request={request}>
      {(overview) => (
        <div className="page overview">
          <KeyFigures
            figures={listFigures(today.slice(0, 4)).map(([figure, page, filter]) => ({
              title: t(`talentOverview.${figure}`),
              value: overview[figure],
              href: pathOf(page, organisationId) + filter,
            }))}
          />
          <div className="overview-columns">
            {dimensions.map((dimension) => (
              <KindsPanel
                key={dimension}
                title={t(`talentOverview.by.${dimension}`)}
                unit={t('talentOverview.unit')}
                kinds={overview.by[dimension].map(({ words, count }) => ({ name: t(words), value: count }))}
              />
            ))}
          </div>
        </div>
      )}
    </QueryBoundary>
  )
}
