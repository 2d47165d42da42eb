import { useEffect, useRef, useState } from 'react'
import type { RichBlock } from '#contract/media/document'
import { useT } from '../../i18n.ts'
import './translations.ts'

export type LoadFile = (fileId: string) => Promise<Blob>

type PictureProps = Extract<RichBlock, { type: 'image' }>['attrs'] & { loadFile: LoadFile }

/** A picture of a document. It downloads when it comes near the visible area. Give it the file's id as its `key`. */
export function Picture({ fileId, alt, width, height, loadFile }: PictureProps) {
  const t = useT()
  const placeholder = useRef<HTMLDivElement>(null)
  const [url, setUrl] = useState<string>()
  const [hasFailed, setFailed] = useState(false)
  const load = () =>
    void loadFile(fileId).then(
      (blob) => setUrl(URL.createObjectURL(blob)),
      () => setFailed(true),
    )
  useEffect(() => {
    if (placeholder.current === null) return undefined
    const observer = new IntersectionObserver(
      (entries) => {
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return
        observer.disconnect()
        load()
      },
      { rootMargin: '600px' },
    )
    observer.observe(placeholder.current)
    return () => observer.disconnect()
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `loadFile` may be a new function on every render
  }, [fileId])
  useEffect(() => (url === undefined ? undefined : () => URL.revokeObjectURL(url)), [url])

  if (url !== undefined) return <img src={url} alt={alt || t('richText.picture')} width={width} height={height} />
  return (
    <div ref={placeholder} className="picture-placeholder" style={{ width, aspectRatio: `${width ?? 16} / ${height ?? 9}` }}>
      {hasFailed && (
        <button type="button" className="text" onClick={load}>
          {t('richText.pictureFailed')}
        </button>
      )}
    </div>
  )
}
