/** One shift: its people, its form, its swap and its deletion. */
import { Button } from 'antd'
import { type ReactElement, Suspense, useState } from 'react'
import { deleteShift, type DutyPerson, putShift, type Shift, type ShiftPeriod, shiftPeriods } from '#contract/command/roster'
import { openCase } from '#contract/core/cases'
import { formatHours, maySwap, swapRequestOf } from '../../../shared/command/roster/shifts.ts'
import { CallButton } from '../../../shared/core/rooms/lazy.ts'
import { formatDate } from '../../../shared/dates.ts'
import { newId } from '../../../shared/device.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useToday } from '../../ui/field/today.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { useToast } from '../../ui/toast.tsx'
import { hasUnlinkedName, isRunning } from './Calendar.tsx'
import { PeopleField, type Roster, toPeople, toValues } from './PeopleField.tsx'

export function ShiftPane({ shift, roster, onClose }: { shift: Shift; roster: Roster; onClose: () => void }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { me, post } = useSession()
  const today = useToday()
  const remove = useAction(deleteShift)
  const [step, setStep] = useState<'edit' | 'swap' | 'delete'>()
  const back = () => setStep(undefined)
  if (step === 'edit') return <ShiftForm unitId={shift.unitId} roster={roster} day={shift.day} shift={shift} onClose={back} />
  const warns = hasUnlinkedName(shift, today)
  const nameOf = ({ name, accountId }: DutyPerson) => (warns && accountId === null ? t('dutyRoster.noAccountName', { name }) : name)
  return (
    <div className="stack">
      <DescriptionList
        facts={[
          [t('dutyRoster.day'), formatDate(shift.day, language)],
          [t('dutyRoster.hours'), formatHours(shift)],
          [t('dutyRoster.officer'), shift.officers.map(nameOf).join('、')],
          shift.deputy !== null && [t('dutyRoster.deputy'), nameOf(shift.deputy)],
          shift.leader !== null && [t('dutyRoster.leader'), nameOf(shift.leader)],
          [t('dutyRoster.phone'), shift.phone],
          shift.above !== '' && [t('dutyRoster.above'), shift.above],
        ]}
      />
      {warns && <p className="note">{t('dutyRoster.noAccountHint')}</p>}
      <Suspense>{isRunning(shift) && <CallButton organisationId={shift.unitId} shiftId={shift.id} />}</Suspense>
      {step === undefined && (
        <div className="buttons">
          {shift.unitId === post?.organisationId && maySwap(shift, me.accountId) && (
            <Button type="primary" onClick={() => setStep('swap')}>
              {t('dutyRoster.swap.title')}
            </Button>
          )}
          <Button onClick={() => setStep('edit')}>{t('dutyRoster.edit')}</Button>
          <Button onClick={() => setStep('delete')}>{t('dutyRoster.delete')}</Button>
        </div>
      )}
      {step === 'swap' && <SwapForm shift={shift} onClose={back} />}
      {step === 'delete' && (
        <ConfirmPanel
          label={t('dutyRoster.delete')}
          submitLabel={t('dutyRoster.delete')}
          cancelLabel={t('console.cancel')}
          busy={remove.busy}
          onConfirm={() => void remove.run({ params: { organisationId: shift.unitId, shiftId: shift.id } }).then(onClose, () => {})}
          onCancel={back}
        >
          <p>{t('dutyRoster.deleteEffect')}</p>
          <FormError problem={remove.problem} />
        </ConfirmPanel>
      )}
    </div>
  )
}

function SwapForm({ shift, onClose }: { shift: Shift; onClose: () => void }): ReactElement {
  const t = useT()
  const toast = useToast()
  const action = useAction(openCase)
  const [caseId] = useState(newId)
  const draft = useDraft(`swap.${shift.id}`, { wish: '' })
  return (
    <Form
      draft={draft}
      action={action}
      fields={{
        wish: { type: 'text', longest: 200, lines: 2, wide: true, label: t('dutyRoster.swap.wish'), hint: t('dutyRoster.swap.hint') },
      }}
      submitLabel={t('dutyRoster.swap.submit')}
      onSend={({ wish }) => action.run({ params: { organisationId: shift.unitId, caseId }, body: swapRequestOf(shift, wish) })}
      onDone={() => {
        toast(t('dutyRoster.swap.sent'))
        onClose()
      }}
      onLeave={onClose}
    />
  )
}

