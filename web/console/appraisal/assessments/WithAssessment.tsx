/** Selects the assessment that a page shows: the one in the URL, or else the newest. */
import type { ReactNode } from 'react'
import { Link } from 'wouter'
import type { z } from 'zod'
import { type Assessment, assessmentStates, listAssessments } from '#contract/appraisal/assessments'
import { schemeText } from '#contract/appraisal/schemeTexts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { pathTo, useUrlState } from '../../ui/urls.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'

export interface SelectedAssessment {
  assessment: z.output<typeof Assessment>
  params: { organisationId: string; assessmentId: string }
}

interface Props {
  children: (chosen: SelectedAssessment) => ReactNode
  /** Toolbar content next to the assessment selector. */
  tools?: ReactNode
  /** Shown when no assessment exists. Defaults to a link to the scheme page. */
  first?: ReactNode
}

export function WithAssessment({ children, tools, first }: Props) {
  const t = useT()
  const address = useUrlState()
  const organisationId = useSession().post?.organisationId ?? ''
  const request = useOperation(listAssessments, { params: { organisationId } })
  return (
    <QueryBoundary request={request}>
      {({ items }) => {
        const assessment = items.find(({ id }) => id === address.get('assessment')) ?? items[0]
        if (assessment === undefined)
          return <Empty text={t('chosen.none')}>{first ?? <Link href={pathTo(organisationId, 'scheme')}>{t('chosen.draft')}</Link>}</Empty>
        return (
          <div className="page stack" key={assessment.id} data-assessment-state={assessment.state}>
            <div className="toolbar">
              <NativeSelect
                aria-label={t('chosen.which')}
                value={assessment.id}
                options={items.map(({ id }) => id)}
                nameOf={(each) => t(schemeText(items.find(({ id }) => id === each)?.title))}
                onChoose={(chosen) => address.set({ assessment: chosen })}
              />
              <StatusBadge tone={assessment.state === 'CLOSED' ? 'ok' : 'calm'}>{t(assessmentStates.words[assessment.state])}</StatusBadge>
              {tools}
            </div>
            {children({ assessment, params: { organisationId, assessmentId: assessment.id } })}
          </div>
        )
      }}
    </QueryBoundary>
  )
}
