/** A record's photos: the gallery for readers and the optional field for the recorder. */
import { type ReactElement, type ReactNode, useRef, useState } from 'react'
import { maxRecordFiles } from '#contract/party-life/record'
import { Problem } from '../../../../shared/client.ts'
import { useT } from '../../../../shared/i18n.ts'
import { Zoomable } from '../../../../shared/media/document/Zoomable.tsx'
import { isPhoto, PhotoGrid } from '../../../../shared/party-life/meetings/PhotoGrid.tsx'
import { useAsyncAction } from '../../../../shared/query.ts'
import { BottomSheet } from '../../../ui/BottomSheet.tsx'
import { Icon } from '../../../ui/Icon.tsx'
import type { Gathering } from './gathering.ts'
import { applyPhotoChanges, loadPhoto, type PhotoChanges, storePhoto } from './photoStore.ts'
import '../../../../shared/party-life/meetings/photoTranslations.ts'

interface GalleryProps {
  gathering: Gathering
  fileIds: readonly string[]
  onRemove?: (fileId: string) => void
}

function Gallery({ gathering, fileIds, onRemove }: GalleryProps): ReactElement {
  const [opened, setOpened] = useState<{ name: string; url: string }>()
  return (
    <>
      <PhotoGrid fileIds={fileIds} load={(fileId) => loadPhoto(gathering, fileId)} onOpen={setOpened} onRemove={onRemove} />
      {opened && (
        <BottomSheet title={opened.name} onClose={() => setOpened(undefined)}>
          <Zoomable src={opened.url} alt={opened.name} />
        </BottomSheet>
      )}
    </>
  )
}

export function Photos({ gathering }: { gathering: Gathering }): ReactNode {
  const t = useT()
  const fileIds = gathering.files.filter(isPhoto).map(({ fileId }) => fileId)
  if (fileIds.length === 0) return null
  return (
    <section>
      <h2>{t('recordPhotos.title')}</h2>
      <Gallery gathering={gathering} fileIds={fileIds} />
    </section>
  )
}

interface PhotosFieldProps {
  gathering: Gathering
  value: PhotoChanges
  change: (part: Partial<PhotoChanges>) => void
  /** The server's error about the files. */
  error: string | undefined
}

export function PhotosField({ gathering, value, change, error }: PhotosFieldProps): ReactElement {
  const t = useT()
  const input = useRef<HTMLInputElement>(null)
  const [failure, setFailure] = useState<string>()
  const room = Math.max(0, maxRecordFiles - applyPhotoChanges(gathering.files, value).length)
  const adding = useAsyncAction(async (files: File[]) => {
    setFailure(files.length > room ? t('recordPhotos.tooMany', { max: maxRecordFiles }) : undefined)
    const added = [...value.addedPhotos]
    for (const file of files.slice(0, room)) {
      try {
        added.push(await storePhoto(file))
        change({ addedPhotos: [...added] })
      } catch (cause) {
        setFailure(cause instanceof Problem ? cause.message : t('recordPhotos.unreadable', { name: file.name }))
      }
    }
  })
  const message = failure ?? error
  return (
    <section>
      <h2>{t('recordPhotos.optional')}</h2>
      <div className="card">
        <Gallery
          gathering={gathering}
          fileIds={applyPhotoChanges(gathering.files.filter(isPhoto), value)}
          onRemove={(fileId) => change({ removedPhotos: [...value.removedPhotos, fileId] })}
        />
        {message !== undefined && (
          <p className="wrong" role="alert">
            {message}
          </p>
        )}
        <div className="card-acts">
          <button type="button" className="button outline small" disabled={adding.busy} onClick={() => input.current?.click()}>
            <Icon name="camera" />
            {t(adding.busy ? 'recordPhotos.working' : 'recordPhotos.add')}
          </button>
          {value.removedPhotos.length > 0 && room > 0 && (
            <button type="button" className="text" onClick={() => change({ removedPhotos: value.removedPhotos.slice(0, -1) })}>
              {t('recordPhotos.undo')}
            </button>
          )}
        </div>
      </div>
      <input
        ref={input}
        hidden
        multiple
        type="file"
        accept="image/*"
        onChange={({ target }) => {
          void adding.run([...(target.files ?? [])])
          target.value = ''
        }}
      />
    </section>
  )
}
