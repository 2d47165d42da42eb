/** Shows what a correction would change, or why it is not possible. */
import type { ReactElement } from 'react'
import type { z } from 'zod'
import type { CorrectionPreview as Shape } from '#contract/schemas'
import { useT } from '../i18n.ts'

/** The request for the preview. */
export interface PreviewRequest {
  data?: z.output<typeof Shape> | undefined
  error?: { message: string } | null
}

/** Checks whether the form may be submitted. @param preview undefined if this input has none */
export const isPossible = (preview: PreviewRequest | undefined): boolean => preview === undefined || preview.data?.obstacle === null

export function CorrectionPreview({ preview }: { preview: PreviewRequest | undefined }): ReactElement {
  const t = useT()
  const { effects = [], obstacle } = preview?.data ?? {}
  const problem = obstacle ? t(obstacle) : preview?.error?.message
  return (
    <div aria-live="polite">
      {problem !== undefined && <p className="late">{problem}</p>}
      {effects.length > 0 && (
        <ul className="effects points">
          {effects.map((effect) => (
            <li key={effect.zh}>{t(effect)}</li>
          ))}
        </ul>
      )}
    </div>
  )
}
