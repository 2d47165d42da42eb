/** Form for the scheduling constraints. If no schedule fits, it shows the reason and offers possible fixes as buttons. */
import { Button, Input } from 'antd'
import { useState } from 'react'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { putSchedule } from '#contract/appraisal/panels'
import { addDays, isWorkingDay } from '#rules'
import { formatMonthDay } from '../../../../shared/dates.ts'
import { useLanguage } from '../../../../shared/i18n.ts'
import { useT } from '../../../../shared/appraisal/assessments/panels/translations.ts'
import { useAction } from '../../../../shared/query.ts'
import { DayField } from '../../../ui/field/DayField.tsx'
import { Field } from '../../../ui/field/Field.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { Fields } from '../../../ui/form/Fields.tsx'
import { NumberField } from '../../../ui/field/NumberField.tsx'
import { TimeField } from '../../../ui/field/TimeField.tsx'
import { useToday } from '../../../ui/field/today.ts'
import type { PanelsProps } from './WithPanels.tsx'

type Body = BodyOf<typeof putSchedule>

const defaultConstraints = {
  hours: [
    { from: '08:30', until: '12:00' },
    { from: '14:00', until: '17:30' },
  ],
  reading: 30,
  talk: 60,
  pause: 15,
  rooms: 4,
}

export const formerMethodsOf = ({ hours }: PanelsProps['held']): Body['former'] =>
  hours?.former.map(({ how, days, experts }) => ({ how, days, experts })) ?? []

const workingDayFrom = (day: string, county: string): string => (isWorkingDay(day, county) ? day : workingDayFrom(addDays(day, 1), county))

export function ScheduleConstraintsForm({ params, held, onDone }: PanelsProps & { onDone: () => void }) {
  const t = useT()
  const language = useLanguage()
  const today = useToday()
  const { run, busy, problem } = useAction(putSchedule)
  const [frame, setFrame] = useState<Body['frame']>(
    held.frame ?? { ...defaultConstraints, days: [workingDayFrom(addDays(today, 7), held.county)] },
  )
  const [former, setFormer] = useState(formerMethodsOf(held))
  const [obstacle, setObstacle] = useState<ReturnsOf<typeof putSchedule>['obstacle']>(null)
  const { days, hours } = frame
  function solve(next: Body['frame']) {
    setFrame(next)
    run({ params, body: { frame: next, former } }).then(
      (found) => (found.obstacle ? setObstacle(found.obstacle) : onDone()),
      () => setObstacle(null),
    )
  }
  const changeFormer = (n: number, part: Partial<Body['former'][number]>) =>
    setFormer(former.map((each, at) => (at === n ? { ...each, ...part } : each)))
  return (
    <form
      className="card panels-form"
      onSubmit={(event) => {
        event.preventDefault()
        solve(frame)
      }}
    >
      <h2>{t('panels.frame.title', { units: held.units.length })}</h2>
      <div className="frame-row">
        {days.map((day, n) => (
          // oxlint-disable-next-line react/no-array-index-key -- the field stays while its day changes
          <Field key={n} label={t('panels.frame.day', { n: n + 1 })}>
            <DayField
              value={day}
              onDay={(next) => setFrame({ ...frame, days: days.flatMap((each, at) => (at === n ? (next ?? []) : each)) })}
            />
          </Field>
        ))}
        <Button onClick={() => setFrame({ ...frame, days: [...days, workingDayFrom(addDays(days.at(-1) ?? today, 1), held.county)] })}>
          {t('panels.frame.addDay')}
        </Button>
        {days.length > 1 && (
          <Button onClick={() => setFrame({ ...frame, days: days.slice(0, -1) })}>
            {t('panels.frame.dropDay', { day: formatMonthDay(days.at(-1) ?? today, language) })}
          </Button>
        )}
      </div>
      <div className="frame-row">
        {hours.flatMap((part, n) =>
          (['from', 'until'] as const).map((end) => (
            <Field
              key={`${n}${end}`}
              label={t(`panels.frame.${end}`, { part: t(n === 0 ? 'panels.away.morning' : 'panels.away.afternoon') })}
            >
              <TimeField
                value={part[end]}
                onTime={(time) => setFrame({ ...frame, hours: hours.map((each) => (each === part ? { ...part, [end]: time } : each)) })}
              />
            </Field>
          )),
        )}
      </div>
      <div className="frame-row">
        <Fields
          value={frame}
          change={(part) => setFrame({ ...frame, ...part })}
          error={() => undefined}
          fields={{
            reading: { type: 'count', label: t('panels.frame.reading'), most: 120 },
            talk: { type: 'count', label: t('panels.frame.talk'), most: 240 },
            pause: { type: 'count', label: t('panels.frame.pause'), most: 60 },
            rooms: { type: 'count', label: t('panels.frame.rooms'), most: 20 },
          }}
        />
      </div>
      {former.map((each, n) => (
        // oxlint-disable-next-line react/no-array-index-key -- the fields stay while their words change
        <div key={n} className="frame-row">
          <Field label={t('panels.frame.how')}>
            <Input value={each.how} maxLength={30} onChange={({ target }) => changeFormer(n, { how: target.value })} />
          </Field>
          <Field label={t('panels.frame.days')}>
            <NumberField min={1} max={90} precision={0} value={each.days} onChange={(value) => changeFormer(n, { days: value ?? 1 })} />
          </Field>
          <Field label={t('panels.frame.experts')}>
            <NumberField
              min={1}
              max={500}
              precision={0}
              value={each.experts}
              onChange={(value) => changeFormer(n, { experts: value ?? 1 })}
            />
          </Field>
          <Button onClick={() => setFormer(former.filter((other) => other !== each))}>{t('panels.frame.dropFormer')}</Button>
        </div>
      ))}
      {former.length < 4 && (
        <button
          type="button"
          className="link"
          onClick={() =>
            setFormer([
              ...former,
              { how: '', days: 1, experts: new Set(held.units.flatMap(({ seats }) => seats.map(({ accountId }) => accountId))).size },
            ])
          }
        >
          {t('panels.frame.addFormer')}
        </button>
      )}
      {obstacle && (
        <div className="inset late-edge" role="alert">
          <p>
            <b>{t('panels.frame.cannot')}</b> {t(obstacle.sentence)}
          </p>
          <p className="quiet">{t(obstacle.helps.length > 0 ? 'panels.frame.helps' : 'panels.frame.noHelp')}</p>
          <div className="buttons">
            {obstacle.helps.map(({ sentence, frame: helped }) =>
              helped ? (
                <Button key={sentence.zh} onClick={() => solve(helped)}>
                  {t(sentence)}
                </Button>
              ) : (
                <span key={sentence.zh}>{t(sentence)}</span>
              ),
            )}
          </div>
        </div>
      )}
      <FormError problem={problem} />
      <div className="buttons">
        <Button type="primary" htmlType="submit" loading={busy}>
          {t('panels.frame.act')}
        </Button>
        {held.hours && <Button onClick={onDone}>{t('panels.back')}</Button>}
      </div>
    </form>
  )
}
