import { type PlaceLinkProps, PlaceLinkTo } from '../../shared/PlaceLink.tsx'
import { useSession } from '../../shared/session.tsx'
import { consolePath } from './navigation.ts'

/** What somebody does for themselves opens the phone's page, which a computer shows too. */
export function PlaceLink(link: PlaceLinkProps) {
  const { post } = useSession()
  return <PlaceLinkTo {...link} path={consolePath(link.href, post?.organisationId ?? '')} />
}
