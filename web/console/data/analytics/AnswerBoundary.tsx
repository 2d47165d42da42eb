import { Spin } from 'antd'
import type { ReactElement, ReactNode } from 'react'
import type { Answer } from '#contract/data/question'
import type { AnswerRequest } from '../../../shared/data/analytics/useAnswer.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'

/** Shows an answer, how far its facts are built, or why it was refused. */
export function AnswerBoundary({ request, children }: { request: AnswerRequest; children: (answer: Answer) => ReactNode }): ReactElement {
  const { data, error, progress } = request
  if (data === undefined && progress !== undefined)
    return (
      <p className="answer-none" role="status" aria-busy>
        <Spin size="small" /> {progress}
      </p>
    )
  if (data === undefined && error !== null && (error.status === 400 || error.status === 409)) return <FormError problem={error} />
  return <QueryBoundary request={request}>{children}</QueryBoundary>
}
