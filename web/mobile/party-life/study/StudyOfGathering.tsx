/**
 * A gathering's study plan. All participants see it, and the secretary or recorder edits it. The minutes count once the gathering is
 * confirmed.
 */
import { useState } from 'react'
import type { z } from 'zod'
import { Link } from 'wouter'
import { getStudyPlan, listPacks, putStudyPlan, studyForms, type StudyItem } from '#contract/party-life/study'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { optionsFrom, createRowEditor, useFormValues } from '../../../shared/questions.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Fields } from '../../ui/form/Fields.tsx'
import { FormSheet } from '../../ui/FormSheet.tsx'
import './study.css'
import './translations.ts'

type Item = z.output<typeof StudyItem>
type Params = { organisationId: string; gatheringId: string }

export function StudyOfGathering(params: Params) {
  const t = useT()
  const [editing, setEditing] = useState(false)
  const plan = useOperation(getStudyPlan, { params }).data
  if (plan === undefined || (plan.items.length === 0 && !plan.mayChange)) return null
  return (
    <section aria-labelledby="study-of-gathering">
      <h2 id="study-of-gathering">{t('mobile.study.ofGathering')}</h2>
      <div className="card">
        {plan.items.length === 0 && <p className="quiet">{t('mobile.study.nothingArranged')}</p>}
        <ul>
          {plan.items.map(({ id, packId, title, minutes }) => (
            <li key={id} className="apart">
              {packId === null ? <span>{title}</span> : <Link href={`/study/${packId}`}>{title}</Link>}
              <b>{t('mobile.study.minutes', { minutes })}</b>
            </li>
          ))}
        </ul>
        {plan.items.length > 0 && (
          <p className="quiet">
            {plan.counted === null
              ? t('mobile.study.willCount', { minutes: plan.minutes })
              : t('mobile.study.hasCounted', { minutes: plan.counted })}
            {plan.addedLater ? ` ${t('mobile.study.addedLater')}` : ''}
          </p>
        )}
        {plan.mayChange && (
          <button type="button" className="button outline small" onClick={() => setEditing(true)}>
            {t('mobile.study.arrange')}
          </button>
        )}
      </div>
      {editing && <StudyPlanSheet params={params} items={plan.items} version={plan.version} onClose={() => setEditing(false)} />}
    </section>
  )
}

interface StudyPlanSheetProps {
  params: Params
  items: readonly Item[]
  version: number
  onClose: () => void
}

function StudyPlanSheet({ params, items: before, version, onClose }: StudyPlanSheetProps) {
  const t = useT()
  const { run, busy, problem } = useAction(putStudyPlan)
  const packs = useOperation(listPacks, { query: { limit: 200 } }).data?.items ?? []
  const answers = useFormValues({ items: [...before], version })
  const { items } = answers.value
  const rows = createRowEditor(items, (next) => answers.change({ items: next }))
  const formatItem = ({ title, minutes, form }: Item) => `${title} ${t('mobile.study.minutes', { minutes })} ${t(studyForms.words[form])}`
  const add = (packId: string) => {
    const { id = null, title = '', minutes = 45 } = packs.find((pack) => pack.id === packId) ?? {}
    rows.add({ id: newId(), packId: id, title, minutes, form: 'COLLECTIVE' })
  }
  return (
    <FormSheet
      title={t('mobile.study.arrange')}
      submitLabel={t('mobile.study.save')}
      busy={busy}
      problem={problem}
      answers={answers}
      conflictLabels={{ items: { label: t('mobile.study.ofGathering'), format: (all) => all.map(formatItem).join('\n') } }}
      onSend={() => run({ params, body: answers.value })}
      onClose={onClose}
    >
      {items.map((item) => (
        <fieldset key={item.id} className="card">
          <legend className="unseen">{item.title === '' ? t('mobile.study.what') : item.title}</legend>
          {item.packId !== null && <p className="lead">{item.title}</p>}
          <Fields
            value={item}
            change={(part) => rows.set(item, part)}
            fields={{
              title: item.packId === null && { type: 'text', label: t('mobile.study.what'), longest: 120 },
              minutes: { type: 'count', label: t('mobile.study.howLong'), most: 480, short: true },
              form: { type: 'one of', label: t('mobile.study.formLabel'), options: studyForms, short: true },
            }}
          />
          <button type="button" className="text quiet" onClick={() => rows.remove(item)}>
            {t('mobile.study.remove')}
          </button>
        </fieldset>
      ))}
      <Fields
        value={{ packId: '' }}
        change={({ packId = '' }) => packId !== '' && add(packId)}
        fields={{
          packId: {
            type: 'one of',
            label: t('mobile.study.add'),
            none: t('mobile.study.choose'),
            ...optionsFrom([...packs.map(({ id, title }) => [id, title] as const), ['-', t('mobile.study.other')]]),
          },
        }}
      />
    </FormSheet>
  )
}
