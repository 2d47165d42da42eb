import { isKiosk } from '../shared/device.ts'
import { clearAllDrafts } from '../shared/form/draft.ts'
import { useSession } from '../shared/session.tsx'

/** It has the drafts' prefix, so that it is cleared with them. */
const ownerKey = 'yigongli.draft.owner'

/**
 * Clears the tab's drafts if another user wrote them, as after an expired session. It does so while rendering, so it must come before the
 * pages. A kiosk stores no owner, because it clears the drafts between visits.
 */
export function DraftOwner(): null {
  const { accountId } = useSession().me
  try {
    const owner = sessionStorage.getItem(ownerKey)
    if (owner !== null && owner !== accountId) clearAllDrafts()
    if (owner !== accountId && !isKiosk) sessionStorage.setItem(ownerKey, accountId)
  } catch {
    // Without storage, there are no drafts.
  }
  return null
}