const usualHours = { DAY: ['08:00', '20:00'], NIGHT: ['20:00', '08:00'], FULL: ['08:00', '08:00'] } as const

interface ShiftFormProps {
  unitId: string
  roster: Roster
  day: string
  /** Absent for a new shift. */
  shift?: Shift
  onClose: () => void
}

export function ShiftForm({ unitId, roster: { staff, shifts }, day, shift, onClose }: ShiftFormProps): ReactElement {
  const t = useT()
  const toast = useToast()
  const action = useAction(putShift)
  const [shiftId] = useState(() => shift?.id ?? newId())
  /** The unit's own hours for a period, if it has such a shift. */
  function timesOf(period: ShiftPeriod) {
    const { start, end } = shifts.findLast((each) => each.period === period) ?? { start: usualHours[period][0], end: usualHours[period][1] }
    return { period, start, end }
  }
  const isMissing = (period: ShiftPeriod) => !shifts.some((each) => each.day === day && each.period === period)
  const like = shift ?? shifts.findLast((each) => each.day <= day)
  const draft = useDraft(`shift.${unitId}.${shift?.id ?? day}`, {
    day,
    ...(shift
      ? { period: shift.period, start: shift.start, end: shift.end }
      : timesOf(shifts.map(({ period }) => period).find(isMissing) ?? 'DAY')),
    officers: toValues(shift?.officers ?? [], staff),
    deputy: toValues([shift?.deputy], staff),
    leader: toValues([like?.leader], staff),
    phone: like?.phone ?? '',
    above: like?.above ?? '',
    version: shift?.version,
  })
  const people = (name: 'officers' | 'deputy' | 'leader', label: string, maxCount: number) => {
    const field = (
      <PeopleField staff={staff} value={draft.value[name]} onChange={(values) => draft.change({ [name]: values.slice(-maxCount) })} />
    )
    const format = (values: string[]) =>
      toPeople(values, staff)
        .map((person) => person.name)
        .join('、')
    return { type: 'own', label, field, format } as const
  }
  return (
    <Form
      draft={draft}
      action={action}
      fields={{
        day: { type: 'day', needed: true, label: t('dutyRoster.day') },
        period: { type: 'one of', options: shiftPeriods, label: t('dutyRoster.period'), also: (period) => timesOf(period as ShiftPeriod) },
        start: { type: 'time', label: t('dutyRoster.start') },
        end: { type: 'time', label: t('dutyRoster.end'), hint: t('dutyRoster.endHint') },
        officers: { ...people('officers', t('dutyRoster.officer'), 5), wide: true, hint: t('dutyRoster.peopleHint') },
        deputy: people('deputy', t('dutyRoster.deputyOptional'), 1),
        leader: people('leader', t('dutyRoster.leader'), 1),
        phone: { type: 'text', longest: 60, label: t('dutyRoster.phone') },
        above: { type: 'text', longest: 200, label: t('dutyRoster.aboveOptional') },
      }}
      ready={draft.value.officers.length > 0 && draft.value.leader.length > 0}
      submitLabel={t('console.save')}
      onSend={({ officers, deputy, leader, ...rest }) =>
        action.run({
          params: { organisationId: unitId, shiftId },
          body: {
            ...rest,
            officers: toPeople(officers, staff),
            deputy: toPeople(deputy, staff)[0] ?? null,
            leader: toPeople(leader, staff)[0] ?? { name: '' },
          },
        })
      }
      onDone={() => {
        toast(t('dutyRoster.saved'))
        onClose()
      }}
      onLeave={onClose}
    />
  )
}
