/**
 * Resident reports on the home page, with or without sign-in. The code loads only if the device stores reports or the user handles them.
 */
import { lazy, Suspense } from 'react'
import { loadLocal } from '../../shared/device.ts'

const Today = lazy(async () => ({ default: (await import('../pages/reports.ts')).Today }))

export const MyReports = ({ officeId }: { officeId?: string | undefined }) => (
  <Suspense fallback={null}>{(officeId ?? loadLocal('reports')) !== null && <Today officeId={officeId} />}</Suspense>
)
