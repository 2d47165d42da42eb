/** Loads a county's rule overrides, so that rules evaluated on this device use them too. */
import { useEffect } from 'react'
import { listProvisions } from '#contract/directory/provisions'
import { useOperation } from './query.ts'
import { useSession } from './session.tsx'

/** Returns the six-digit code of the user's county, or undefined for a user with no post or membership. */
export function useCounty(): string | undefined {
  const { me, post } = useSession()
  return post?.county ?? me.member?.county
}

/**
 * Applies local rule overrides while mounted and renders nothing. The rules bundle is large, so it is loaded only if there are overrides.
 * @param county the county of the viewed record; defaults to the user's
 */
export function LocalRules({ county }: { county?: string }): null {
  const userCounty = useCounty()
  const at = county ?? userCounty
  const overrides = useOperation(listProvisions, { query: { at: at ?? '' } }, { enabled: at !== undefined }).data?.items
  useEffect(() => {
    if (overrides === undefined || overrides.length === 0) return undefined
    const registration = import('./ruleOverrides.ts').then(({ addRuleOverrides: holdToo }) => holdToo(overrides))
    return () => void registration.then((release) => release())
  }, [overrides])
  return null
}
