/**
 * Assessment schedule (考核日程) as a grid of times and rooms. When a session is selected, each other slot shows whether the session fits
 * there. A click moves the session or swaps the two.
 */
import { Button } from 'antd'
import { useState } from 'react'
import { Link } from 'wouter'
import { sessionStates } from '#contract/appraisal/assessments'
import { announceSchedule, getSchedulePaper, moveSessions, putSchedule, putUnitAway } from '#contract/appraisal/panels'
import { clashes, scheduleAround, startsOf } from '#rules'
import { callForFile } from '../../../../shared/client.ts'
import { dayOf, showDay, timeOf } from '../../../../shared/dates.ts'
import { useLanguage } from '../../../../shared/i18n.ts'
import { AwayTimes, Hours } from '../../../../shared/appraisal/assessments/panels/parts.tsx'
import { useT } from '../../../../shared/appraisal/assessments/panels/translations.ts'
import { useAction } from '../../../../shared/query.ts'
import { Empty } from '../../../../shared/states.tsx'
import { useFile } from '../../../../shared/download.ts'
import { Field, FormError } from '../../../ui/field/Field.tsx'
import { MomentField } from '../../../ui/field/MomentField.tsx'
import { useAddress } from '../../../ui/address.ts'
import { useUndo } from '../../../ui/undo.tsx'
import { SplitView } from '../../../ui/list/SplitView.tsx'
import { formerOf, FrameForm } from './FrameForm.tsx'
import { type Held, type Props, type Unit, WithPanels } from './held.tsx'

type Planned = Props & { frame: NonNullable<Held['frame']> }
interface Move {
  unitId: string
  room: number
  start: string
}

export const SchedulePage = () => <WithPanels>{(props) => <Whole {...props} />}</WithPanels>

const placeOf = ({ unitId, planned }: Unit): Move[] => (planned ? [{ unitId, ...planned }] : [])
const isTold = ({ planned, announced }: Unit) => planned?.start === announced?.start && planned?.room === announced?.room

function Whole(props: Props) {
  const { held, params, assessment } = props
  const t = useT()
  const tell = useUndo()
  const address = useAddress()
  const moving = useAction(moveSessions)
  const [framing, setFraming] = useState(false)
  const { frame, units, hours } = held
  if (units.length === 0 || units.some(({ panel }) => panel === null))
    return (
      <Empty text={t('panels.schedule.drawFirst')}>
        <Link href={`/panels?assessment=${assessment.id}`}>{t('panels.draw.act')}</Link>
      </Empty>
    )
  if (frame === null || framing || units.some(({ planned }) => planned === null))
    return <FrameForm {...props} onDone={() => setFraming(false)} />
  const chosen = units.find(({ unitId }) => unitId === address.get('unit'))
  const choose = (unit: string | undefined) => address.set({ unit })
  const send = (moves: Move[]) => moving.run({ params, body: { moves } })
  function move(moves: Move[]) {
    const before = units.filter(({ unitId }) => moves.some((each) => each.unitId === unitId)).flatMap(placeOf)
    send(moves).then(
      () => tell(t('panels.schedule.moved'), () => void send(before).catch(() => {})),
      () => {},
    )
  }
  return (
    <SplitView
      onClose={() => choose(undefined)}
      record={chosen ? { key: chosen.unitId, title: chosen.name, body: <UnitRecord {...props} unit={chosen} onMove={move} /> } : null}
      list={
        <div className="stack panels-page">
          <Acts {...props} frame={frame} onFrame={() => setFraming(true)} />
          <FormError problem={moving.problem} />
          <Grid {...props} frame={frame} chosen={chosen} onChoose={choose} onMove={move} />
          {hours && (
            <section className="card">
              <h2>{t('panels.hours.title')}</h2>
              <Hours hours={hours} />
            </section>
          )}
        </div>
      }
    />
  )
}

