/** Members see their own questions and the answers. Secretaries and recorders see the branch's questions and answer them. */
import type { z } from 'zod'
import { answerQuestion, listMyQuestions, listQuestions, type Question as QuestionShape } from '#contract/party-life/study'
import { formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { postHasPermission } from '../meetings/meeting/gathering.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Page } from '../../ui/Page.tsx'
import { AskQuestionForm } from './AskQuestionForm.tsx'
import { Form } from '../../ui/form/Form.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import './study.css'

type Question = z.output<typeof QuestionShape>

export function Questions() {
  const t = useT()
  const { post } = useSession()
  const canAnswer = postHasPermission(post, 'answer:study')
  const organisationId = post?.organisationId ?? ''
  const branch = useOperation(listQuestions, { params: { organisationId }, query: { limit: 100 } }, { enabled: canAnswer })
  const myQuestions = useOperation(listMyQuestions, {}, { enabled: !canAnswer })
  return (
    <Page title={t(canAnswer ? 'mobile.study.branchQuestions' : 'mobile.study.questions')} back="/study">
      <QueryBoundary request={canAnswer ? branch : myQuestions}>
        {({ items }) => (
          <>
            {items.length === 0 && <Empty text={t(canAnswer ? 'mobile.study.noBranchQuestions' : 'mobile.study.noQuestions')} />}
            {items.map((question) => (
              <QuestionCard key={question.id} question={question} answerAt={canAnswer ? organisationId : undefined} />
            ))}
          </>
        )}
      </QueryBoundary>
      <AskQuestionForm packId={null} />
    </Page>
  )
}

function QuestionCard({ question, answerAt }: { question: Question; answerAt: string | undefined }) {
  const t = useT()
  const language = useLanguage()
  return (
    <article className="card">
      {question.about !== '' && <p className="quiet">{t('mobile.study.about', { title: question.about })}</p>}
      <p className="lead">{question.text}</p>
      <p className="quiet">
        {question.byName} {formatDateTime(question.askedAt, language)}
      </p>
      {question.answeredAt !== null && (
        <>
          <p className="prose">{question.answer}</p>
          <p className="quiet">
            {t('mobile.study.answeredBy', { name: question.answeredBy })} {formatDateTime(question.answeredAt, language)}
          </p>
        </>
      )}
      {question.answeredAt === null && answerAt === undefined && <p className="wait">{t('mobile.study.waitsForAnswer')}</p>}
      {answerAt !== undefined && <AnswerForm question={question} organisationId={answerAt} />}
    </article>
  )
}

function AnswerForm({ question, organisationId }: { question: Question; organisationId: string }) {
  const t = useT()
  const answering = useAction(answerQuestion)
  const { id: questionId, answer, answeredAt, version } = question
  const answers = useDraft(`study.answer.${questionId}`, { text: answer, version })
  const { text } = answers.value
  // If a colleague answers first, the form stays as long as it holds an unsent text.
  if (answeredAt !== null && (!answers.changed || text === answers.base?.text || text.trim() === answer)) return null
  async function send(): Promise<void> {
    await answering.run({ params: { organisationId, questionId }, body: answers.value })
    answers.clear()
  }
  return (
    <Form
      fields={{ text: { type: 'text', label: t('mobile.study.answer'), longest: 2000, lines: 2 } }}
      answers={answers}
      action={answering}
      ready={text.trim() !== ''}
      submitLabel={t('mobile.study.sendAnswer')}
      submitClass="small"
      onSend={send}
    />
  )
}
