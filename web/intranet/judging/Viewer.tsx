import { showExactly } from '../../shared/dates.ts'
import { useSession } from '../../shared/session.tsx'
import { Watermark } from '../rights/rights.tsx'

/** Who reads, across the page. With the moment, the look is found in the audit. @param at when it was fetched; 0 before that */
export function Viewer({ at }: { at: number }) {
  const { me } = useSession()
  return at > 0 && <Watermark text={`${me.name} ${showExactly(at)}`} />
}
