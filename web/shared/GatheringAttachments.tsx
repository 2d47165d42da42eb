/** Shows a gathering's photos and lists its other attachments. Each opens in a new tab. */
import { useState } from 'react'
import { getGatheringFile } from '#contract/party-life/meetings'
import { callForFile, type Problem } from './client.ts'
import { saveToDownloads } from './download.ts'
import { findHostApp } from './inAppBrowser.ts'
import { useT } from './i18n.ts'
import { isPhoto, PhotoGrid } from './party-life/meetings/PhotoGrid.tsx'
import './party-life/meetings/photoTranslations.ts'

interface GatheringAttachmentsProps {
  gathering: { id: string; organisationId: string; files: { fileId: string; name: string; mediaType: string }[] }
}

export function GatheringAttachments({ gathering }: GatheringAttachmentsProps) {
  const t = useT()
  const [problem, setProblem] = useState<Problem | null>(null)
  if (gathering.files.length === 0) return null
  const params = { organisationId: gathering.organisationId, gatheringId: gathering.id }
  const load = (fileId: string) => callForFile(getGatheringFile, { params: { ...params, fileId } })

  async function open(fileId: string) {
    setProblem(null)
    // Open the tab before the download, because browsers block pop-ups that do not directly follow a click.
    const tab = findHostApp() === undefined ? window.open('', '_blank') : null
    try {
      const file = await load(fileId)
      if (tab === null) saveToDownloads(file)
      else tab.location.href = URL.createObjectURL(file)
    } catch (error) {
      tab?.close()
      setProblem(error as Problem)
    }
  }

  return (
    <section>
      <h4>{t(gathering.files.every(isPhoto) ? 'recordPhotos.title' : 'shared.papers')}</h4>
      <PhotoGrid
        fileIds={gathering.files.filter(isPhoto).map(({ fileId }) => fileId)}
        load={load}
        onOpen={({ fileId }) => void open(fileId)}
      />
      <ul>
        {gathering.files
          .filter((file) => !isPhoto(file))
          .map((file) => (
            <li key={file.fileId}>
              <button type="button" className="text" onClick={() => void open(file.fileId)}>
                {file.name}
              </button>
            </li>
          ))}
      </ul>
      {problem && <p role="alert">{problem.message}</p>}
    </section>
  )
}
