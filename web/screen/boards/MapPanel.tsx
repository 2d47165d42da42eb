/** The middle of a board: the map of its area, or the party organisations below where there are no areas. */
import type { ReactElement } from 'react'
import { type Alarm, incidentLevels } from '#contract/command/alarms'
import type { Board } from '#contract/command/boards'
import { figureLabels, formatValue, remainderOf, unitOf } from '#contract/data/figures'
import { AreaMap } from '../../shared/command/layers/AreaMap.tsx'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import { ScreenLink } from '../steer/ScreenLink.tsx'
import { AlarmFacts } from './AlarmStrip.tsx'
import type { BoardControls } from './boardControls.ts'
import { formatBoardFigure } from './formatBoardFigure.ts'

const maxTiles = 24

interface MapPanelProps {
  board: Board
  alarms: readonly Alarm[]
  focus: Alarm | undefined
  controls: BoardControls | undefined
}

export function MapPanel({ board, alarms, focus, controls }: MapPanelProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { figures, trail, organisationId, dutyOfficeId } = board
  const [figure] = figures
  const areaCode = trail.at(-1)?.code
  const regions = board.regions.map((region, n) => {
    const part = figure?.byRegion[n] ?? { value: null }
    const { digits = '', unit = '' } = figure ? formatBoardFigure(part, figure.metric, language) : {}
    return { ...region, value: part.value, text: `${digits}${/^[a-z]{2}/.test(unit) ? ' ' : ''}${unit}` }
  })
  // Warnings would crowd the other boards' maps.
  const mapped = board.key === 'command' ? alarms : alarms.filter(({ kind }) => kind === 'INCIDENT')
  const regionOf = (alarm: Alarm) =>
    regions.find(({ areaCode: code }) => code !== null && alarm.areaCode.startsWith(code.replace(/(0{8}|0{6}|0{3})$/, '')))
  // A region gets one marker, that of its most severe alarm, so that its label stays readable.
  const markers = mapped.filter(
    (alarm) => regionOf(alarm) === undefined || mapped.find((other) => regionOf(other) === regionOf(alarm)) === alarm,
  )
  const alarmed = new Set(markers.map(regionOf))
  const areas = regions.flatMap((region) =>
    region.areaCode === null ? [] : [{ ...region, code: region.areaCode, isAlarmed: alarmed.has(region) }],
  )
  const remainder = figure ? remainderOf(figure, figure.byRegion, figure.metric) : 0
  const tiles = regions.filter((region) => region.areaCode === null)
  const title = figure && regions.length > 0 ? t('boards.distribution', { name: t(figure.metric.label) }) : placeName(board.placeName)
  const actOn = (id: string | null, label: string) =>
    controls &&
    id !== null && (
      <button type="button" onClick={() => controls.act({ kind: 'UNIT', id })}>
        {label}
      </button>
    )
  return (
    <section className="board-panel map-panel" aria-label={title}>
      <header>
        <h2>{title}</h2>
        {actOn(dutyOfficeId, t('boards.dutyOffice'))}
        {actOn(organisationId, t('boards.committee'))}
        {controls && organisationId !== null && <ScreenLink to={`/o/${organisationId}`}>{t('boards.meetings')}</ScreenLink>}
      </header>
      {areaCode !== undefined && (
        <div className="map-frame">
          <AreaMap<Alarm & { name: string }>
            label={placeName(board.placeName)}
            areaCode={areaCode}
            regions={areas}
            markers={markers.map((alarm) => ({ ...alarm, name: `${placeName(alarm.areaName)} ${t(alarm.title)}` }))}
            onRegion={controls?.openArea}
            onMarker={controls && (({ kind, id }) => controls.act({ kind, id }))}
          />
        </div>
      )}
      {tiles.length > 0 && (
        <ul className="unit-tiles">
          {tiles.slice(0, maxTiles).map(({ organisationId: id, name, text }) => (
            <li key={id}>
              {controls ? <ScreenLink to={`/o/${id}`}>{placeName(name)}</ScreenLink> : placeName(name)}
              <b>{text}</b>
              {actOn(id, t('boards.act'))}
            </li>
          ))}
        </ul>
      )}
      {figure && remainder > 0 && (
        <p className="answer-note">
          {t(figureLabels.remainder)} <b>{formatValue(remainder, figure.metric.format)}</b> {unitOf(figure.metric, language)}
        </p>
      )}
      {figure?.byRegion.some(({ isHidden }) => isHidden) && <p className="answer-note">{t('boards.someHidden')}</p>}
      {tiles.length > maxTiles && <p className="answer-note">{t('charts.omitted', { count: tiles.length - maxTiles })}</p>}
      {areaCode === undefined && tiles.length === 0 && <p className="answer-none">{t('screen.map.empty')}</p>}
      {focus && (
        <div className="alarm-focus" role="status">
          <b>{t(incidentLevels.words[focus.level])}</b>
          <strong>{t(focus.title)}</strong>
          <AlarmFacts alarm={focus} now={board.asOf} />
        </div>
      )}
    </section>
  )
}
