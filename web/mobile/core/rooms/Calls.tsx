import { useLocation } from 'wouter'
import { Ringing } from '../../../shared/core/rooms/Ringing.tsx'

/** Shows incoming video calls. */
export function Calls() {
  const [, go] = useLocation()
  return <Ringing open={(href) => (href.startsWith('/console') ? location.assign(href) : go(href))} />
}
