/** Self-assessment form (个人自评). The submitted text is stored encrypted. */
import { useState } from 'react'
import { useLocation } from 'wouter'
import { getMyLife } from '#contract/party-life/anniversaries'
import { putMyAssessment } from '#contract/party-life/reviews'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Empty, Loading } from '../../../shared/states.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Choice } from '../../ui/Choice.tsx'
import { Field } from '../../ui/Field.tsx'
import { Page } from '../../ui/Page.tsx'
import { useEncryptedValue } from '../../ui/useEncryptedValue.ts'
import { type Grade, gradeOptions } from './gradeLabels.ts'
import { Form } from '../../ui/form/Form.tsx'

interface SelfAssessmentValues {
  text: string
  own: Grade | 'NONE'
  version: number
}

export function SelfAssessmentPage() {
  const t = useT()
  const request = useOperation(getMyLife, {})
  const draft = useEncryptedValue<SelfAssessmentValues & { year: string }>('assessment')
  return (
    <Page title={t('mobile.reviews.assess.title')} back="/reviews">
      <QueryBoundary request={request}>
        {({ review }) =>
          review?.may.includes('assess') !== true ? (
            <Empty text={t('mobile.reviews.step.over')} />
          ) : draft.value === undefined ? (
            <Loading />
          ) : (
            <SelfAssessmentForm
              year={review.year}
              saved={{ text: review.assessment, own: review.ownGrade ?? 'NONE', version: review.assessmentVersion }}
              unsent={draft.value?.year === review.year ? draft.value : undefined}
              keep={(values) => draft.keep(values && { ...values, year: review.year })}
            />
          )
        }
      </QueryBoundary>
    </Page>
  )
}

interface SelfAssessmentFormProps {
  year: string
  saved: SelfAssessmentValues
  /** The draft on this device. One from an earlier release has no version. */
  unsent: Partial<SelfAssessmentValues> | undefined
  /** Saves the unsent draft, encrypted, on this device. Pass null after sending. */
  keep: (values: SelfAssessmentValues | null) => void
}

function SelfAssessmentForm({ year, saved, unsent, keep }: SelfAssessmentFormProps) {
  const t = useT()
  const [, navigate] = useLocation()
  const { run, busy, problem } = useAction(putMyAssessment)
  const [values, setValues] = useState({ ...saved, ...unsent })
  const { text, own, version } = values
  const [base, setBase] = useState(version === saved.version ? saved : undefined)
  const options = [...gradeOptions(t), { value: 'NONE' as const, name: t('mobile.reviews.assess.noGrade') }]

  function write(part: Partial<SelfAssessmentValues>) {
    const next = { text, own, version, ...part }
    setValues(next)
    keep(next)
  }

  function rebase(next: SelfAssessmentValues, nextBase: SelfAssessmentValues) {
    write(next)
    setBase(nextBase)
  }

  async function send() {
    await run({ params: { year }, body: { text, ownGrade: own === 'NONE' ? null : own, version } })
    keep(null)
    navigate('/reviews', { replace: true })
  }

  return (
    <Form
      answers={{ value: { text, own, version }, change: write, base, saved, rebase }}
      conflictLabels={{
        text: t('mobile.reviews.assess.text'),
        own: { label: t('mobile.reviews.assess.grade'), format: (grade) => options.find(({ value }) => value === grade)?.name ?? '' },
      }}
      errorFields={['body.text']}
      action={{ busy, problem }}
      ready={text.trim() !== '' || saved.text !== '' || saved.own !== 'NONE'}
      submitLabel={t('mobile.reviews.assess.send')}
      onSend={send}
    >
      <section className="card">
        <Field label={t('mobile.reviews.assess.text')} hint={t('mobile.reviews.assess.hint')} error={problem?.of('body.text')}>
          {(attributes) => (
            <textarea {...attributes} rows={10} maxLength={8000} value={text} onChange={(event) => write({ text: event.target.value })} />
          )}
        </Field>
        <Choice label={t('mobile.reviews.assess.grade')} value={own} options={options} onChange={(grade) => write({ own: grade })} />
      </section>
      <p className="note">{t('mobile.reviews.assess.sealed')}</p>
    </Form>
  )
}
