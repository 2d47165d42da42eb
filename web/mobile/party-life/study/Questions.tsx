/** Members see their own questions and the answers. Secretaries and recorders see the branch's questions and answer them. */
import type { z } from 'zod'
import { answerQuestion, listMyQuestions, listQuestions, type Question as QuestionShape } from '#contract/party-life/study'
import { formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useFormValues } from '../../../shared/questions.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { postHasPermission } from '../meetings/meeting/gathering.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Fields } from '../../ui/form/Fields.tsx'
import { Page } from '../../ui/Page.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { AskQuestionForm } from './AskQuestionForm.tsx'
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
      {question.answeredAt === null && answerAt !== undefined && <AnswerForm questionId={question.id} organisationId={answerAt} />}
    </article>
  )
}

function AnswerForm({ questionId, organisationId }: { questionId: string; organisationId: string }) {
  const t = useT()
  const answering = useAction(answerQuestion)
  const answers = useFormValues({ text: '' })
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        // The error is shown beside the button.
        answering.run({ params: { organisationId, questionId }, body: answers.value }).catch(() => {})
      }}
    >
      <Fields
        {...answers}
        error={(name) => answering.problem?.of(`body.${name}`)}
        fields={{ text: { type: 'text', label: t('mobile.study.answer'), longest: 2000, lines: 2 } }}
      />
      <ErrorMessage problem={answering.problem} except={['body.text']} />
      <button type="submit" className="button small" disabled={answering.busy || answers.value.text.trim() === ''}>
        {t('mobile.study.sendAnswer')}
      </button>
    </form>
  )
}
