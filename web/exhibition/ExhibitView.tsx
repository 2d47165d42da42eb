/** The content of each kind of exhibit. */
import { type ReactElement, useState } from 'react'
import { type Exhibit, type Hall, publicFigures } from '#contract/education/exhibition'
import { formatDateTime } from '../shared/dates.ts'
import { useLanguage, useT } from '../shared/i18n.ts'
import { Zoomable } from '../shared/media/document/Zoomable.tsx'
import { toFileSource } from '../shared/media/player/localSource.ts'
import { Player } from '../shared/media/player/Player.tsx'
import { Quiz } from '../shared/party-life/questionbank/Quiz.tsx'
import { useReadAloud } from '../shared/readAloud.ts'
import type { FileUrlOf } from './files.ts'
import { Panorama } from './Panorama.tsx'

interface ExhibitProps {
  hall: Hall
  exhibit: Exhibit
  urlOf: FileUrlOf
}

export function ExhibitView(props: ExhibitProps): ReactElement {
  const t = useT()
  const { exhibit } = props
  const reading = useReadAloud(exhibit.text)
  const Content = contents[exhibit.kind]
  return (
    <>
      <Content {...props} />
      {exhibit.text !== '' && <p className="prose">{exhibit.text}</p>}
      {exhibit.audioId !== null && (
        <section className="card" aria-label={t('halls.audioGuide')}>
          <b>{t('halls.audioGuide')}</b>
          <Recording {...props} id={exhibit.audioId} kind="AUDIO" />
        </section>
      )}
      {exhibit.audioId === null && exhibit.text !== '' && reading !== undefined && (
        <p>
          <button type="button" className="button outline" aria-pressed={reading.speaking} onClick={reading.toggle}>
            {t(reading.speaking ? 'halls.stopReading' : 'halls.audioGuide')}
          </button>
        </p>
      )}
    </>
  )
}

function Recording({ hall, exhibit, urlOf, id, kind }: ExhibitProps & { id: string | null; kind: 'AUDIO' | 'VIDEO' }): ReactElement {
  const t = useT()
  const file = hall.files.find((each) => each.id === id)
  if (file === undefined) return <p className="inset">{t('halls.unavailable')}</p>
  return <Player source={toFileSource({ id: file.id, title: exhibit.title, kind, captions: file.captions }, urlOf(file.id))} />
}

function PictureWall({ exhibit: { items }, urlOf }: ExhibitProps): ReactElement {
  const t = useT()
  const [index, setIndex] = useState(0)
  const shown = items[index]
  return (
    <>
      {shown?.fileId && (
        <figure className="card stack">
          <Zoomable key={index} src={urlOf(shown.fileId)} alt={shown.label || shown.text} />
          <figcaption>
            <b>{shown.label}</b> {shown.text}
          </figcaption>
        </figure>
      )}
      <ul className="hall-wall">
        {items.map(({ fileId, label }, n) => (
          <li key={n}>
            <button type="button" aria-pressed={n === index} onClick={() => setIndex(n)}>
              <img src={urlOf(fileId ?? '', 'small')} alt={label || t('halls.picture', { number: n + 1 })} loading="lazy" />
            </button>
          </li>
        ))}
      </ul>
    </>
  )
}

const Timeline = ({ exhibit, urlOf }: ExhibitProps): ReactElement => (
  <ol className="hall-timeline">
    {exhibit.items.map(({ fileId, label, text }, n) => (
      <li key={n}>
        <b>{label}</b>
        <p>{text}</p>
        {fileId !== null && <img src={urlOf(fileId, 'medium')} alt="" loading="lazy" />}
      </li>
    ))}
  </ol>
)

function Figures({ hall, exhibit }: ExhibitProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  return (
    <>
      <dl className="hall-figures">
        {exhibit.figures.map((figure) => (
          <div key={figure} className="card">
            <dt>{t(publicFigures.words[figure])}</dt>
            <dd>{hall.figures.find((each) => each.figure === figure)?.value.toLocaleString('en')}</dd>
          </div>
        ))}
      </dl>
      <small>{t('halls.asOf', { time: formatDateTime(hall.readAt, language) })}</small>
    </>
  )
}

const contents: Record<Exhibit['kind'], (props: ExhibitProps) => ReactElement> = {
  PICTURE_WALL: PictureWall,
  TIMELINE: Timeline,
  SCREENING: (props) => <Recording {...props} id={props.exhibit.filmId} kind="VIDEO" />,
  PANORAMA: ({ exhibit, urlOf }) => <Panorama src={urlOf(exhibit.items[0]?.fileId ?? '')} label={exhibit.title} />,
  VISITOR_QUIZ: ({ exhibit }) => (
    <section className="card">
      <Quiz questions={exhibit.questions} />
    </section>
  ),
  FIGURES: Figures,
}
