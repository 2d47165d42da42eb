/** What is laid down for the county one acts in, so that rules judged on this device read as they do there. */
import { useEffect } from 'react'
import { listProvisions } from '#contract/directory/provisions'
import { useOperation } from './query.ts'
import { useSession } from './session.tsx'

/** The county one acts in, by its six-digit code; undefined for somebody who belongs nowhere. */
export function useCounty(): string | undefined {
  const { me, post } = useSession()
  return post?.county ?? me.member?.county
}

/**
 * Holds the local provisions for the rules on this page; nothing is drawn. The rules are many words: fetched only where something is laid down.
 * @param county of what is looked at; without, the one one acts in
 */
export function LocalRules({ county }: { county?: string }): null {
  const own = useCounty()
  const at = county ?? own
  const laid = useOperation(listProvisions, { query: { at: at ?? '' } }, { enabled: at !== undefined }).data?.items
  useEffect(() => {
    if (laid === undefined || laid.length === 0) return undefined
    const letGo = import('./ruleOverrides.ts').then(({ holdToo }) => holdToo(laid))
    return () => void letGo.then((release) => release())
  }, [laid])
  return null
}
