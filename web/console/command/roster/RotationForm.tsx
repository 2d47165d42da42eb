/** Fills the roster from a rotation, with a preview before and an undo after. */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { putRotation, shiftPatterns, shiftPeriods, rotationOutcomes } from '#contract/command/roster'
import { undoEntries } from '#contract/directory/registers'
import type { ReturnsOf } from '#contract/operation'
import { endOfMonth } from '#rules'
import { formatOfficers } from '../../../shared/command/roster/shifts.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { dateText } from '../../ui/dates.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { DataTable } from '../../ui/list/DataTable.tsx'
import { useToast } from '../../ui/toast.tsx'
import { PeopleField, type Roster, toPeople, toValues } from './PeopleField.tsx'

type Planned = ReturnsOf<typeof putRotation>['shifts']

/** The preview is below the form's last field, and so usually out of sight. */
const scrollIntoView = (element: HTMLElement | null): void => {
  element?.scrollIntoView()
}

interface RotationFormProps {
  unitId: string
  roster: Roster
  firstDay: string
  onClose: () => void
}

export function RotationForm({ unitId, roster: { staff, shifts }, firstDay, onClose }: RotationFormProps): ReactElement {
  const t = useT()
  const action = useAction(putRotation)
  const [batchId] = useState(newId)
  const [preview, setPreview] = useState<{ of: string; shifts: Planned }>()
  const [saved, setSaved] = useState<Planned>()
  const draft = useDraft(`rotation.${unitId}`, {
    from: firstDay,
    to: endOfMonth(firstDay),
    pattern: shiftPatterns[0],
    dayStart: '08:00',
    nightStart: '20:00',
    officers: toValues(
      staff.filter(({ isHead }) => !isHead),
      staff,
    ),
    leaders: toValues(
      staff.filter(({ isHead }) => isHead),
      staff,
    ),
    phone: shifts.at(-1)?.phone ?? '',
    replaces: false,
  })
  if (saved !== undefined) return <RotationResult unitId={unitId} batchId={batchId} shifts={saved} onClose={onClose} />
  const { value } = draft
  const send = (isPreview: boolean) =>
    action.run({
      params: { organisationId: unitId, batchId },
      body: { ...value, officers: toPeople(value.officers, staff), leaders: toPeople(value.leaders, staff), isPreview },
    })
  const showPreview = () =>
    void send(true).then(
      (result) => setPreview({ of: JSON.stringify(value), ...result }),
      () => {},
    )
  const people = (name: 'officers' | 'leaders', label: string, hint: string) => {
    const field = <PeopleField staff={staff} value={value[name]} onChange={(values) => draft.change({ [name]: values })} />
    return { type: 'own', wide: true, label, hint, field } as const
  }
  return (
    <Form
      draft={draft}
      action={action}
      fields={{
        from: { type: 'day', needed: true, label: t('dutyRoster.rotation.from') },
        to: { type: 'day', needed: true, label: t('dutyRoster.rotation.to') },
        pattern: { type: 'one of', options: shiftPatterns, label: t('dutyRoster.rotation.pattern') },
        phone: { type: 'text', longest: 60, label: t('dutyRoster.phone') },
        dayStart: { type: 'time', label: t(value.pattern === 'FULL' ? 'dutyRoster.start' : 'dutyRoster.rotation.dayStart') },
        nightStart: value.pattern !== 'FULL' && { type: 'time', label: t('dutyRoster.rotation.nightStart') },
        officers: people('officers', t('dutyRoster.rotation.officers'), t('dutyRoster.rotation.officersHint')),
        leaders: people('leaders', t('dutyRoster.leader'), t('dutyRoster.rotation.leadersHint')),
        replaces: { type: 'yes/no', label: t('dutyRoster.rotation.replaces') },
      }}
      submitLabel={t('dutyRoster.rotation.submit')}
      renderMore={() => <Button onClick={showPreview}>{t('dutyRoster.rotation.preview')}</Button>}
      onSend={() => send(false)}
      onDone={(result) => setSaved(result.shifts)}
      onLeave={onClose}
    >
      {preview?.of === JSON.stringify(value) && (
        <div ref={scrollIntoView} className="duty-preview">
          <PlannedShifts label={t('dutyRoster.rotation.preview')} shifts={preview.shifts} />
        </div>
      )}
    </Form>
  )
}

function RotationResult({ unitId, batchId, shifts, onClose }: { unitId: string; batchId: string; shifts: Planned; onClose: () => void }) {
  const t = useT()
  const toast = useToast()
  const action = useAction(undoEntries)
  const count = shifts.filter(({ outcome }) => outcome !== 'KEPT').length
  async function undo(): Promise<void> {
    toast(t('dutyRoster.rotation.undone', await action.run({ params: { organisationId: unitId, register: 'shifts', batchId } })))
    onClose()
  }
  return (
    <div className="stack">
      <div className="apart">
        <b role="status">{t('dutyRoster.rotation.done', { count })}</b>
        <Button disabled={count === 0} loading={action.busy} onClick={() => void undo().catch(() => {})}>
          {t('dutyRoster.rotation.undo')}
        </Button>
      </div>
      <FormError problem={action.problem} />
      <PlannedShifts label={t('dutyRoster.rotation.outcome')} shifts={shifts} />
    </div>
  )
}

function PlannedShifts({ label, shifts }: { label: string; shifts: Planned }): ReactElement {
  const t = useT()
  return (
    <DataTable
      embedded
      label={label}
      rows={shifts}
      idOf={({ day, period }) => day + period}
      columns={[
        {
          key: 'shift',
          title: t('dutyRoster.period'),
          cell: ({ day, period }) => `${dateText(day)} ${t(shiftPeriods.words[period])}`,
          namesRow: true,
        },
        { key: 'officer', title: t('dutyRoster.officer'), cell: formatOfficers },
        { key: 'deputy', title: t('dutyRoster.deputy'), cell: ({ deputy }) => deputy?.name },
        { key: 'leader', title: t('dutyRoster.leader'), cell: ({ leader }) => leader?.name },
        { key: 'outcome', title: t('dutyRoster.rotation.outcome'), cell: ({ outcome }) => t(rotationOutcomes.words[outcome]) },
      ]}
    />
  )
}
