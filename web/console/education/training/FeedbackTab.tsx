import type { ReactElement } from 'react'
import { feedbackAspects, getFeedback, minFeedbackCount } from '#contract/education/classes'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import type { ClassTabProps } from './classProps.ts'

export function FeedbackTab({ params, heading }: ClassTabProps): ReactElement {
  const t = useT()
  const request = useOperation(getFeedback, { params })
  const list = (
    <>
      {heading}
      <QueryBoundary request={request}>
        {({ count, averages, comments }) => (
          <section className="card">
            <h3>{t('classes.feedback.count', { count })}</h3>
            {count < minFeedbackCount && <p className="quiet">{t('classes.feedback.tooFew', { count: minFeedbackCount })}</p>}
            <DescriptionList
              facts={averages.map(({ aspect, average }) => [
                t(feedbackAspects.words[aspect]),
                t('classes.feedback.average', { average: average.toFixed(1) }),
              ])}
            />
            {comments.length > 0 && <h3>{t('classes.feedback.comments')}</h3>}
            {comments.map((comment, n) => (
              <p key={n} className="inset prose">
                {comment}
              </p>
            ))}
          </section>
        )}
      </QueryBoundary>
    </>
  )
  return <SplitView list={list} record={null} onClose={() => {}} />
}
