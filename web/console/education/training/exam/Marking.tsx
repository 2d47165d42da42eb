import { Button } from 'antd'
import type { ReactElement } from 'react'
import { type Attempt, listAttempts, markAttempt } from '#contract/education/exams'
import { useT } from '../../../../shared/i18n.ts'
import { QuestionView, Solution } from '../../../../shared/party-life/questionbank/QuestionView.tsx'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { Empty } from '../../../../shared/states.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Field } from '../../../ui/field/Field.tsx'
import { Form } from '../../../ui/field/Form.tsx'
import { NumberField } from '../../../ui/field/NumberField.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import type { ClassTabProps } from '../classProps.ts'

/** A learner's papers, with fields for the marks of essays and blanks. */
export function Marking({ params, memberId }: Pick<ClassTabProps, 'params'> & { memberId: string }): ReactElement {
  const t = useT()
  const request = useOperation(listAttempts, { params, query: { memberId } })
  return (
    <QueryBoundary request={request}>
      {({ items }) =>
        items.length === 0 ? (
          <Empty text={t('classes.exam.noPapers')} />
        ) : (
          <div className="stack">
            {items.map((attempt) => (
              <Paper key={attempt.id} params={params} attempt={attempt} />
            ))}
          </div>
        )
      }
    </QueryBoundary>
  )
}

/** One value per question, by its index, so that two markers' marks for different questions merge. */
interface MarkingValues {
  [index: number]: number | null
  acceptsLateAnswers?: boolean
  version: number
}

function Paper({ params, attempt }: Pick<ClassTabProps, 'params'> & { attempt: Attempt & { version: number } }): ReactElement {
  const t = useT()
  const saving = useAction(markAttempt)
  const { number, mark, fullMarks, questions, responses, lateResponses } = attempt
  const draft = useDraft<MarkingValues>(`marks.${attempt.id}`, {
    ...Object.fromEntries(questions.map(({ solution }, index) => [index, solution?.earned ?? null])),
    version: attempt.version,
  })
  function save({ acceptsLateAnswers, version, ...values }: MarkingValues) {
    const marks = questions.flatMap((_question, index) => {
      const earned = values[index] ?? null
      return earned === null || earned === (draft.base ?? draft.saved)[index] ? [] : [{ index, earned }]
    })
    return saving.run({ params: { ...params, attemptId: attempt.id }, body: { marks, acceptsLateAnswers, version } })
  }
  return (
    <Form
      draft={draft}
      fields={{}}
      action={saving}
      conflictLabels={Object.fromEntries(questions.map((_question, index) => [index, t('classes.exam.earned', { number: index + 1 })]))}
      onSend={save}
      submitLabel={t('classes.exam.saveMarks')}
      renderMore={(send) =>
        lateResponses.length > 0 && (
          <>
            <Button onClick={() => send({ acceptsLateAnswers: true })}>{t('classes.exam.acceptLate')}</Button>
            <Button onClick={() => send({ acceptsLateAnswers: false })}>{t('classes.exam.discardLate')}</Button>
          </>
        )
      }
    >
      <h3>{`${t('classes.exam.attempt', { number })} · ${mark ?? t('classes.exam.toMark')} / ${fullMarks}`}</h3>
      {lateResponses.length > 0 && (
        <div className="inset stack">
          <b>{t('classes.exam.lateHint')}</b>
          {lateResponses.map(({ index, value }) => (
            <p key={index} className="prose">{`${t('classes.exam.question', { number: index + 1 })}：${value.join(' ')}`}</p>
          ))}
        </div>
      )}
      {questions.map(({ solution, ...question }, index) => {
        const isManual = question.type === 'ESSAY' || question.type === 'FILL_IN'
        return (
          <div key={index} className="quiz">
            <QuestionView
              question={question}
              number={index + 1}
              note={t('classes.exam.worth', question)}
              response={responses.find((each) => each.index === index)?.value ?? []}
            />
            {solution && (
              <Solution question={{ ...solution, type: question.type }} isRight={isManual ? null : solution.earned === question.marks} />
            )}
            {isManual && (
              <Field label={t('classes.exam.earned', { number: index + 1 })}>
                <NumberField
                  min={0}
                  max={question.marks}
                  step={0.5}
                  value={draft.value[index] ?? null}
                  onChange={(earned) => draft.change({ [index]: earned })}
                />
              </Field>
            )}
          </div>
        )
      })}
    </Form>
  )
}
