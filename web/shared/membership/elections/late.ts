/** The pages of an election are fetched when one is opened. */
import { lazy } from 'react'

const pages = () => import('./pages.ts')

export const ElectionPart = lazy(async () => ({ default: (await pages()).ElectionPart }))
export const ElectionRequest = lazy(async () => ({ default: (await pages()).ElectionRequest }))
export const ElectionStep = lazy(async () => ({ default: (await pages()).ElectionStep }))

/** Is this step asked for by `ElectionStep`? */
export const isElectionStep = (procedure: string, { form }: { form: string | null }): boolean =>
  procedure === 'election' && ['slate', 'consent', 'sitting', 'tally', 'duties', 'leaving'].includes(form ?? '')
