/** An organisation's registration details (登记信息): the known values, a list of the missing ones, and the edit form. */
import { useState } from 'react'
import { type Particular, particularFields, particulars, putParticulars } from '#contract/directory/particulars'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import type { Questions } from '../../../../shared/questions.ts'
import { useAction } from '../../../../shared/query.ts'
import { useDraft } from '../../../ui/field/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { usePermission } from '../../../ui/permissions.ts'
import { useUndo } from '../../../ui/undo.tsx'
import { Facts } from '../../../ui/list/Facts.tsx'
import type { Organisation } from './organisation.ts'

type Answers = Record<Particular, string>

interface ParticularsProps {
  organisation: Organisation
  isToday: boolean
}

export function Particulars({ organisation, isToday }: ParticularsProps) {
  const t = useT()
  const language = useLanguage()
  const may = usePermission()
  const tell = useUndo()
  const saving = useAction(putParticulars)
  /** The values when the form was opened, or null while it is closed. */
  const [before, setBefore] = useState<Answers | null>(null)
  const { id, version, dissolvedOn } = organisation
  const now = Object.fromEntries(particulars.map((name) => [name, organisation.particulars[name] ?? ''])) as Answers
  const draft = useDraft(`particulars.${id}`, now)
  const mayCorrect = isToday && dissolvedOn === null && may('correct:organisation')
  const wordOf = (name: Particular) => t(particulars.words[name])
  /** Sends only the changed fields, so that another user's edits to other fields are kept. */
  const save = (from: Answers, to: Answers, seen: number) => {
    const changes = Object.fromEntries(particulars.flatMap((name) => (to[name] === from[name] ? [] : [[name, to[name]]])))
    return saving.run({ params: { organisationId: id }, body: { ...changes, version: seen } })
  }

  if (before !== null) {
    const asks: Questions<Answers> = Object.fromEntries(
      particulars.map((name) => [name, { type: 'text', label: wordOf(name), longest: particularFields[name].longest, wide: true }]),
    )
    return (
      <Form
        label={t('console.organisation.particulars', { name: organisation.shortName })}
        draft={draft}
        asks={asks}
        ready={draft.changed}
        action={saving}
        onSend={(typed) => save(before, typed, version)}
        onDone={(saved, typed) => {
          setBefore(null)
          tell(t('console.organisation.corrected'), () => void save(typed, before, saved.version).catch(() => {}))
        }}
        act={t('console.save')}
        onLeave={() => setBefore(null)}
      />
    )
  }
  const missing = particulars.filter((name) => now[name] === '')
  return (
    <>
      {missing.length < particulars.length && <Facts facts={particulars.map((name) => now[name] !== '' && [wordOf(name), now[name]])} />}
      {mayCorrect && (
        <p className="quiet">
          {missing.length > 0 && t('console.organisation.notKnown', { names: new Intl.ListFormat(language).format(missing.map(wordOf)) })}{' '}
          <button type="button" className="link" onClick={() => setBefore(now)}>
            {t('console.organisation.correct')}
          </button>
        </p>
      )}
    </>
  )
}
