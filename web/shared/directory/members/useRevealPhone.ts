import { useState } from 'react'
import { revealPhone } from '#contract/directory/members'
import { useAction } from '../../query.ts'

/**
 * Reveals a member's phone number when `look` is called. The access and its purpose are audited. `phone` is undefined until then, and null
 * if the member has none.
 */
export function useRevealPhone(organisationId: string, memberId: string, purpose: string) {
  const [phone, setPhone] = useState<string | null>()
  const { run, busy, problem } = useAction(revealPhone)
  const look = () =>
    void run({ params: { organisationId, memberId }, purpose })
      .then((found) => setPhone(found.phone))
      .catch(() => {})
  return { phone, look, busy, problem }
}
