import { useLocation } from 'wouter'
import { Ringing } from '../../../shared/core/rooms/Ringing.tsx'
import { useSession } from '../../../shared/session.tsx'
import { consolePath } from '../../ui/navigation.ts'

/** Shows incoming video calls in the console. */
export function Calls() {
  const [, go] = useLocation()
  const { post } = useSession()
  function open(href: string) {
    const path = consolePath(href, post?.organisationId ?? '')
    if (path === null) location.assign(href)
    else go(path)
  }
  return <Ringing open={open} />
}
