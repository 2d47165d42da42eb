import type { ReactElement } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { type getPack, getPartFile, type Part, partKinds } from '#contract/party-life/study'
import { callForFile } from '../../client.ts'
import { Attachment } from '../../core/cases/Attachments.tsx'
import { formatBytes } from '../../formatBytes.ts'
import { useT } from '../../i18n.ts'
import { DocumentView } from '../../media/document/DocumentView.tsx'
import { Picture } from '../../media/document/Picture.tsx'
import { MediaPlayer } from '../../media/player/Player.tsx'
import { QuestionList } from '../questionbank/QuestionView.tsx'
import { documentOf } from './articleDocument.ts'

/** Shows a course's chapters to its publisher or a reviewer. */
export function PackParts({ pack }: { pack: ReturnsOf<typeof getPack> }): ReactElement[] {
  const t = useT()
  return pack.parts.map((part) => (
    <section key={part.id} className="stack">
      <p>
        <b>
          {t(partKinds.words[part.kind])} · {part.title}
        </b>{' '}
        <small>{formatBytes(part.bytes)}</small>
      </p>
      <PartContent part={part} loadFile={(partId) => callForFile(getPartFile, { params: { packId: pack.id, partId } })} />
    </section>
  ))
}

function PartContent({ part, loadFile }: { part: Part; loadFile: (id: string) => Promise<File> }): ReactElement {
  const { id, kind, title, fileId, assetId, mediaType, attachments } = part
  if (kind === 'ARTICLE') return <DocumentView document={documentOf(part)} loadFile={loadFile} />
  if (assetId !== null) return <MediaPlayer assetId={assetId} />
  if (fileId === null) return <QuestionList questions={part.questions} />
  return (
    <>
      <div className="attached">
        <Attachment file={{ fileId, name: title, mediaType }} fetch={() => loadFile(id)} />
      </div>
      <div className="rich-text">
        {attachments.map((page) => (
          <Picture key={page.id} fileId={page.id} name={title} alt={page.text} loadFile={loadFile} />
        ))}
      </div>
    </>
  )
}
