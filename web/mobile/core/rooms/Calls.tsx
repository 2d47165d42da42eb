import { useLocation } from 'wouter'
import { Ringing } from '../../../shared/core/rooms/Ringing.tsx'

/** Calls that come in on the phone. */
export function Calls() {
  const [, go] = useLocation()
  return <Ringing open={(href) => (href.startsWith('/console') ? location.assign(href) : go(href))} />
}
