import { useContext } from 'react'
import { SessionContext } from '../sessionContext.ts'
import { type Draft, useDraft } from './draft.ts'

/** Like `useDraft`, but the next user of this tab does not see the draft, even if the session ended without a sign-out. */
export function useAccountDraft<Value extends object>(name: string, saved: Value): Draft<Value> {
  const accountId = useContext(SessionContext)?.me.accountId ?? 'visitor'
  return useDraft(`${accountId}.${name}`, saved)
}
