import { useState } from 'react'
import { revealPhone } from '#contract/directory/members'
import { useAction } from '../../query.ts'

/** A member's number, opened for one call only; who looked and what for is on record. `phone` is undefined until then, and null where none was left. */
export function usePhoneOf(organisationId: string, memberId: string, purpose: string) {
  const [phone, setPhone] = useState<string | null>()
  const { run, busy, problem } = useAction(revealPhone)
  const look = () =>
    void run({ params: { organisationId, memberId }, purpose })
      .then((found) => setPhone(found.phone))
      .catch(() => {})
  return { phone, look, busy, problem }
}