function Acts({ params, held, frame, assessment, onFrame }: Planned & { onFrame: () => void }) {
  const t = useT()
  const tell = useUndo()
  const [announcing, solving] = [useAction(announceSchedule), useAction(putSchedule)]
  const { take, taking, problem } = useFile<true>(() => callForFile(getSchedulePaper, { params }))
  const { units } = held
  const untold = units.filter((unit) => !isTold(unit)).length
  const isFirst = units.every(({ announced }) => announced === null)
  const announce = () =>
    announcing.run({ params, body: {} }).then(
      ({ sessions }) => tell(t('panels.schedule.announced', { count: sessions })),
      () => {},
    )
  const mend = () =>
    solving.run({ params, body: { frame, former: formerOf(held) } }).then(
      ({ obstacle }) => tell(t(obstacle?.sentence ?? 'panels.schedule.mended')),
      () => {},
    )
  return (
    <>
      <div className="buttons">
        {untold > 0 && (
          <Button type="primary" loading={announcing.busy} disabled={held.clashes.length > 0} onClick={() => void announce()}>
            {t(isFirst ? 'panels.schedule.announce' : 'panels.schedule.announceChanges', { count: untold })}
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
          <Button loading={solving.busy} onClick={() => void mend()}>
            {t('panels.schedule.mend')}
          </Button>
        </div>
      )}
    </>
  )
}

type GridProps = Planned & { chosen: Unit | undefined; onChoose: (unitId: string | undefined) => void; onMove: (moves: Move[]) => void }

function Grid({ held, frame, chosen, onChoose, onMove }: GridProps) {
  const t = useT()
  const language = useLanguage()
  const { units, experts, county } = held
  const placed = units.flatMap(placeOf)
  const starts = [
    ...new Set([...startsOf(frame, county).map((start) => new Date(start).toISOString()), ...placed.map(({ start }) => start)]),
  ].toSorted()
  const rooms = Array.from({ length: Math.max(frame.rooms, ...placed.map(({ room }) => room)) }, (_, n) => n + 1)
  const around = scheduleAround(frame, county, units, experts)

  /** Returns the moves that put the selected session in this slot, and the first clash they would cause. */
  function tryAt(room: number, start: string, there: readonly Unit[]) {
    if (chosen?.state !== 'WAITING' || !chosen.planned || there.some((unit) => unit === chosen || unit.state !== 'WAITING'))
      return undefined
    const from = chosen.planned
    const moves = [{ unitId: chosen.unitId, room, start }, ...there.slice(0, 1).map(({ unitId }) => ({ unitId, ...from }))]
    const then = placed.map((each) => moves.find(({ unitId }) => unitId === each.unitId) ?? each)
    const found = clashes(
      around,
      then.map((each) => ({ ...each, start: Date.parse(each.start) })),
    )
    return { moves, clash: found.find(({ unitIds }) => moves.some(({ unitId }) => unitIds.includes(unitId))) }
  }

  function cell(room: number, start: string) {
    const there = units.filter(({ planned }) => planned?.room === room && planned.start === start)
    const tried = tryAt(room, start, there)
    return (
      <td key={room}>
        {there.map((unit) => {
          const clashing = held.clashes.some(({ unitIds }) => unitIds.includes(unit.unitId))
          const stands = clashing ? 'clashes' : unit.announced && !isTold(unit) ? 'changed' : unit.confirmed ? 'comes' : undefined
          return (
            <button
              key={unit.unitId}
              type="button"
              className="slot"
              data-tone={clashing ? 'late' : undefined}
              aria-pressed={unit === chosen}
              onClick={() => onChoose(unit === chosen ? undefined : unit.unitId)}
            >
              <b>{unit.name}</b>
              <small>
                {t('panels.panel', { panel: unit.panel })}
                {unit.state === 'WAITING'
                  ? stands && ` · ${t(`panels.schedule.stands.${stands}`)}`
                  : ` · ${t(sessionStates.words[unit.state])}`}
              </small>
            </button>
          )
        })}
        {tried && (
          <button
            type="button"
            className="slot-try"
            data-tone={tried.clash ? 'late' : 'accent'}
            title={tried.clash && t(tried.clash.sentence)}
            onClick={() => onMove(tried.moves)}
          >
            {t(
              tried.clash
                ? `panels.schedule.would.${tried.clash.what}`
                : there.length > 0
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
      <caption>{showDay(day, language)}</caption>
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

function UnitRecord({ params, held, unit, onMove }: Props & { unit: Unit; onMove: (moves: Move[]) => void }) {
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
          <AwayTimes
            away={away}
            days={held.frame?.days ?? []}
            busy={busy}
            onAway={(next) => void run({ params: { ...params, unitId }, body: { away: next } }).catch(() => {})}
          />
          <FormError problem={problem} />
        </>
      )}
    </div>
  )
}
