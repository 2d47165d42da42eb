/**
 * Assessment schedule (考核日程) as a grid of times and rooms. When a session is selected, each other slot shows whether the session fits
 * there. A click moves the session or swaps the two.
 */
import { Button } from 'antd'
import { useState } from 'react'
import { Link } from 'wouter'
import { sessionStates } from '#contract/appraisal/assessments'
import { announceSchedule, getSchedulePaper, moveSessions, putSchedule, putUnitAway } from '#contract/appraisal/panels'
import { findScheduleClashes, buildScheduleContext, listSessionStarts } from '#rules'
import { callForFile } from '../../../../shared/client.ts'
import { dayOf, formatDate, timeOf } from '../../../../shared/dates.ts'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { useLanguage } from '../../../../shared/i18n.ts'
import { UnavailableTimes, ExpertHoursChart } from '../../../../shared/appraisal/assessments/panels/parts.tsx'
import { useT } from '../../../../shared/appraisal/assessments/panels/translations.ts'
import { useAction } from '../../../../shared/query.ts'
import { Empty } from '../../../../shared/states.tsx'
import { useFileDownload } from '../../../../shared/download.ts'
import { Field } from '../../../ui/field/Field.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { MomentField } from '../../../ui/field/MomentField.tsx'
import { useUrlState } from '../../../ui/urls.ts'
import { useToast } from '../../../ui/toast.tsx'
import { SplitView } from '../../../ui/list/SplitView.tsx'
import { formerMethodsOf, ScheduleConstraintsForm } from './ScheduleConstraintsForm.tsx'
import { type PanelsData, type PanelsProps, type PanelUnit, WithPanels } from './WithPanels.tsx'

type ScheduledProps = PanelsProps & { frame: NonNullable<PanelsData['frame']> }
interface Move {
  unitId: string
  room: number
  start: string
}

export const SchedulePage = () => <WithPanels>{(props) => <ScheduleContent {...props} />}</WithPanels>

const plannedSlotOf = ({ unitId, planned }: PanelUnit): Move[] => (planned ? [{ unitId, ...planned }] : [])
const isAnnounced = ({ planned, announced }: PanelUnit) => planned?.start === announced?.start && planned?.room === announced?.room

function ScheduleContent(props: PanelsProps) {
  const { held, params, assessment } = props
  const t = useT()
  const toast = useToast()
  const address = useUrlState()
  const moving = useAction(moveSessions)
  const [isEditingConstraints, setEditingConstraints] = useState(false)
  const { frame, units, hours } = held
  if (units.length === 0 || units.some(({ panel }) => panel === null))
    return (
      <Empty text={t('panels.schedule.drawFirst')}>
        <Link href={`/panels?assessment=${assessment.id}`}>{t('panels.draw.act')}</Link>
      </Empty>
    )
  if (frame === null || isEditingConstraints || units.some(({ planned }) => planned === null))
    return <ScheduleConstraintsForm {...props} onSend={() => setEditingConstraints(true)} onDone={() => setEditingConstraints(false)} />
  const chosen = units.find(({ unitId }) => unitId === address.get('unit'))
  const choose = (unit: string | undefined) => address.set({ unit })
  const send = (moves: Move[]) => moving.run({ params, body: { moves } })
  function move(moves: Move[]) {
    const before = units.filter(({ unitId }) => moves.some((each) => each.unitId === unitId)).flatMap(plannedSlotOf)
    send(moves).then(
      () => toast(t('panels.schedule.moved'), () => void send(before).catch(() => {})),
      () => {},
    )
  }
  return (
    <SplitView
      onClose={() => choose(undefined)}
      record={
        chosen ? { key: chosen.unitId, title: placeName(chosen.name), body: <UnitDetail {...props} unit={chosen} onMove={move} /> } : null
      }
      list={
        <div className="stack panels-page">
          <ScheduleActions {...props} frame={frame} onFrame={() => setEditingConstraints(true)} />
          <FormError problem={moving.problem} />
          <ScheduleGrid {...props} frame={frame} chosen={chosen} onChoose={choose} onMove={move} />
          {hours && (
            <section className="card">
              <h2>{t('panels.hours.title')}</h2>
              <ExpertHoursChart hours={hours} />
            </section>
          )}
        </div>
      }
    />
  )
}

