import type { ReactElement } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { type getPack, getPartFile, partKinds } from '#contract/party-life/study'
import { callForFile } from '../../client.ts'
import { Attachment } from '../../core/cases/Attachments.tsx'
import { formatBytes } from '../../formatBytes.ts'
import { useT } from '../../i18n.ts'

/** Shows a pack's articles and files to its publisher or a reviewer. */
export function PackParts({ pack }: { pack: ReturnsOf<typeof getPack> }): ReactElement[] {
  const t = useT()
  return pack.parts.map(({ id, kind, title, text, fileId, mediaType, bytes }) => (
    <section key={id} className="stack">
      <p>
        <b>
          {t(partKinds.words[kind])} · {title}
        </b>{' '}
        <small>{formatBytes(bytes)}</small>
      </p>
      {text
        .split('\n')
        .filter((line) => line.trim() !== '')
        .map((line, n) => (
          // Paragraphs are never reordered, so the index is a stable key.
          // oxlint-disable-next-line react/no-array-index-key
          <p key={n}>{line.startsWith('## ') ? <strong>{line.slice(3)}</strong> : line}</p>
        ))}
      {fileId !== null && (
        <div className="attached">
          <Attachment
            file={{ fileId, name: title, mediaType }}
            fetch={() => callForFile(getPartFile, { params: { packId: pack.id, partId: id } })}
          />
        </div>
      )}
    </section>
  ))
}
