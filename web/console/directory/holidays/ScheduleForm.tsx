/** Enters or corrects one year. The calendar below the form shows the draft. */
import { Alert, Button, Input } from 'antd'
import { useState } from 'react'
import { flushSync } from 'react-dom'
import { putHolidaySchedule } from '#contract/directory/holidays'
import { type HolidaySchedule, holidayScheduleProblems, parseHolidayNotice } from '#rules'
import { byRow } from '../../../shared/form/mergeRows.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { refreshInstallation } from '../../../shared/installation.ts'
import { useAction } from '../../../shared/query.ts'
import { DayField } from '../../ui/field/DayField.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { YearCalendar } from './YearCalendar.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useDraft } from '../../../shared/form/draft.ts'

interface ScheduleFormProps {
  organisationId: string
  initial: HolidaySchedule
  /** Version of the stored schedule, or 0 if there is none. */
  version: number
  onClose: () => void
}

const isEmpty = (value: string): boolean => value.trim() === ''

/** In the draft an empty string is a value that has not been typed yet. */
export function ScheduleForm({ organisationId, initial, version, onClose }: ScheduleFormProps) {
  const t = useT()
  const localize = useLocalize()
  const saving = useAction(putHolidaySchedule)
  const edit = useDraft(`holidays.${initial.year}`, {
    year: initial.year,
    source: initial.source,
    holidays: initial.holidays,
    workdays: initial.workdays,
    version,
  })
  const { value: draft, change } = edit
  const [submitted, setSubmitted] = useState(false)
  const { year, source, holidays, workdays } = draft
  const labels = {
    holidays: byRow<Holidays[number]>(
      t('holidays.daysOff'),
      [({ from }) => from, ({ name }) => name],
      ({ name, from, until }) => `${name} ${from} – ${until}`,
    ),
    workdays: byRow<string>(t('holidays.workdays'), [String], String),
  }
  const isComplete = [...holidays.flatMap(({ name, from, until }) => [name, from, until]), ...workdays].every((value) => !isEmpty(value))
  const problems = isComplete ? holidayScheduleProblems(draft).map(({ sentence }) => localize(sentence)) : [t('holidays.incomplete')]

  async function save() {
    flushSync(() => setSubmitted(true))
    if (problems.length > 0) return document.querySelector<HTMLElement>('.holiday-row [aria-invalid="true"]')?.focus()
    const body = { source, holidays, workdays, version: draft.version }
    // The schedules are not a query, so they must be refreshed here after a conflict too.
    await saving.run({ params: { organisationId, year: String(year) }, body }).finally(refreshInstallation)
    edit.clear()
    onClose()
  }

  return (
    <>
      <Form
        className="card"
        layout="compact"
        label={t('holidays.title', { year })}
        draft={edit}
        keepsDraft
        intro={<PasteNotice year={year} onRead={(read) => change({ ...read, source: read.source || source })} />}
        fields={{ source: { type: 'text', label: t('holidays.source'), hint: t('holidays.sourceHint'), longest: 120, wide: true } }}
        errors={{ source: isEmpty(source) && t('holidays.sourceMissing') }}
        conflictLabels={labels}
        action={saving}
        submitLabel={t('holidays.save')}
        leaveLabel={t('holidays.cancel')}
        onSend={save}
        onLeave={onClose}
      >
        <HolidayRows marksErrors={submitted} rows={holidays} onChange={(next) => change({ holidays: next })} />
        <WorkdayRows marksErrors={submitted} rows={workdays} onChange={(next) => change({ workdays: next })} />
        {(submitted || isComplete) &&
          [...new Set(problems)].map((text) => (
            <Alert key={text} type="error" showIcon style={{ background: 'var(--surface)' }} title={text} />
          ))}
        <p className="quiet">{t('holidays.effect')}</p>
      </Form>
      <YearCalendar schedule={{ ...draft, holidays: holidays.filter(({ from }) => from !== '') }} />
    </>
  )
}

function PasteNotice({ year, onRead }: { year: number; onRead: (schedule: HolidaySchedule) => void }) {
  const t = useT()
  const [isUnreadable, setUnreadable] = useState(false)
  function read(text: string) {
    const schedule = parseHolidayNotice(text, year)
    setUnreadable(text.trim() !== '' && schedule.holidays.length === 0)
    if (schedule.holidays.length > 0) onRead(schedule)
  }
  return (
    <Field label={t('holidays.paste')} hint={t('holidays.pasteHint')} error={isUnreadable ? t('holidays.unreadable') : undefined} wide>
      <Input.TextArea rows={3} maxLength={5000} onChange={({ target }) => read(target.value)} />
    </Field>
  )
}

type Holidays = HolidaySchedule['holidays']

interface RowsProps<Rows> {
  rows: Rows
  marksErrors: boolean
  onChange: (rows: Rows) => void
}

function HolidayRows({ rows: holidays, marksErrors, onChange }: RowsProps<Holidays>) {
  const t = useT()
  return (
    <>
      <h2>{t('holidays.daysOff')}</h2>
      {holidays.map((holiday, index) => {
        const set = (part: Partial<typeof holiday>) => onChange(holidays.with(index, { ...holiday, ...part }))
        const propsOf = (part: keyof typeof holiday) => ({
          'aria-label': `${t(`holidays.${part}`)} ${index + 1}`,
          'aria-invalid': marksErrors && (isEmpty(holiday[part]) || (part === 'until' && holiday.until < holiday.from)),
          placeholder: t(`holidays.${part}`),
        })
        return (
          <div key={index} className="holiday-row">
            <Input {...propsOf('name')} value={holiday.name} maxLength={20} onChange={({ target }) => set({ name: target.value })} />
            <DayField {...propsOf('from')} value={holiday.from || null} onDay={(day) => set({ from: day ?? '' })} />
            <DayField {...propsOf('until')} value={holiday.until || null} onDay={(day) => set({ until: day ?? '' })} />
            <Button type="link" onClick={() => onChange(holidays.filter((_, other) => other !== index))}>
              {t('holidays.remove')}
            </Button>
          </div>
        )
      })}
      <div>
        <Button onClick={() => onChange([...holidays, { name: '', from: '', until: '' }])}>{t('holidays.addHoliday')}</Button>
      </div>
    </>
  )
}

function WorkdayRows({ rows: workdays, marksErrors, onChange }: RowsProps<string[]>) {
  const t = useT()
  return (
    <>
      <h2>{t('holidays.workdays')}</h2>
      {workdays.map((workday, index) => (
        <div key={index} className="holiday-row">
          <DayField
            aria-label={`${t('holidays.workdays')} ${index + 1}`}
            aria-invalid={marksErrors && isEmpty(workday)}
            value={workday || null}
            onDay={(day) => onChange(workdays.with(index, day ?? ''))}
          />
          <Button type="link" onClick={() => onChange(workdays.filter((_, other) => other !== index))}>
            {t('holidays.remove')}
          </Button>
        </div>
      ))}
      <div>
        <Button onClick={() => onChange([...workdays, ''])}>{t('holidays.addWorkday')}</Button>
      </div>
    </>
  )
}