function ScheduleActions({ params, held, frame, assessment, onFrame }: ScheduledProps & { onFrame: () => void }) {
  const t = useT()
  const toast = useToast()
  const [announcing, solving] = [useAction(announceSchedule), useAction(putSchedule)]
  const { take, taking, problem } = useFileDownload<true>(() => callForFile(getSchedulePaper, { params }))
  const { units } = held
  const unannouncedCount = units.filter((unit) => !isAnnounced(unit)).length
  const isFirst = units.every(({ announced }) => announced === null)
  const announce = () =>
    announcing.run({ params, body: {} }).then(
      ({ sessions }) => toast(t('panels.schedule.announced', { count: sessions })),
      () => {},
    )
  const resolveClashes = () =>
    solving.run({ params, body: { frame, former: formerMethodsOf(held), version: held.scheduleVersion } }).then(
      ({ obstacle }) => toast(t(obstacle?.sentence ?? 'panels.schedule.mended')),
      () => {},
    )
  return (
    <>
      <div className="buttons">
        {unannouncedCount > 0 && (
          <Button type="primary" loading={announcing.busy} disabled={held.clashes.length > 0} onClick={() => void announce()}>
            {t(isFirst ? 'panels.schedule.announce' : 'panels.schedule.announceChanges', { count: unannouncedCount })}
          </Button>
        )}
        {assessment.state !== 'CLOSED' && <Button onClick={onFrame}>{t('panels.schedule.frame')}</Button>}
        <Button loading={taking === true} onClick={() => take(true)}>
          {t('panels.schedule.pdf')}
        </Button>
        <span className="quiet">
          {t('panels.schedule.length', { reading: frame.reading, talk: frame.talk })}{' '}
          {isFirst
            ? t('panels.schedule.draft')
            : t('panels.schedule.confirmed', { some: units.filter(({ confirmed }) => confirmed).length, all: units.length })}
        </span>
      </div>
      <FormError problem={announcing.problem ?? solving.problem ?? problem} />
      {held.clashes.length > 0 && (
        <div className="card late-edge" role="alert">
          <ul>
            {held.clashes.map(({ sentence, unitIds }) => (
              <li key={sentence.zh + unitIds.join()}>{t(sentence)}</li>
            ))}
          </ul>
          <Button loading={solving.busy} onClick={() => void resolveClashes()}>
            {t('panels.schedule.mend')}
          </Button>
        </div>
      )}
    </>
  )
}

type GridProps = ScheduledProps & {
  chosen: PanelUnit | undefined
  onChoose: (unitId: string | undefined) => void
  onMove: (moves: Move[]) => void
}

