/** Form for a new change document. The server previews its effects while the user types. It cannot be submitted without a preview. */
import { Button, Input } from 'antd'
import { useState } from 'react'
import { changeKinds, getOrganisation, previewChange, putChange } from '#contract/directory/organisations'
import type { Problem } from '../../../../shared/client.ts'
import { dayOf } from '../../../../shared/dates.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { useDebounced } from '../../../../shared/useDebounced.ts'
import { NativeSelect } from '../../../ui/field/NativeSelect.tsx'
import { DayField } from '../../../ui/field/DayField.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Field } from '../../../ui/field/Field.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { useAutoFocus } from '../../../ui/field/keyboard.ts'
import { useToast } from '../../../ui/toast.tsx'
import type { Organisation } from '../organisation/organisation.ts'
import { LongText } from '../../../ui/field/LongText.tsx'
import { blankDocument, type ChangeKind, buildChangeDocument, targetsSubordinate, type ChangeFormValues } from './document.ts'
import { KindFields } from './KindFields.tsx'
import { PreviewPart } from './PreviewPart.tsx'
import { ApplyChangeButton } from './ApplyChangeButton.tsx'
import { hasTermConflict, TermConflict } from './TermConflict.tsx'
import { BaseForm } from '../../../../shared/form/BaseForm.tsx'

const debounceMilliseconds = 300

interface ChangeFormProps {
  organisation: Organisation
  /** The initial kind. Defaults to CREATE. */
  kind: ChangeKind | undefined
  /** @param subjectId the organisation that the document changes */
  onDone: (changeId: string, subjectId: string) => void
  onClose: () => void
}

export function ChangeForm({ organisation, kind: initialKind = 'CREATE', onDone, onClose }: ChangeFormProps) {
  const t = useT()
  const toast = useToast()
  const [blank] = useState(() => blankDocument(organisation, dayOf(new Date()), initialKind))
  const draft = useDraft<ChangeFormValues>(`change.${organisation.id}`, blank)
  const values = draft.value
  const [isConfirming, setConfirming] = useState(false)
  const first = useAutoFocus<HTMLSelectElement>()
  const debounced = useDebounced(values, debounceMilliseconds)
  const needsChild = targetsSubordinate(values, organisation)
  const ending = useOperation(
    getOrganisation,
    { params: { organisationId: values.endingId ?? '' }, query: {} },
    { enabled: needsChild && values.endingId !== null },
  ).data
  const subjectOf = (of: ChangeFormValues) =>
    targetsSubordinate(of, organisation) ? (of.endingId === ending?.id ? ending : undefined) : organisation
  const subject = subjectOf(values)
  const previewSubject = subjectOf(debounced)
  const body = previewSubject === undefined ? null : buildChangeDocument(debounced, previewSubject, true)
  const params = { organisationId: previewSubject?.id ?? '' }
  const previewing = useOperation(previewChange, { params, body: body ?? ({} as never) }, { enabled: body !== null, keep: true })
  const preview = body === null ? undefined : previewing.data
  const putting = useAction(putChange)
  const problem = putting.problem ?? (body === null ? null : previewing.error)
  const errorOf = (name: string) => problem?.of(`body.${name}`)
  const ready = subject === undefined || hasTermConflict(values, organisation) ? null : buildChangeDocument(values, subject)
  const canApply = ready !== null && preview !== undefined && preview.blockers.length === 0

  async function put() {
    if (ready === null || subject === undefined || first.current?.form?.reportValidity() === false) return
    try {
      await putting.run({ params: { organisationId: subject.id, changeId: values.changeId }, body: ready })
    } catch (error) {
      // The request is saved and waits for a second approver, so the draft is no longer needed.
      if ((error as Problem).code === 'AGREEMENT_NEEDED') draft.clear()
      return
    }
    draft.clear()
    toast(t('console.change.done', { no: ready.documentNo }))
    onDone(values.changeId, subject.id)
  }

  function drop() {
    draft.clear()
    if (draft.changed) toast(t('console.draft.dropped'), () => draft.set(values))
  }

  if (putting.problem?.code === 'AGREEMENT_NEEDED') {
    return (
      <>
        <FormError problem={putting.problem} />
        <Button onClick={onClose}>{t('console.close')}</Button>
      </>
    )
  }
  return (
    <BaseForm className="columns uneven" noValidate action={putting} ready={canApply} onSend={() => setConfirming(true)}>
      <div className="stack">
        <TermConflict values={values} organisation={organisation} onChange={draft.change} />
        <fieldset>
          <legend>{t('console.change.paper')}</legend>
          <Field
            label={t('console.change.kind')}
            hint={needsChild ? t('console.change.oneBelow', { name: organisation.shortName }) : t(`console.changeHint.${values.kind}`)}
            wide
          >
            <NativeSelect ref={first} value={values.kind} options={changeKinds} onChoose={(each) => each && draft.change({ kind: each })} />
          </Field>
          <Field label={t('console.change.documentNo')} hint={t('console.change.documentHint')} error={errorOf('documentNo')} wide>
            <Input value={values.documentNo} maxLength={60} onChange={(event) => draft.change({ documentNo: event.target.value })} />
          </Field>
          <Field label={t('console.change.decidedOn')} error={errorOf('decidedOn')}>
            <DayField value={values.decidedOn} onDay={(day) => day !== null && draft.change({ decidedOn: day })} />
          </Field>
          <Field label={t('console.change.effectiveOn')} error={errorOf('effectiveOn')}>
            <DayField value={values.effectiveOn} onDay={(day) => day !== null && draft.change({ effectiveOn: day })} />
          </Field>
        </fieldset>
        <KindFields organisation={organisation} typed={values} change={draft.change} error={errorOf} />
        <fieldset>
          <Field label={t('console.change.noteField')} error={errorOf('note')} wide>
            <LongText lines={2} value={values.note} maxLength={400} onText={(text) => draft.change({ note: text })} />
          </Field>
        </fieldset>
        {draft.changed && (
          <p className="quiet">
            {t('console.draft.kept')}{' '}
            <button type="button" className="link" onClick={drop}>
              {t('console.draft.drop')}
            </button>
          </p>
        )}
      </div>
      <div className="change-preview inset" aria-live="polite">
        <PreviewPart preview={preview} waiting={body === null} />
        <FormError problem={problem} except={['body.']} />
        <ApplyChangeButton
          organisation={subject ?? organisation}
          ready={canApply}
          isConfirming={isConfirming}
          onConfirming={setConfirming}
          noNumber={values.documentNo.trim() === ''}
          takesTwo={preview?.takesTwo === true}
          members={preview?.membersAffected ?? 0}
          organisations={preview?.organisationsAffected ?? 0}
          busy={putting.busy}
          onPut={() => void put()}
        />
      </div>
    </BaseForm>
  )
}
