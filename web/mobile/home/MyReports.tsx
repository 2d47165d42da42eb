/** Reports on the first page, signed in or not; fetched only by a phone that has some, or that works on them. */
import { lazy, Suspense } from 'react'
import { loadLocal } from '../../shared/device.ts'

const Today = lazy(async () => ({ default: (await import('../pages/reports.ts')).Today }))

export const MyReports = ({ officeId }: { officeId?: string | undefined }) => (
  <Suspense fallback={null}>{(officeId ?? loadLocal('reports')) !== null && <Today officeId={officeId} />}</Suspense>
)
