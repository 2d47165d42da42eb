/** The photos of a meeting record, on the phone and the console. */
import type { ReactElement, ReactNode } from 'react'
import { useT } from '../../i18n.ts'
import { useFileUrl } from '../../useFileUrl.ts'
import './photoGrid.css'
import './photoTranslations.ts'

export const isPhoto = ({ mediaType }: { mediaType: string }): boolean => mediaType.startsWith('image/')

interface PhotoActions {
  load: (fileId: string) => Promise<File>
  onOpen: (photo: { fileId: string; name: string; url: string }) => void
  /** Adds a button below each photo. */
  onRemove?: ((fileId: string) => void) | undefined
}

export function PhotoGrid({ fileIds, ...actions }: PhotoActions & { fileIds: readonly string[] }): ReactNode {
  if (fileIds.length === 0) return null
  return (
    <ul className="record-photos">
      {fileIds.map((fileId, index) => (
        <Photo key={fileId} fileId={fileId} n={index + 1} {...actions} />
      ))}
    </ul>
  )
}

function Photo({ fileId, n, load, onOpen, onRemove }: PhotoActions & { fileId: string; n: number }): ReactElement {
  const t = useT()
  const url = useFileUrl(fileId, load)
  const name = t('recordPhotos.photo', { n })
  return (
    <li>
      {url === undefined ? (
        <span className="record-photo">{name}</span>
      ) : (
        <button type="button" className="record-photo" onClick={() => onOpen({ fileId, name, url })}>
          <img src={url} alt={name} />
        </button>
      )}
      {onRemove && (
        <button type="button" className="text" aria-label={t('recordPhotos.removeNumbered', { n })} onClick={() => onRemove(fileId)}>
          {t('recordPhotos.remove')}
        </button>
      )}
    </li>
  )
}
