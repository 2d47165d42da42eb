import { type ReactElement, useEffect } from 'react'
import { getPack } from '#contract/party-life/study'
import { latestFormAnswers } from '../../core/cases/caseAnswers.ts'
import type { CasePanelProps } from '../../core/cases/casePanels.ts'
import { formatDate } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'
import { Failed, Loading } from '../../states.tsx'
import { PackParts } from './PackParts.tsx'
import './translations.ts'

/** Shows the submitted content on the page of a `study-pack` case. */
export function PackReviewPanel({ caseDetail: { id, entries } }: CasePanelProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const packId = String(latestFormAnswers(entries, 'pack')['packId'])
  const { data: pack, error, refetch } = useOperation(getPack, { params: { packId } })
  // A new entry may be an edit, and a reviewer must not approve content that is no longer the submitted one.
  // oxlint-disable-next-line react/exhaustive-effect-dependencies
  useEffect(() => void refetch({ cancelRefetch: false }), [entries.length, refetch])
  if (pack === undefined) return error ? <Failed problem={error} retry={() => void refetch()} /> : <Loading />
  if (pack.review?.caseId !== id) return <p className="card">{t('packReview.superseded')}</p>
  return (
    <section className="card stack" aria-label={t('packReview.content')}>
      <p>
        <b>{pack.title}</b>
      </p>
      {pack.review.state === 'RETURNED' && <a href={`/console/o/${pack.organisationId}/study?pack=${packId}`}>{t('packReview.edit')}</a>}
      {pack.summary !== '' && <p>{pack.summary}</p>}
      <p className="quiet">{t('packReview.minutes', { minutes: pack.minutes })}</p>
      {pack.expiresOn !== null && <p className="quiet">{t('packReview.expires', { day: formatDate(pack.expiresOn, language) })}</p>}
      <PackParts pack={pack} />
    </section>
  )
}
