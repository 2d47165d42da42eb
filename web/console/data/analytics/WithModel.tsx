import type { ReactElement, ReactNode } from 'react'
import { getModel, type Model } from '#contract/data/analytics'
import { useOperation } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import '../../portal/overview/overview.css'
import './analytics.css'

/** Loads the subjects, metrics and dimensions that the post can use. */
export function WithModel({ children }: { children: (model: Model) => ReactNode }): ReactElement {
  return <QueryBoundary request={useOperation(getModel, {})}>{children}</QueryBoundary>
}
