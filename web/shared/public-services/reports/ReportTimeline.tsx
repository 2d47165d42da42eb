/** A report's photos and timeline, shared by the phone app and the console. */
import type { z } from 'zod'
import type { ReportStory } from '#contract/public-services/reports'
import { Attachments } from '../../core/cases/Attachments.tsx'
import { formatDate, formatDateTime } from '../../dates.ts'
import { dynamicKey, useLanguage, useT } from '../../i18n.ts'

interface TimelineProps {
  story: z.output<typeof ReportStory>
  fetch: (fileId: string) => Promise<File>
}

export function BeforeAfter({ story: { before, after, mediaUrls = [] }, fetch }: TimelineProps) {
  const t = useT()
  const sides = Object.entries({ before, after }).filter(([, files]) => files.length > 0)
  if (sides.length === 0 && mediaUrls.length === 0) return null
  return (
    <div className="before-after">
      {sides.map(([side, files]) => (
        <figure key={side}>
          <figcaption className="quiet">{t(dynamicKey(`reports.side.${side}`))}</figcaption>
          <Attachments answers={{ files }} fetch={fetch} />
        </figure>
      ))}
      {mediaUrls.map((url) => (
        <a key={url} href={url} target="_blank" rel="noreferrer">
          {t('reports.mediaLink')} ({new URL(url).host})
        </a>
      ))}
    </div>
  )
}

/** Lists the timeline entries, newest first. */
export function ReportTimeline({ story, fetch }: TimelineProps) {
  const t = useT()
  const language = useLanguage()
  return (
    <ol className="time-line follows report-line">
      {story.line.toReversed().map(({ id, at, words, by, note, files }) => (
        <li key={id}>
          <b>{t(words)}</b>
          <small>{[(at.includes('T') ? formatDateTime : formatDate)(at, language), t(by)].join(' · ')}</small>
          {note.zh !== '' && <p className="prose">{t(note)}</p>}
          <Attachments answers={{ files }} fetch={fetch} />
        </li>
      ))}
    </ol>
  )
}

/** Shows the latest note, for display beside the next user's actions. */
export function LatestNote({ story: { said } }: Pick<TimelineProps, 'story'>) {
  const t = useT()
  if (said === null) return null
  return (
    <p className="prose inset">
      <small>{[t(said.by), t(said.words)].join(' · ')}</small>
      {t(said.note)}
    </p>
  )
}
