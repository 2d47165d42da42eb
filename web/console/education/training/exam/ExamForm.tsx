import { Button } from 'antd'
import type { ReactElement } from 'react'
import { deleteExam, type Exam, type ExamSection, maxPaperQuestions, putExam } from '#contract/education/exams'
import { listBankQuestions } from '#contract/party-life/questionbank'
import { questionTypes } from '#contract/party-life/quiz'
import { addDays } from '#rules'
import { momentAt, formatDateTime } from '../../../../shared/dates.ts'
import { useT, useLanguage } from '../../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { createRowEditor } from '../../../../shared/questions.ts'
import { QuestionPicker } from '../../../party-life/questionbank/QuestionPicker.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Field } from '../../../ui/field/Field.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { Form } from '../../../ui/field/Form.tsx'
import { MomentField } from '../../../ui/field/MomentField.tsx'
import { NativeSelect } from '../../../ui/field/NativeSelect.tsx'
import { NumberField } from '../../../ui/field/NumberField.tsx'
import { RowButtons } from '../../../ui/field/RowButtons.tsx'
import { useToday } from '../../../ui/field/today.ts'
import type { ClassTabProps } from '../classProps.ts'

const newSection: ExamSection = { type: 'SINGLE', marks: 5, questionIds: [], count: 10, topic: '' }

/** Proposes one attempt tomorrow, with drawn questions instead of named ones. */
const proposeResit = (exam: Exam, today: string): Exam => ({
  ...exam,
  opensAt: momentAt(addDays(today, 1), '08:00'),
  closesAt: momentAt(addDays(today, 1), '23:00'),
  maxAttempts: 1,
  shufflesOptions: true,
  sections: exam.sections.map((section) => ({ ...section, count: section.questionIds.length || section.count, questionIds: [] })),
})

export function ExamForm({
  params,
  detail,
  stored,
  isResit = false,
  onClose,
}: Omit<ClassTabProps, 'heading'> & { stored: Exam | null; isResit?: boolean; onClose: () => void }): ReactElement {
  const t = useT()
  const [saving, deleting] = [useAction(putExam), useAction(deleteExam)]
  const today = useToday()
  const language = useLanguage()
  const draft = useDraft<Omit<Exam, 'version' | 'isResit'> & { version: number | undefined }>(
    `${isResit ? 'resit' : 'exam'}.${detail.id}`,
    (isResit && stored ? proposeResit(stored, today) : stored) ?? {
      title: detail.title,
      opensAt: momentAt(detail.lastDay, '08:00'),
      closesAt: momentAt(detail.lastDay, '23:00'),
      minutes: 45,
      maxAttempts: 2,
      passPercent: 60,
      shufflesOptions: true,
      sections: [newSection],
      version: undefined,
    },
  )
  const { sections } = draft.value
  const setSections = (rows: ExamSection[]) => draft.change({ sections: rows })
  const rows = createRowEditor(sections, setSections)
  const moment = (name: 'opensAt' | 'closesAt') =>
    ({
      type: 'own',
      label: t(`classes.exam.${name}`),
      field: <MomentField value={draft.value[name]} onMoment={(value) => draft.change({ [name]: value })} />,
    }) as const
  const formatSection = ({ type, topic, marks, count, questionIds }: ExamSection) =>
    [
      t(questionTypes.words[type]),
      topic,
      `${t('classes.exam.count')} ${questionIds.length || count}`,
      `${t('classes.exam.marks')} ${marks}`,
    ]
      .filter(Boolean)
      .join(' · ')
  return (
    <Form
      draft={draft}
      fields={{
        title: { type: 'text', label: t('classes.exam.title'), longest: 80, wide: true },
        opensAt: moment('opensAt'),
        closesAt: moment('closesAt'),
        minutes: { type: 'count', label: t('classes.exam.minutes'), most: 480 },
        maxAttempts: { type: 'count', label: t('classes.exam.maxAttempts'), most: 10 },
        passPercent: !isResit && { type: 'count', label: t('classes.exam.passPercent'), most: 100 },
        shufflesOptions: { type: 'yes/no', label: t('classes.exam.shufflesOptions') },
      }}
      conflictLabels={{
        opensAt: { label: t('classes.exam.opensAt'), format: (value) => formatDateTime(value, language) },
        closesAt: { label: t('classes.exam.closesAt'), format: (value) => formatDateTime(value, language) },
        sections: { label: t('classes.exam.sections'), format: (all) => all.map(formatSection).join('\n') },
      }}
      action={saving}
      onSend={(body) => saving.run({ params, body: { ...body, isResit } })}
      onDone={onClose}
      onLeave={onClose}
      submitLabel={t('classes.save')}
      renderMore={() =>
        stored &&
        !isResit && (
          <Button danger onClick={() => void deleting.run({ params }).then(onClose, () => {})}>
            {t('classes.exam.delete')}
          </Button>
        )
      }
    >
      {sections.map((section, n) => (
        <fieldset key={n} className="card">
          <legend>{t('classes.exam.section', { number: n + 1 })}</legend>
          <SectionFields organisationId={params.organisationId} section={section} onChange={(change) => rows.set(section, change)} />
          <RowButtons rows={sections} row={section} name={t('classes.exam.section', { number: n + 1 })} onRows={setSections} />
        </fieldset>
      ))}
      <div className="buttons">
        <Button onClick={() => rows.add({ ...newSection })}>{t('classes.exam.addSection')}</Button>
        <b role="status">
          {t('classes.exam.fullMarks', {
            marks: sections.reduce((sum, { marks, count, questionIds }) => sum + marks * (questionIds.length || count), 0),
          })}
        </b>
      </div>
      <FormError problem={deleting.problem} />
    </Form>
  )
}

