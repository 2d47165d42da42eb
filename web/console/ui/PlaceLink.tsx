import { type CrossAppLinkProps, CrossAppLink } from '../../shared/CrossAppLink.tsx'
import { useSession } from '../../shared/session.tsx'
import { consolePath } from './navigation.ts'

/**
 * Links to the console's page for an app URL. Personal pages have no console version and open in the mobile app, which also works on a
 * computer.
 */
export function PlaceLink(link: CrossAppLinkProps) {
  const { post } = useSession()
  return <CrossAppLink {...link} path={consolePath(link.href, post?.organisationId ?? '')} />
}
