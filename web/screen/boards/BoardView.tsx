/** Draws any board, for a signed-in operator or on a wall. */
import type { ReactElement, ReactNode } from 'react'
import type { Board, BoardAlarms, BoardFigure } from '#contract/command/boards'
import { useT } from '../../shared/i18n.ts'
import { Empty } from '../../shared/states.tsx'
import { AlarmStrip } from './AlarmStrip.tsx'
import type { BoardControls } from './boardControls.ts'
import { BoardFigures } from './BoardFigures.tsx'
import { BoardHeader, type Connection } from './BoardHeader.tsx'
import { CentrePanel } from './centres/CentrePanel.tsx'
import { ChartPanel } from './ChartPanel.tsx'
import { ForcePanels } from './ForcePanels.tsx'
import { MapPanel } from './MapPanel.tsx'
import '../../shared/data/analytics/translations.ts'
import './boards.css'
import './translations.ts'

interface BoardViewProps {
  board: Board
  /** Undefined until they have loaded. */
  alarms: BoardAlarms | undefined
  connection: Connection
  /** The alarm that is shown large. */
  focusId?: string | null | undefined
  controls?: BoardControls
  footer: ReactNode
}

/** A figure of a period without records has no value, anywhere on the board. */
const withoutEmptyValues = (figure: BoardFigure): BoardFigure => ({
  ...figure,
  value: figure.isEmpty ? null : figure.value,
  byRegion: figure.byRegion.map((part) => (figure.isEmpty || part.isEmpty ? { value: null } : part)),
})

export function BoardView({ board: received, alarms, connection, focusId, controls, footer }: BoardViewProps): ReactElement {
  const t = useT()
  const board = { ...received, figures: received.figures.map(withoutEmptyValues) }
  const items = alarms?.items ?? []
  // A board has room for four panels. The two of the forces replace the first charts.
  const charts = board.charts.slice(board.forces ? 2 : 0).map((chart, n) => <ChartPanel key={n} chart={chart} />)
  const focus = items.find(({ id }) => id === focusId)
  const map = <MapPanel board={board} alarms={items} focus={focus} controls={controls} />
  // An alarm in focus needs the map.
  const centre = focus ? undefined : board.centre
  return (
    <div className="board dashboard" data-board={board.key}>
      <BoardHeader board={board} emergency={alarms?.emergency ?? null} connection={connection} controls={controls} />
      <main>
        {board.key === 'analyses' ? (
          <div className="pinned-charts" data-count={charts.length}>
            {charts.length > 0 ? charts : <Empty text={t('charts.noPins')} />}
          </div>
        ) : (
          <div className="board-body" data-centre={centre?.kind}>
            <BoardFigures key={board.key} board={board} />
            {centre ? <CentrePanel key={`centre ${board.key}`} board={board} centre={centre} map={map} controls={controls} /> : map}
            {board.forces && <ForcePanels forces={board.forces} />}
            {charts}
          </div>
        )}
        {board.trail.length > 0 &&
          (alarms ? <AlarmStrip alarms={alarms} now={board.asOf} controls={controls} /> : <div className="alarm-strip" />)}
      </main>
      {footer}
    </div>
  )
}
