import { type ReactElement, useState } from 'react'
import { useT } from '../../i18n.ts'
import './document.css'
import './translations.ts'

const maxZoom = 4

/** A picture that buttons or a double tap enlarge. An enlarged one scrolls. */
export function Zoomable({ src, alt }: { src: string | undefined; alt: string }): ReactElement {
  const t = useT()
  const [zoom, setZoom] = useState(1)
  return (
    <div className="zoomable">
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- the buttons do the same */}
      <div
        role="group"
        aria-label={t('richText.picture')}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
        tabIndex={0}
        data-zoomed={zoom > 1 || undefined}
        onDoubleClick={() => setZoom(zoom > 1 ? 1 : 2)}
      >
        {src !== undefined && <img src={src} alt={alt} style={{ width: `${zoom * 100}%` }} />}
      </div>
      <p>
        <button type="button" className="button outline small" disabled={zoom === maxZoom} onClick={() => setZoom(zoom + 1)}>
          {t('richText.zoomIn')}
        </button>
        <button type="button" className="button outline small" disabled={zoom === 1} onClick={() => setZoom(zoom - 1)}>
          {t('richText.zoomOut')}
        </button>
      </p>
    </div>
  )
}
