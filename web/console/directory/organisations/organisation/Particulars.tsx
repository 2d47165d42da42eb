/** An organisation's registration details (登记信息): the known values, a list of the missing ones, and the edit form. */
import { useState } from 'react'
import { type Particular, particularFields, particulars, putParticulars } from '#contract/directory/particulars'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import type { Questions } from '../../../../shared/questions.ts'
import { useAction } from '../../../../shared/query.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { usePermission } from '../../../ui/permissions.ts'
import { useToast } from '../../../ui/toast.tsx'
import { DescriptionList } from '../../../ui/list/DescriptionList.tsx'
import type { Organisation } from './organisation.ts'

type ParticularValues = Record<Particular, string>

interface ParticularsProps {
  organisation: Organisation
  isToday: boolean
}

export function Particulars({ organisation, isToday }: ParticularsProps) {
  const t = useT()
  const language = useLanguage()
  const may = usePermission()
  const toast = useToast()
  const saving = useAction(putParticulars)
  const [isEditing, setEditing] = useState(false)
  const { id, version, dissolvedOn } = organisation
  const current = Object.fromEntries(particulars.map((name) => [name, organisation.particulars[name] ?? ''])) as ParticularValues
  const draft = useDraft(`particulars.${id}`, { ...current, version })
  const before = draft.base ?? current
  const mayCorrect = isToday && dissolvedOn === null && may('correct:organisation')
  const labelOf = (name: Particular) => t(particulars.words[name])
  /** Sends only the changed fields, so that another user's edits to other fields are kept. */
  const save = (from: ParticularValues, to: ParticularValues, seenVersion: number) => {
    const changes = Object.fromEntries(particulars.flatMap((name) => (to[name] === from[name] ? [] : [[name, to[name]]])))
    return saving.run({ params: { organisationId: id }, body: { ...changes, version: seenVersion } })
  }

  if (isEditing) {
    const asks: Questions<typeof draft.value> = Object.fromEntries(
      particulars.map((name) => [name, { type: 'text', label: labelOf(name), longest: particularFields[name].longest, wide: true }]),
    )
    return (
      <Form
        label={t('console.organisation.particulars', { name: organisation.shortName })}
        draft={draft}
        fields={asks}
        ready={draft.changed}
        action={saving}
        onSend={(typed) => save(before, typed, typed.version)}
        onDone={(saved, typed) => {
          setEditing(false)
          toast(t('console.organisation.corrected'), () => void save(typed, before, saved.version).catch(() => {}))
        }}
        submitLabel={t('console.save')}
        onLeave={() => setEditing(false)}
      />
    )
  }
  const missing = particulars.filter((name) => current[name] === '')
  return (
    <>
      {missing.length < particulars.length && (
        <DescriptionList facts={particulars.map((name) => current[name] !== '' && [labelOf(name), current[name]])} />
      )}
      {mayCorrect && (
        <p className="quiet">
          {missing.length > 0 && t('console.organisation.notKnown', { names: new Intl.ListFormat(language).format(missing.map(labelOf)) })}{' '}
          <button type="button" className="link" onClick={() => setEditing(true)}>
            {t('console.organisation.correct')}
          </button>
        </p>
      )}
    </>
  )
}
