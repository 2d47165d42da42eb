/** Forms that create a cadre file: from the member roster, by manual entry, or from an `.lrmx` file after a preview. */
import { Button } from 'antd'
import { useState } from 'react'
import { putCadre } from '#contract/intranet/cadres'
import { importLrmx, openFromRoster } from '#contract/intranet/dossier'
import type { ReturnsOf } from '#contract/operation'
import { factKinds, sexes } from '#contract/intranet/personnel'
import type { Answers, Member } from '#procedures'
import { CaseForm } from '../../console/core/cases/CaseForm.tsx'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { useT } from '../../shared/i18n.ts'
import { useAction } from '../../shared/query.ts'
import { FilePickerButton, type CadreFileParams, formatFactPeriod, defineField, useFactForms } from './formParts.tsx'
import { useFormValues } from '../../shared/questions.ts'
import { RecordForm } from './RecordForm.tsx'

interface NewFileProps {
  file: CadreFileParams
  onDone: () => void
}

export function NewFileForm({ file, onDone }: NewFileProps) {
  const t = useT()
  const [byHand, setByHand] = useState(false)
  const { run, busy, problem } = useAction(openFromRoster)
  if (byHand) return <CadreNameForm file={file} onDone={onDone} />
  return (
    <>
      <CaseForm
        name={null}
        form={{ member: defineField('dossier.member', 'member') }}
        organisationId={file.organisationId}
        act={t('dossier.fromRoster')}
        busy={busy}
        problem={problem}
        onSend={({ member }) => void run({ params: file, body: { memberId: (member as Member).memberId } }).then(onDone, () => {})}
      >
        <p className="quiet">{t('dossier.rosterKnows')}</p>
      </CaseForm>
      <p>
        <button type="button" className="link" onClick={() => setByHand(true)}>
          {t('dossier.byHand')}
        </button>
      </p>
    </>
  )
}

/** Form for the name and sex in a new file, or in the existing file `before`. */
export function CadreNameForm({ file, before, onDone }: NewFileProps & { before?: ReturnsOf<typeof putCadre> }) {
  const t = useT()
  const { run, busy, problem } = useAction(putCadre)
  const edit = useFormValues<Answers>({ name: before?.name, sex: before?.sex, version: before?.version })
  return (
    <RecordForm
      edit={edit}
      form={{ name: defineField('dossier.name', 'text'), sex: defineField('dossier.sex', 'one of', { options: sexes.words }) }}
      act={t(before ? 'dossier.save' : 'dossier.open')}
      busy={busy}
      problem={problem}
      {...(before && { onClose: onDone })}
      onSend={(values, version) =>
        void run({ params: file, body: { ...(values as { name: string; sex: 'MALE' }), memberId: before?.memberId, version } }).then(
          onDone,
          () => {},
        )
      }
    />
  )
}

export function LrmxImport({ file, onDone }: NewFileProps) {
  const t = useT()
  const { answersOf, lineOf } = useFactForms(file.organisationId)
  const { run, busy, problem } = useAction(importLrmx)
  const [previewResult, setPreviewResult] = useState<ReturnsOf<typeof importLrmx> & { body: File }>()
  function preview([body]: File[]) {
    setPreviewResult(undefined)
    if (body === undefined) return
    run({ params: file, query: { trial: 'yes' }, body }).then(
      (read) => setPreviewResult({ ...read, body }),
      () => {},
    )
  }
  return (
    <>
      <p className="quiet">{t('dossier.lrmx.how')}</p>
      <div className="buttons">
        <FilePickerButton accept=".lrmx" disabled={busy} onFiles={preview}>
          {t('dossier.lrmx.choose')}
        </FilePickerButton>
      </div>
      <FormError problem={problem} />
      {previewResult && problem?.code !== 'AGREEMENT_NEEDED' && (
        <>
          <h3>{previewResult.name}</h3>
          <ul className="inset points">
            {previewResult.notes.map((note) => (
              <li key={note.zh}>{t(note)}</li>
            ))}
          </ul>
          <ol className="dossier-lines">
            {previewResult.facts.map((fact) => (
              <li key={JSON.stringify(fact)}>
                <time>{fact.kind !== 'PARTICULARS' && fact.kind !== 'KIN' && formatFactPeriod(fact)}</time>
                <span>
                  <b>{t(factKinds.words[fact.kind])}</b>{' '}
                  {fact.kind === 'PARTICULARS'
                    ? answersOf(fact)
                        .map((row) => row.join(' '))
                        .join(' · ')
                    : lineOf(fact)}
                </span>
              </li>
            ))}
          </ol>
          <div className="buttons sticky">
            <Button
              type="primary"
              loading={busy}
              onClick={() => void run({ params: file, body: previewResult.body }).then(onDone, () => {})}
            >
              {t('dossier.lrmx.take', { count: previewResult.facts.length })}
            </Button>
          </div>
        </>
      )}
    </>
  )
}
