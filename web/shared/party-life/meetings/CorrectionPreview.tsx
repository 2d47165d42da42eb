/** Shows what voiding a record, or correcting its day, would change. */
import type { ReactElement } from 'react'
import { previewGatheringCorrection } from '#contract/party-life/record'
import { useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'
import type { Gathering } from './gathering.ts'

export interface Preview {
  effects: string[]
  /** Why the correction is not possible, or why the preview failed. */
  obstacle: string | undefined
  isReady: boolean
}

/** @param query empty for voiding; undefined while no such correction is chosen */
export function useCorrectionPreview({ organisationId, id }: Gathering, query: { heldOn?: string } | undefined): Preview {
  const t = useT()
  const input = { params: { organisationId, gatheringId: id }, query: query ?? {} }
  const { data, error } = useOperation(previewGatheringCorrection, input, { enabled: query !== undefined, staleTime: 0 })
  if (query === undefined) return { effects: [], obstacle: undefined, isReady: true }
  if (data === undefined) return { effects: [], obstacle: error?.message, isReady: false }
  const { effects, obstacle } = data
  return { effects: effects.map((effect) => t(effect)), obstacle: obstacle === null ? undefined : t(obstacle), isReady: obstacle === null }
}

export function CorrectionPreview({ effects, obstacle }: Preview): ReactElement {
  return (
    <div aria-live="polite">
      {obstacle !== undefined && <p className="note bad">{obstacle}</p>}
      {effects.length > 0 && (
        <ul className="effects points">
          {effects.map((effect) => (
            <li key={effect}>{effect}</li>
          ))}
        </ul>
      )}
    </div>
  )
}
