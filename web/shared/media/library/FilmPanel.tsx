import { type ReactElement, useState } from 'react'
import { isChosen } from '#procedures'
import { latestFormAnswers } from '../../core/cases/caseAnswers.ts'
import type { CasePanelProps } from '../../core/cases/casePanels.ts'
import { useT } from '../../i18n.ts'
import { MediaPlayer } from '../player/Player.tsx'
import { AssetComments } from './AssetComments.tsx'

/** Shows the delivered film and its review comments on the case page. A film delivered as a link or a disc has no panel. */
export function FilmPanel({ organisationId, caseDetail }: CasePanelProps): ReactElement | null {
  const t = useT()
  const [seconds, setSeconds] = useState(0)
  const [seekTo, setSeekTo] = useState<{ seconds: number }>()
  const { asset } = latestFormAnswers(caseDetail.entries, 'film')
  if (!isChosen(asset)) return null
  return (
    <section className="card" aria-label={t('films.review')}>
      <MediaPlayer assetId={asset.entryId} seekTo={seekTo} onTime={setSeconds} />
      <AssetComments organisationId={organisationId} assetId={asset.entryId} seconds={seconds} onSeek={setSeekTo} />
    </section>
  )
}
