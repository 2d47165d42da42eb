/** Lazy-loaded election components. */
import { lazy } from 'react'

const pages = () => import('./pages.ts')

export const ElectionPart = lazy(async () => ({ default: (await pages()).ElectionPart }))
export const ElectionRequest = lazy(async () => ({ default: (await pages()).ElectionRequest }))
export const ElectionStep = lazy(async () => ({ default: (await pages()).ElectionStep }))

/** Returns whether `ElectionStep` provides this step's form. */
export const isElectionStep = (procedure: string, { form }: { form: string | null }): boolean =>
  procedure === 'election' && ['slate', 'consent', 'sitting', 'tally', 'duties', 'leaving'].includes(form ?? '')
