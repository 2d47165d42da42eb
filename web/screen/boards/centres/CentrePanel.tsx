/** The middle of a board that has its own centre. The map is a second view, and stands in while the centre has nothing to show. */
import { type ReactElement, useState } from 'react'
import type { BoardCentre } from '#contract/command/boardCentres'
import type { Board } from '#contract/command/boards'
import { useT } from '../../../shared/i18n.ts'
import type { BoardControls } from '../boardControls.ts'
import { ActivityPhotos } from './ActivityPhotos.tsx'
import { BeforeAndAfter } from './BeforeAndAfter.tsx'
import { Courses } from './Courses.tsx'
import { Flows } from './Flows.tsx'
import { Sessions } from './Sessions.tsx'
import { listStationCounts } from './stationCounts.ts'
import { Stations } from './Stations.tsx'
import './centres.css'

interface CentrePanelProps {
  board: Board
  centre: BoardCentre
  map: ReactElement
  controls: BoardControls | undefined
}

/** Returns the panels that have content. */
function listPanels({ board, centre, controls }: CentrePanelProps): ReactElement[] {
  const panels: ReactElement[] = []
  if (centre.kind === 'party') {
    const { flows, photos } = centre
    if (flows?.total.value) panels.push(<Flows key="flows" flows={flows} />)
    if (photos.length > 0) panels.push(<ActivityPhotos key="photos" photos={photos} />)
  }
  if (centre.kind === 'education') {
    const counts = listStationCounts(board)
    if (centre.topics.length > 0) panels.push(<Courses key="courses" centre={centre} />)
    if (counts.length > 0) panels.push(<Stations key="stations" counts={counts} controls={controls} />)
  }
  if (centre.kind === 'governance' && centre.reports.length > 0) panels.push(<BeforeAndAfter key="reports" reports={centre.reports} />)
  if (centre.kind === 'assessment' && centre.day !== null)
    panels.push(<Sessions key="sessions" centre={centre} day={centre.day} now={board.asOf} />)
  return panels
}

export function CentrePanel(props: CentrePanelProps): ReactElement {
  const { centre, map, controls } = props
  const t = useT()
  const [isMapChosen, setMapChosen] = useState(false)
  const panels = listPanels(props)
  const isEmpty = panels.length === 0
  return (
    <div className="board-centre">
      {controls && !isEmpty && (
        <div className="centre-views">
          <button type="button" aria-pressed={!isMapChosen} onClick={() => setMapChosen(false)}>
            {t(`boards.centre.${centre.kind}`)}
          </button>
          <button type="button" aria-pressed={isMapChosen} onClick={() => setMapChosen(true)}>
            {t('boards.centre.map')}
          </button>
        </div>
      )}
      {isMapChosen || isEmpty ? map : panels}
      {isEmpty && (
        <p className="centre-empty">{t(centre.kind === 'party' && centre.isPending ? 'boards.pending' : `boards.empty.${centre.kind}`)}</p>
      )}
    </div>
  )
}
