/** Form to add or correct one fact in a cadre file: the fields of its kind, its dates, and the linked position or relative. */
import { Button, Popconfirm } from 'antd'
import { useState } from 'react'
import { listUnits, putFact, strikeFact } from '#contract/intranet/cadres'
import { type FactKind, factKinds, partOf } from '#contract/intranet/personnel'
import type { Answers, CompiledCondition, Chosen, Form } from '#procedures'
import { EntryField } from '../../console/ui/field/EntryField.tsx'
import { Field } from '../../console/ui/field/Field.tsx'
import { useToday } from '../../console/ui/field/today.ts'
import { useUndo } from '../../console/ui/undo.tsx'
import type { Problem } from '../../shared/client.ts'
import { type TranslationKey, useT } from '../../shared/i18n.ts'
import { useAction, useOperation } from '../../shared/query.ts'
import { type Fact, FileForm, lasting, named, type OfFile, question, useFactForms } from './parts.tsx'

interface FactFormProps {
  file: OfFile
  id: string
  kind: FactKind
  before: Fact | undefined
  onDone: () => void
}

const optional = { optional: true } as const

/** The record that each kind of fact links to. The pickers reuse the lookups of the appointment procedure. */
const ties: Partial<Record<FactKind, { name: string; words: TranslationKey }>> = {
  OFFICE: { name: 'position', words: 'dossier.position' },
  KIN: { name: 'candidate', words: 'dossier.kinFile' },
}

export function FactForm({ file, id, kind, before, onDone }: FactFormProps) {
  const t = useT()
  const tell = useUndo()
  const today = useToday()
  const own = useFactForms(file.organisationId).formOf(kind)
  const { units = [], positions = [] } = useOperation(listUnits, { params: { organisationId: file.organisationId } }).data ?? {}
  const [putting, striking] = [useAction(putFact), useAction(strikeFact)]
  const params = { ...file, factId: id }
  const unitNames = new Map(units.map((unit) => [unit.id, unit.name]))
  const tie = ties[kind]
  const wasTiedTo = before?.positionId ?? before?.kinId ?? null
  const [tiedTo, setTiedTo] = useState(wasTiedTo)
  const [kinName, setKinName] = useState(before?.answers['name'] as string | undefined)
  const seat = positions.find((one) => one.id === tiedTo)
  const tiedName = seat ? `${unitNames.get(seat.unitId)}${seat.name}` : (kinName ?? '')
  // Values that come from the linked record are left out of the form.
  const known: Answers = tiedTo === null || tiedTo === wasTiedTo ? {} : seat ? { title: tiedName, level: seat.level } : { name: tiedName }
  function choose(entry: Chosen | undefined) {
    setTiedTo(entry?.entryId ?? null)
    setKinName(entry?.name)
  }
  const form: Form<CompiledCondition> = {
    ...Object.fromEntries(Object.entries(own).filter(([key]) => !(key in known))),
    // Use free text, because archives go back further than the few years that the year picker offers.
    ...(own['year'] && { year: { ...own['year'], type: 'text' } }),
    ...(kind === 'REGISTRATION' &&
      units.length > 0 && { unitId: question('dossier.unit', 'one of', { ...optional, options: named([...unitNames]) }) }),
    ...(kind !== 'PARTICULARS' && { from: question(lasting.includes(kind) ? 'dossier.from' : 'dossier.on', 'day') }),
    ...(lasting.includes(kind) && { until: question('dossier.until', 'day', optional) }),
  }
  const { from, until, positionId, unitId } = before ?? {}

  /** Closes the form if the change now waits for the office head's approval. Other errors stay visible in the form. */
  function handedIn({ code }: Problem) {
    if (code !== 'AGREEMENT_NEEDED') return
    tell(t('dossier.handedIn'))
    onDone()
  }

  function send(said: Answers) {
    const given = (key: string) => (said[key] ?? null) as string | null
    const body = {
      kind,
      answers: Object.fromEntries(Object.entries({ ...said, ...known }).filter(([key]) => key in own)),
      from: given('from') ?? from ?? today,
      until: given('until'),
      positionId: kind === 'OFFICE' ? tiedTo : null,
      kinId: kind === 'KIN' ? tiedTo : null,
      unitId: 'unitId' in form || positionId ? given('unitId') : (unitId ?? null),
      ...(before && { version: before.version }),
    }
    putting.run({ params, body }).then(() => {
      // Sealed facts do not appear in the list, so confirm the save with a toast.
      if (partOf[kind] === 'SEALED') tell(t('dossier.sealedNow'))
      return onDone()
    }, handedIn)
  }

  return (
    <FileForm
      form={form}
      before={{ ...before?.answers, from: from ?? (kind === 'KIN' ? today : undefined), until, unitId }}
      act={t('dossier.save')}
      busy={putting.busy}
      problem={putting.problem ?? striking.problem}
      onSend={send}
      onClose={onDone}
    >
      <div className="dossier-head">
        <h4>{t(factKinds.words[kind])}</h4>
        {before && (
          <Popconfirm title={t('dossier.strikeSure')} onConfirm={() => striking.run({ params }).then(onDone, handedIn)}>
            <Button size="small" danger>
              {t('dossier.strike')}
            </Button>
          </Popconfirm>
        )}
      </div>
      {before && <p className="quiet">{t('dossier.writtenBy', { name: before.byName })}</p>}
      {tie && (
        <Field label={t(tie.words)} wide>
          <EntryField
            code="cadre-appointment"
            name={tie.name}
            value={tiedTo === null ? undefined : { entryId: tiedTo, name: tiedName, organisationId: file.organisationId }}
            onEntry={choose}
          />
        </Field>
      )}
    </FileForm>
  )
}
