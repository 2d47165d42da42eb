/** Form for a new change document. The server previews its effects while the user types. It cannot be submitted without a preview. */
import { Button, Input } from 'antd'
import { useEffect, useState } from 'react'
import { changeKinds, getOrganisation, previewChange, putChange } from '#contract/directory/organisations'
import type { Problem } from '../../../../shared/client.ts'
import { dayOf } from '../../../../shared/dates.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { Choice } from '../../../ui/field/Choice.tsx'
import { DayField } from '../../../ui/field/DayField.tsx'
import { useDraft } from '../../../ui/field/draft.ts'
import { Field, FormError } from '../../../ui/field/Field.tsx'
import { useFirst } from '../../../ui/field/first.ts'
import { useUndo } from '../../../ui/undo.tsx'
import type { Organisation } from '../organisation/organisation.ts'
import { LongText } from '../../../ui/field/LongText.tsx'
import { blankDocument, type ChangeKind, documentOf, endsOneBelow, type Typed } from './document.ts'
import { KindFields } from './KindFields.tsx'
import { PreviewPart } from './PreviewPart.tsx'
import { TakeEffect } from './TakeEffect.tsx'

const restMilliseconds = 300

interface ChangeFormProps {
  organisation: Organisation
  /** The initial kind. Defaults to CREATE. */
  kind: ChangeKind | undefined
  /** @param subjectId the organisation that the document changes */
  onDone: (changeId: string, subjectId: string) => void
  onClose: () => void
}

export function ChangeForm({ organisation, kind: beginsWith = 'CREATE', onDone, onClose }: ChangeFormProps) {
  const t = useT()
  const toast = useUndo()
  const [blank] = useState(() => blankDocument(organisation, dayOf(new Date()), beginsWith))
  const draft = useDraft<Typed>(`change.${organisation.id}`, blank)
  const typed = draft.value
  const first = useFirst<HTMLSelectElement>()
  const rested = useRested(typed)
  const asksWhich = endsOneBelow(typed, organisation)
  const ending = useOperation(
    getOrganisation,
    { params: { organisationId: typed.endingId ?? '' }, query: {} },
    { enabled: asksWhich && typed.endingId !== null },
  ).data
  const subjectOf = (of: Typed) => (endsOneBelow(of, organisation) ? (of.endingId === ending?.id ? ending : undefined) : organisation)
  const subject = subjectOf(typed)
  const looked = subjectOf(rested)
  const body = looked === undefined ? null : documentOf(rested, looked, true)
  const params = { organisationId: looked?.id ?? '' }
  const previewing = useOperation(previewChange, { params, body: body ?? ({} as never) }, { enabled: body !== null, keep: true })
  const preview = body === null ? undefined : previewing.data
  const putting = useAction(putChange)
  const problem = putting.problem ?? (body === null ? null : previewing.error)
  const wrong = (name: string) => problem?.of(`body.${name}`)
  const ready = subject === undefined ? null : documentOf(typed, subject)

  async function put() {
    if (ready === null || subject === undefined || first.current?.form?.reportValidity() === false) return
    try {
      await putting.run({ params: { organisationId: subject.id, changeId: typed.changeId }, body: ready })
    } catch (error) {
      // The request is saved and waits for a second approver, so the draft is no longer needed.
      if ((error as Problem).code === 'AGREEMENT_NEEDED') draft.clear()
      return
    }
    draft.clear()
    toast(t('console.change.done', { no: ready.documentNo }))
    onDone(typed.changeId, subject.id)
  }

  function drop() {
    draft.clear()
    if (draft.changed) toast(t('console.draft.dropped'), () => draft.set(typed))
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
    <form className="columns uneven" noValidate onSubmit={(event) => event.preventDefault()}>
      <div className="stack">
        <fieldset>
          <legend>{t('console.change.paper')}</legend>
          <Field
            label={t('console.change.kind')}
            hint={asksWhich ? t('console.change.oneBelow', { name: organisation.shortName }) : t(`console.changeHint.${typed.kind}`)}
            wide
          >
            <Choice ref={first} value={typed.kind} options={changeKinds} onChoose={(each) => each && draft.change({ kind: each })} />
          </Field>
          <Field label={t('console.change.documentNo')} hint={t('console.change.documentHint')} wrong={wrong('documentNo')} wide>
            <Input value={typed.documentNo} maxLength={60} onChange={(event) => draft.change({ documentNo: event.target.value })} />
          </Field>
          <Field label={t('console.change.decidedOn')} wrong={wrong('decidedOn')}>
            <DayField value={typed.decidedOn} onDay={(day) => day !== null && draft.change({ decidedOn: day })} />
          </Field>
          <Field label={t('console.change.effectiveOn')} wrong={wrong('effectiveOn')}>
            <DayField value={typed.effectiveOn} onDay={(day) => day !== null && draft.change({ effectiveOn: day })} />
          </Field>
        </fieldset>
        <KindFields organisation={organisation} typed={typed} change={draft.change} wrong={wrong} />
        <fieldset>
          <Field label={t('console.change.noteField')} wrong={wrong('note')} wide>
            <LongText lines={2} value={typed.note} maxLength={400} onText={(text) => draft.change({ note: text })} />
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
        <TakeEffect
          organisation={subject ?? organisation}
          ready={ready !== null && preview !== undefined && preview.blockers.length === 0}
          noNumber={typed.documentNo.trim() === ''}
          takesTwo={preview?.takesTwo === true}
          members={preview?.membersAffected ?? 0}
          organisations={preview?.organisationsAffected ?? 0}
          busy={putting.busy}
          onPut={() => void put()}
        />
      </div>
    </form>
  )
}

/** Returns the form values once the user pauses typing. */
function useRested(typed: Typed): Typed {
  const [rested, setRested] = useState(typed)
  useEffect(() => {
    const timer = setTimeout(() => setRested(typed), restMilliseconds)
    return () => clearTimeout(timer)
  }, [typed])
  return rested
}
