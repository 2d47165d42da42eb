/** One register entry: its values, its change history and its edit form. */
import { Button } from 'antd'
import { Suspense, useState } from 'react'
import { getEntry, putEntry } from '#contract/directory/registers'
import type { Answers } from '#procedures'
import { formatCaseAnswers } from '../../../shared/core/cases/caseAnswers.ts'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { QrCodeImage } from '../../../shared/QrCodeImage.tsx'
import { platformOrigin } from '../../../shared/origin.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { CallButton } from '../../../shared/core/rooms/lazy.ts'
import { CaseForm } from '../../core/cases/CaseForm.tsx'
import { DayField } from '../../ui/field/DayField.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useToast } from '../../ui/toast.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { type Entry, fieldsOf, type Register } from './register.ts'
import './translations.ts'

interface EntryProps {
  organisationId: string
  register: Register
  entryId: string
}

export function EntryRecord({ organisationId, register, entryId }: EntryProps) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const may = usePermission()
  const [isEditing, setEditing] = useState(false)
  const request = useOperation(getEntry, { params: { organisationId, register: register.code, entryId } })
  const toRows = (answers: Answers) => formatCaseAnswers(fieldsOf(register), answers, localize)
  return (
    <QueryBoundary request={request}>
      {({ changes, ...entry }) =>
        isEditing ? (
          <EntryForm
            organisationId={entry.organisationId}
            register={register}
            entryId={entryId}
            before={entry}
            onDone={() => setEditing(false)}
          />
        ) : (
          <div className="stack">
            <DescriptionList
              facts={[
                ...toRows(entry.answers),
                !register.isPlace && [t('console.registers.whose'), entry.organisationName],
                entry.until !== null && [t('console.registers.until'), formatDate(entry.until, language)],
              ]}
            />
            <Suspense>
              {register.isPlace && <CallButton key={entryId} organisationId={entryId} />}
              {register.code === 'shifts' && <CallButton key={entryId} organisationId={entry.organisationId} shiftId={entryId} />}
            </Suspense>
            {register.code === 'exhibits' && entry.until === null && <ExhibitQrCode entryId={entryId} />}
            {may(register.isPlace ? 'change:agency' : 'keep:register', entry.organisationId) && (
              <div className="buttons">
                <Button type="primary" onClick={() => setEditing(true)}>
                  {t('console.registers.correct')}
                </Button>
              </div>
            )}
            <h3>{t('console.registers.changes')}</h3>
            <ol className="time-line follows">
              {changes.map(({ version, on, byName, answers, until }, n) => {
                const before = new Set(toRows(changes[n + 1]?.answers ?? {}).map(String))
                const changedRows = toRows(answers).filter((row) => !before.has(String(row)))
                return (
                  <li key={version}>
                    <b>{t(version === 0 ? 'console.registers.written' : 'console.registers.corrected')}</b>{' '}
                    <span className="quiet">{[formatDate(on, language), byName].join(' · ')}</span>
                    {version > 0 && (
                      <DescriptionList
                        facts={[
                          ...changedRows,
                          until !== (changes[n + 1]?.until ?? null) && [
                            t('console.registers.until'),
                            until === null ? t('console.registers.noEnd') : formatDate(until, language),
                          ],
                        ]}
                      />
                    )}
                  </li>
                )
              })}
            </ol>
          </div>
        )
      }
    </QueryBoundary>
  )
}

/** Shows the QR code to print and display next to an exhibit. */
function ExhibitQrCode({ entryId }: { entryId: string }) {
  const t = useT()
  const address = `${platformOrigin()}/exhibits/${entryId}`
  const label = t('console.registers.scan', { address })
  return (
    <figure>
      <QrCodeImage text={address} label={label} />
      <figcaption className="quiet">{label}</figcaption>
    </figure>
  )
}

export function EntryForm({ organisationId, register, entryId, before, onDone }: EntryProps & { before?: Entry; onDone: () => void }) {
  const t = useT()
  const toast = useToast()
  const saving = useAction(putEntry)
  const form = fieldsOf(register)
  // No register has a question named `entryUntil` or `version`.
  const draft = useDraft<Answers>(`entry.${register.code}.${entryId}`, {
    ...before?.answers,
    entryUntil: before?.until ?? null,
    version: before?.version,
  })
  const { entryUntil: until, version } = draft.value as { entryUntil: string | null; version: number | undefined }
  async function save(answers: Answers) {
    const body = { answers, until, version }
    try {
      await saving.run({ params: { organisationId, register: register.code, entryId }, body })
    } catch {
      // The form shows the error next to its field.
      return
    }
    draft.clear()
    toast(t('console.registers.saved'))
    onDone()
  }
  return (
    <CaseForm
      form={form}
      organisationId={organisationId}
      name={null}
      edit={draft}
      conflictLabels={{ entryUntil: t('console.registers.until') }}
      act={t('console.save')}
      busy={saving.busy}
      problem={saving.problem}
      onSend={(answers) => void save(answers)}
      {...(before === undefined ? {} : { onClose: onDone })}
      last={
        before !== undefined && (
          <Field label={t('console.registers.until')} hint={t('console.registers.untilHint')} wide>
            <DayField value={until} onDay={(day) => draft.change({ entryUntil: day })} />
          </Field>
        )
      }
    />
  )
}