function ScheduleGrid({ held, frame, chosen, onChoose, onMove }: GridProps) {
  const t = useT()
  const language = useLanguage()
  const { units, experts, county } = held
  const placed = units.flatMap(plannedSlotOf)
  const starts = [
    ...new Set([...listSessionStarts(frame, county).map((start) => new Date(start).toISOString()), ...placed.map(({ start }) => start)]),
  ].toSorted()
  const rooms = Array.from({ length: Math.max(frame.rooms, ...placed.map(({ room }) => room)) }, (_, n) => n + 1)
  const around = buildScheduleContext(frame, county, units, experts)

  /** Returns the moves that put the selected session in this slot, and the first clash they would cause. */
  function previewMove(room: number, start: string, unitsInSlot: readonly PanelUnit[]) {
    if (chosen?.state !== 'WAITING' || !chosen.planned || unitsInSlot.some((unit) => unit === chosen || unit.state !== 'WAITING'))
      return undefined
    const from = chosen.planned
    const moves = [{ unitId: chosen.unitId, room, start }, ...unitsInSlot.slice(0, 1).map(({ unitId }) => ({ unitId, ...from }))]
    const afterMove = placed.map((each) => moves.find(({ unitId }) => unitId === each.unitId) ?? each)
    const found = findScheduleClashes(
      around,
      afterMove.map((each) => ({ ...each, start: Date.parse(each.start) })),
    )
    return { moves, clash: found.find(({ unitIds }) => moves.some(({ unitId }) => unitIds.includes(unitId))) }
  }

  function cell(room: number, start: string) {
    const unitsInSlot = units.filter(({ planned }) => planned?.room === room && planned.start === start)
    const preview = previewMove(room, start, unitsInSlot)
    return (
      <td key={room}>
        {unitsInSlot.map((unit) => {
          const clashing = held.clashes.some(({ unitIds }) => unitIds.includes(unit.unitId))
          const status = clashing ? 'clashes' : unit.announced && !isAnnounced(unit) ? 'changed' : unit.confirmed ? 'comes' : undefined
          return (
            <button
              key={unit.unitId}
              type="button"
              className="slot"
              data-tone={clashing ? 'late' : undefined}
              aria-pressed={unit === chosen}
              onClick={() => onChoose(unit === chosen ? undefined : unit.unitId)}
            >
              <b>{placeName(unit.name, 'short')}</b>
              <small>
                {t('panels.panel', { panel: unit.panel })}
                {unit.state === 'WAITING'
                  ? status && ` · ${t(`panels.schedule.stands.${status}`)}`
                  : ` · ${t(sessionStates.words[unit.state])}`}
              </small>
            </button>
          )
        })}
        {preview && (
          <button
            type="button"
            className="slot-try"
            data-tone={preview.clash ? 'late' : 'accent'}
            title={preview.clash && t(preview.clash.sentence)}
            onClick={() => onMove(preview.moves)}
          >
            {t(
              preview.clash
                ? `panels.schedule.would.${preview.clash.what}`
                : unitsInSlot.length > 0
                  ? 'panels.schedule.swap'
                  : 'panels.schedule.here',
            )}
            <span className="unseen">
              {' '}
              {timeOf(start)} {t('panels.room', { room })}
            </span>
          </button>
        )}
      </td>
    )
  }

  return [...new Set(starts.map((start) => dayOf(new Date(start))))].map((day) => (
    <table key={day} className="slots">
      <caption>{formatDate(day, language)}</caption>
      <thead>
        <tr>
          <th>{t('panels.schedule.time')}</th>
          {rooms.map((room) => (
            <th key={room}>{t('panels.room', { room })}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {starts
          .filter((start) => dayOf(new Date(start)) === day)
          .map((start) => (
            <tr key={start}>
              <th>{timeOf(start)}</th>
              {rooms.map((room) => cell(room, start))}
            </tr>
          ))}
      </tbody>
    </table>
  ))
}

function UnitDetail({ params, held, unit, onMove }: PanelsProps & { unit: PanelUnit; onMove: (moves: Move[]) => void }) {
  const t = useT()
  const { run, busy, problem } = useAction(putUnitAway)
  const { unitId, panel, seats, planned, away, state } = unit
  const names = seats.filter(({ recused }) => !recused).map(({ name, chairs }) => (chairs ? `${name} (${t('panels.chair')})` : name))
  return (
    <div className="stack">
      <p>
        <b>{t('panels.panel', { panel })}</b> {names.join(t('panels.and'))}
      </p>
      {state === 'WAITING' && planned && (
        <>
          <Field label={t('panels.schedule.start')} hint={t('panels.schedule.how')}>
            <MomentField value={planned.start} onMoment={(start) => onMove([{ unitId, room: planned.room, start }])} />
          </Field>
          <h3>{t('panels.away.title')}</h3>
          <UnavailableTimes
            away={away}
            days={held.frame?.days ?? []}
            busy={busy}
            onAway={(next) => void run({ params: { ...params, unitId }, body: { away: next, version: unit.awayVersion } }).catch(() => {})}
          />
          <FormError problem={problem} />
        </>
      )}
    </div>
  )
}