interface SectionFieldsProps {
  organisationId: string
  section: ExamSection
  onChange: (change: Partial<ExamSection>) => void
}

function SectionFields({
  organisationId,
  section: { type, marks, count, topic, questionIds },
  onChange,
}: SectionFieldsProps): ReactElement {
  const t = useT()
  const bank = useOperation(listBankQuestions, { params: { organisationId }, query: { usage: 'EXAM', type, limit: 200 } }).data
  const counts = bank?.counts.filter((each) => each.usage === 'EXAM' && each.type === type) ?? []
  const available = counts.reduce((sum, each) => sum + (topic === '' || each.topic === topic ? each.count : 0), 0)
  return (
    <>
      <Field label={t('classes.exam.type')}>
        <NativeSelect
          options={questionTypes}
          value={type}
          onChoose={(next) => onChange({ type: next ?? type, questionIds: [], topic: '' })}
        />
      </Field>
      <Field label={t('classes.exam.marks')}>
        <NumberField min={0.5} max={100} step={0.5} value={marks} onChange={(next) => onChange({ marks: next ?? 1 })} />
      </Field>
      {questionIds.length === 0 && (
        <>
          <Field label={t('classes.exam.count')} hint={t('classes.exam.available', { count: available })}>
            <NumberField min={1} max={maxPaperQuestions} precision={0} value={count} onChange={(next) => onChange({ count: next ?? 1 })} />
          </Field>
          <Field label={t('classes.exam.topic')}>
            <NativeSelect
              none={t('classes.exam.allTopics')}
              options={counts.flatMap((each) => each.topic || [])}
              nameOf={(each) => each}
              value={topic}
              onChoose={(next) => onChange({ topic: next ?? '' })}
            />
          </Field>
        </>
      )}
      <QuestionPicker
        organisationId={organisationId}
        usage="EXAM"
        type={type}
        chosen={questionIds.map((id, n) => ({
          id,
          stem: bank?.items.find((each) => each.id === id)?.stem ?? t('classes.exam.question', { number: n + 1 }),
        }))}
        onChange={(chosen) => onChange({ questionIds: chosen.map(({ id }) => id) })}
      />
    </>
  )
}
