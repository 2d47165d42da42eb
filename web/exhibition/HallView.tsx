import { type ReactElement, type ReactNode, useEffect, useRef } from 'react'
import { exhibitKinds, type Hall } from '#contract/education/exhibition'
import { useT } from '../shared/i18n.ts'
import { QrCodeImage } from '../shared/QrCodeImage.tsx'
import { ExhibitView } from './ExhibitView.tsx'
import type { FileUrlOf } from './files.ts'
import { Header } from './Header.tsx'
import { Tile } from './Tile.tsx'

interface HallViewProps {
  hall: Hall
  /** Undefined, or an exhibit that is gone, shows the hall's start. */
  exhibitId: string | undefined
  urlOf: FileUrlOf
  onOpen: (exhibitId: string | undefined) => void
  /** Shown in the header of the start. */
  startLink?: ReactNode
  /** Shown below the content. */
  children: ReactNode
}

/** A hall's start or one of its exhibits, the same online and on a kiosk. */
export function HallView({ hall, exhibitId, urlOf, onOpen, startLink, children }: HallViewProps): ReactElement {
  const t = useT()
  const main = useRef<HTMLElement>(null)
  const index = hall.exhibits.findIndex(({ id }) => id === exhibitId)
  const exhibit = hall.exhibits[index]
  useEffect(() => {
    window.scrollTo(0, 0)
    if (exhibitId !== undefined) main.current?.focus({ preventScroll: true })
  }, [exhibitId])
  const [previous, next] = [hall.exhibits[index - 1], hall.exhibits[index + 1]]
  const back = (
    <button type="button" onClick={() => onOpen(undefined)}>
      ‹ {hall.title}
    </button>
  )
  return (
    <>
      <Header title={exhibit?.title ?? hall.title}>{exhibit === undefined ? startLink : back}</Header>
      <main ref={main} tabIndex={-1}>
        {exhibit === undefined ? (
          <>
            <p className="prose">{hall.summary}</p>
            <ul className="hall-tiles">
              {hall.exhibits.map(({ id, title, kind, items }) => {
                const pictureId = items.find(({ fileId }) => fileId !== null)?.fileId
                return (
                  <li key={id}>
                    <button type="button" onClick={() => onOpen(id)}>
                      <Tile
                        title={title}
                        note={t(exhibitKinds.words[kind])}
                        pictureUrl={pictureId ? urlOf(pictureId, 'medium') : undefined}
                      />
                    </button>
                  </li>
                )
              })}
            </ul>
          </>
        ) : (
          <>
            <ExhibitView key={exhibit.id} hall={hall} exhibit={exhibit} urlOf={urlOf} />
            <nav className="hall-steps" aria-label={t('halls.exhibits')}>
              <button type="button" className="button outline" onClick={() => onOpen(previous?.id)}>
                {t(previous === undefined ? 'halls.start' : 'halls.previous')}
              </button>
              <button type="button" className="button" onClick={() => onOpen(next?.id)}>
                {t(next === undefined ? 'halls.finish' : 'halls.next')}
              </button>
            </nav>
          </>
        )}
        <footer className="hall-footer">
          <div className="stack">
            <small>{hall.organisationName}</small>
            {children}
          </div>
          <figure>
            <QrCodeImage
              text={`${location.origin}/exhibition/${hall.id}${exhibit === undefined ? '' : `/${exhibit.id}`}`}
              label={t('halls.scan')}
            />
            <figcaption>{t('halls.scan')}</figcaption>
          </figure>
        </footer>
      </main>
    </>
  )
}
