/**
 * Resident reports on the home page, with or without sign-in. The code loads only if the device stores reports or the user handles them.
 */
import { lazy, Suspense } from 'react'
import { loadLocal } from '../../shared/device.ts'

const HomeReports = lazy(async () => ({ default: (await import('../pages/reports.ts')).HomeReports }))

export const MyReports = ({ officeId }: { officeId?: string | undefined }) => (
  <Suspense fallback={null}>{(officeId ?? loadLocal('reports')) !== null && <HomeReports officeId={officeId} />}</Suspense>
)
