/**
 * Resident reports on the home page, with or without sign-in. The code loads only if the device stores reports or the user handles them.
 */
import { Suspense } from 'react'
import { loadLocal } from '../../shared/device.ts'
import { lazyExtra } from '../../shared/lazyPage.ts'

const HomeReports = lazyExtra(async () => (await import('../pages/reports.ts')).HomeReports)

export const MyReports = ({ officeId }: { officeId?: string | undefined }) => (
  <Suspense fallback={null}>{(officeId ?? loadLocal('reports')) !== null && <HomeReports officeId={officeId} />}</Suspense>
)
