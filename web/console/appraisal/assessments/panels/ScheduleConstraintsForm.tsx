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
import { NumberField } from '../../../ui/field/NumberField.tsx'
import { TimeField } from '../../../ui/field/TimeField.tsx'
import { useToday } from '../../../ui/field/today.ts'
import type { PanelsProps } from './WithPanels.tsx'
import { Form } from '../../../ui/field/Form.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'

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
  const solving = useAction(putSchedule)
  const edit = useDraft(`schedule.${params.assessmentId}`, {
    ...(held.frame ?? { ...defaultConstraints, days: [workingDayFrom(addDays(today, 7), held.county)] }),
    former: formerMethodsOf(held),
    version: held.scheduleVersion,
  })
  const { former, version, ...frame } = edit.value
  const setFormer = (next: Body['former']) => edit.change({ former: next })
  const [obstacle, setObstacle] = useState<ReturnsOf<typeof putSchedule>['obstacle']>(null)
  const { days, hours } = frame
  async function solve(next: Body['frame']): Promise<void> {
    edit.change(next)
    onSend()
    setObstacle(null)
    const found = await solving.run({ params, body: { frame: next, former, version } })
    if (found.obstacle) return setObstacle(found.obstacle)
    edit.clear()
    onDone()
  }
  const formerError = (n: number, name: string) => solving.problem?.of(`body.former.${n}.${name}`)
  const changeFormer = (n: number, part: Partial<Body['former'][number]>) =>
    setFormer(former.map((each, at) => (at === n ? { ...each, ...part } : each)))
  const countField = (name: 'reading' | 'talk' | 'pause' | 'rooms', most: number) =>
    ({ type: 'count', label: t(`panels.frame.${name}`), most, sentAs: `frame.${name}` }) as const
  const times = (
    <>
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
    </>
  )
  return (
    <Form
      className="card panels-form"
      layout="compact"
      draft={edit}
      keepsDraft
      intro={times}
      fields={{
        reading: countField('reading', 120),
        talk: countField('talk', 240),
        pause: countField('pause', 60),
        rooms: countField('rooms', 20),
      }}
      toldBelow={{ former: t('panels.frame.how') }}
      conflictLabels={{
        days: { label: t('panels.frame.dates'), format: (all) => all.map((day) => formatMonthDay(day, language)).join('\n') },
        hours: { label: t('panels.frame.hours'), format: (all) => all.map(({ from, until }) => `${from}–${until}`).join('\n') },
        former: {
          label: t('panels.frame.how'),
          format: (all) =>
            all
              .map((each) => `${each.how} · ${t('panels.hours.days', { count: each.days })} · ${t('panels.frame.experts')} ${each.experts}`)
              .join('\n'),
        },
      }}
      action={solving}
      submitLabel={t('panels.frame.act')}
      leaveLabel={t('panels.back')}
      onSend={() => solve(frame)}
      onLeave={held.hours ? onDone : undefined}
    >
      {former.map((each, n) => (
        // oxlint-disable-next-line react/no-array-index-key -- the fields stay while their words change
        <div key={n} className="frame-row">
          <Field label={t('panels.frame.how')} error={formerError(n, 'how')}>
            <Input value={each.how} maxLength={30} onChange={({ target }) => changeFormer(n, { how: target.value })} />
          </Field>
          <Field label={t('panels.frame.days')} error={formerError(n, 'days')}>
            <NumberField min={1} max={90} precision={0} value={each.days} onChange={(value) => changeFormer(n, { days: value ?? 1 })} />
          </Field>
          <Field label={t('panels.frame.experts')} error={formerError(n, 'experts')}>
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
                <Button key={sentence.zh} onClick={() => void solve(helped).catch(() => {})}>
                  {t(sentence)}
                </Button>
              ) : (
                <span key={sentence.zh}>{t(sentence)}</span>
              ),
            )}
          </div>
        </div>
      )}
    </Form>
  )
}
