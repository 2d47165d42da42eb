import { useState } from 'react'
import { getRevision, listRevisions } from '#contract/media/newsEditing'
import { formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Differences } from './Differences.tsx'
import type { Content } from './editor/draftSession.ts'

interface RevisionComparisonProps {
  params: { organisationId: string; articleId: string }
  content: Content
  /** The number of the newest revision to offer. It is selected at first. */
  newest: number
}

/** Compares an article's content with a submitted revision of the user's choice. */
export function RevisionComparison({ params, content, newest }: RevisionComparisonProps) {
  const t = useT()
  const language = useLanguage()
  const [number, setNumber] = useState(newest)
  const revisions = (useOperation(listRevisions, { params }).data?.items ?? []).filter((each) => each.number <= newest)
  const request = useOperation(getRevision, { params: { ...params, number } })
  return (
    <div className="stack">
      <NativeSelect
        aria-label={t('newsroom.diff.base')}
        {...optionsFrom(
          revisions.map((each) => [
            String(each.number),
            t('newsroom.diff.revision', { number: each.number, name: each.authorName, time: formatDateTime(each.submittedAt, language) }),
          ]),
        )}
        value={String(number)}
        onChoose={(chosen) => setNumber(Number(chosen))}
      />
      <QueryBoundary request={request}>
        {(revision) => <Differences organisationId={params.organisationId} before={revision.content} after={content} />}
      </QueryBoundary>
    </div>
  )
}
