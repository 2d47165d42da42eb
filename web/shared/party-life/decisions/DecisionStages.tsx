import type { ComponentType, ReactElement } from 'react'
import { decisionStages, listDecisionStages } from '#contract/party-life/decisions'
import type { CasePanelProps } from '../../core/cases/casePanels.ts'
import type { CrossAppLinkProps } from '../../CrossAppLink.tsx'
import { formatDate } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'
import { Failed } from '../../states.tsx'
import './decisions.css'
import './translations.ts'

/** The six stages of a matter, each with a link to its meeting or disclosure. */
export function DecisionStages({
  organisationId,
  caseDetail,
  PlaceLink,
}: CasePanelProps & { PlaceLink: ComponentType<CrossAppLinkProps> }): ReactElement | null {
  const t = useT()
  const language = useLanguage()
  // A matter that was opened offline has no number until the server has it.
  const request = useOperation(
    listDecisionStages,
    { params: { organisationId, caseId: caseDetail.id } },
    { enabled: caseDetail.number !== '', staleTime: 0 },
  )
  if (request.data === undefined) return request.error && <Failed problem={request.error} retry={() => void request.refetch()} />
  return (
    <section className="card decision-stages" aria-label={t('decisions.stages')}>
      <h3>{request.data.title}</h3>
      <ol>
        {request.data.items.map(({ stage, on, summary, href, planHref, warning }) => (
          <li key={stage} data-done={summary === null ? undefined : ''}>
            <div>
              <b>{t(decisionStages.words[stage])}</b>
              {on !== null && (
                <>
                  <small>{formatDate(on, language)}</small>
                  <small>{summary === null ? t(warning ?? 'decisions.planned') : t(summary)}</small>
                </>
              )}
            </div>
            {href !== null && (
              <PlaceLink href={href}>{t(href.startsWith('/meetings') ? 'decisions.meeting' : 'decisions.disclosure')}</PlaceLink>
            )}
            {planHref !== null && <PlaceLink href={planHref}>{t('decisions.plan')}</PlaceLink>}
          </li>
        ))}
      </ol>
    </section>
  )
}
