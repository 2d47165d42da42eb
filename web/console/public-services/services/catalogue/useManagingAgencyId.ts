import { getServedArea } from '#contract/directory/directory'
import { useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { usePermission } from '../../../ui/permissions.ts'

/** Returns the post's agency id if that agency manages the catalogue and the user is its head. */
export function useManagingAgencyId(): string | undefined {
  const { post } = useSession()
  const isHead = usePermission()('change:agency')
  const keeperId = useOperation(getServedArea, {}, { enabled: isHead }).data?.catalogueKeeperId
  return isHead && keeperId === post?.organisationId ? keeperId : undefined
}
