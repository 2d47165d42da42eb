/** Checks on the home page whether the member is registered as floating. Most are not, so the card and its rules are lazy-loaded. */
import { Suspense } from 'react'
import { getMyFloating } from '#contract/party-life/floating'
import { useOperation } from '../../../shared/query.ts'
import { lazyExtra } from '../../../shared/lazyPage.ts'

const AwayCard = lazyExtra(async () => (await import('./AwayCard.tsx')).AwayCard)

export function HomeCard() {
  const registration = useOperation(getMyFloating, {}).data?.registration ?? null
  if (registration === null) return null
  return (
    <Suspense fallback={null}>
      <AwayCard registration={registration} />
    </Suspense>
  )
}
