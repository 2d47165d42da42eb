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
import { useFormValues } from '../../../../shared/questions.ts'
import { EditConflict } from '../../../../shared/form/EditConflict.tsx'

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

/** @param onSend must keep the form open, even if a colleague has generated the first schedule meanwhile */
export function ScheduleConstraintsForm({ params, held, onSend, onDone }: PanelsProps & { onSend: () => void; onDone: () => void }) {
  const t = useT()
  const language = useLanguage()
  const today = useToday()
  const { run, busy, problem } = useAction(putSchedule)
  const edit = useFormValues({
    ...(held.frame ?? { ...defaultConstraints, days: [workingDayFrom(addDays(today, 7), held.county)] }),
    former: formerMethodsOf(held),
    version: held.scheduleVersion,
  })
  const { former, version, ...frame } = edit.value
  const setFormer = (next: Body['former']) => edit.change({ former: next })
  const [obstacle, setObstacle] = useState<ReturnsOf<typeof putSchedule>['obstacle']>(null)
  const { days, hours } = frame
  function solve(next: Body['frame']) {
    edit.change(next)
    onSend()
    run({ params, body: { frame: next, former, version } }).then(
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
            <DayField value={day} onDay={(next) => edit.change({ days: days.flatMap((each, at) => (at === n ? (next ?? []) : each)) })} />
          </Field>
        ))}
        <Button onClick={() => edit.change({ days: [...days, workingDayFrom(addDays(days.at(-1) ?? today, 1), held.county)] })}>
          {t('panels.frame.addDay')}
        </Button>
        {days.length > 1 && (
          <Button onClick={() => edit.change({ days: days.slice(0, -1) })}>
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
                onTime={(time) => edit.change({ hours: hours.map((each) => (each === part ? { ...part, [end]: time } : each)) })}
              />
            </Field>
          )),
        )}
      </div>
      <div className="frame-row">
        <Fields
          value={edit.value}
          change={edit.change}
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
      <EditConflict
        edit={edit}
        problem={problem}
        labels={{
          days: { label: t('panels.frame.dates'), format: (all) => all.map((day) => formatMonthDay(day, language)).join('\n') },
          hours: { label: t('panels.frame.hours'), format: (all) => all.map(({ from, until }) => `${from}–${until}`).join('\n') },
          reading: t('panels.frame.reading'),
          talk: t('panels.frame.talk'),
          pause: t('panels.frame.pause'),
          rooms: t('panels.frame.rooms'),
          former: {
            label: t('panels.frame.how'),
            format: (all) =>
              all
                .map(
                  (each) => `${each.how} · ${t('panels.hours.days', { count: each.days })} · ${t('panels.frame.experts')} ${each.experts}`,
                )
                .join('\n'),
          },
        }}
      >
        <FormError problem={problem} />
      </EditConflict>
      <div className="buttons">
        <Button type="primary" htmlType="submit" loading={busy}>
          {t('panels.frame.act')}
        </Button>
        {held.hours && <Button onClick={onDone}>{t('panels.back')}</Button>}
      </div>
    </form>
  )
}
