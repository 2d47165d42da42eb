/** Asking the superior, and replying as an officer. */
import { type ReactElement, useState } from 'react'
import { Link, useSearchParams } from 'wouter'
import {
  askSuperior,
  escalateQuestion,
  type KnowledgeQuestion,
  listAskedQuestions,
  listReceivedQuestions,
  replyToQuestion,
} from '#contract/administration/knowledge'
import { emptyReply, questionFields, replyFields, toReplyBody } from '../../../shared/administration/knowledge/forms.ts'
import { QuestionView } from '../../../shared/administration/knowledge/QuestionView.tsx'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, usePagedOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { AreaSearch } from '../../party-life/floating/AreaSearch.tsx'
import { loadLastArea } from '../../public-services/reports/lastArea.ts'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { LoadMore } from '../../ui/LoadMore.tsx'
import { permitted } from '../../ui/feature.ts'
import { FormSheet } from '../../ui/FormSheet.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/form/Form.tsx'

/** `?q=` fills in the question. */
export function AskPage(): ReactElement {
  const t = useT()
  const session = useSession()
  const [searchParams, setSearchParams] = useSearchParams()
  const [area, setArea] = useState(loadLastArea)
  const [questionId, setQuestionId] = useState(newId)
  const given = searchParams.get('q') ?? ''
  const form = useDraft(`askedQuestion.${given}`, { text: given })
  const { text } = form.value
  const { run, busy, problem } = useAction(askSuperior)
  const request = usePagedOperation(listAskedQuestions, { query: {} })
  const isReady = text.trim() !== '' && (session.post !== null || area !== undefined)
  async function send(): Promise<void> {
    await run({ params: { questionId }, body: { text, areaCode: area?.code.padEnd(12, '0') } })
    form.clear()
    setQuestionId(newId())
    setSearchParams({}, { replace: true })
  }
  return (
    <Page title={t('knowledge.ask')} back="/">
      <Form
        className="card"
        fields={questionFields()}
        answers={form}
        action={{ busy, problem }}
        ready={isReady}
        note={session.post === null && <AreaSearch exact label={t('knowledge.area')} place={area} onChange={setArea} />}
        submitLabel={t('knowledge.send')}
        onSend={send}
      />
      {permitted('keep:register')(session) && (
        <Link className="button outline wide" href="/ask/received">
          {t('knowledge.views.received')}
        </Link>
      )}
      <h2>{t('knowledge.views.asked')}</h2>
      <QueryBoundary request={request}>{({ items }) => <QuestionCards items={items} />}</QueryBoundary>
      <LoadMore request={request} />
    </Page>
  )
}

/** @param questionId opens the reply form of this question */
export function ReceivedPage({ questionId }: { questionId: string | undefined }): ReactElement {
  const t = useT()
  const [openId, setOpenId] = useState(questionId)
  const [passedTo, setPassedTo] = useState<string>()
  const request = usePagedOperation(listReceivedQuestions, { query: {} })
  const open = request.data?.items.find(({ id, reply }) => id === openId && reply === null)
  return (
    <Page title={t('knowledge.views.received')} back="/">
      {passedTo !== undefined && <p role="status">{t('knowledge.escalated', { office: passedTo })}</p>}
      <QueryBoundary request={request}>{({ items }) => <QuestionCards items={items} onReply={setOpenId} />}</QueryBoundary>
      <LoadMore request={request} />
      {open && <ReplySheet question={open} onEscalated={setPassedTo} onClose={() => setOpenId(undefined)} />}
    </Page>
  )
}

function QuestionCards({
  items,
  onReply,
}: {
  items: readonly KnowledgeQuestion[]
  onReply?: (id: string) => void
}): ReactElement | ReactElement[] {
  const t = useT()
  if (items.length === 0) return <Empty text={t('knowledge.noQuestions')} />
  return items.map((question) => (
    <article key={question.id} className="card">
      <QuestionView question={question} />
      {onReply && question.reply === null && (
        <button type="button" className="button outline wide" onClick={() => onReply(question.id)}>
          {t('knowledge.replyTo')}
        </button>
      )}
    </article>
  ))
}

interface ReplySheetProps {
  question: KnowledgeQuestion
  onEscalated: (officeName: string) => void
  onClose: () => void
}

function ReplySheet({ question, onEscalated, onClose }: ReplySheetProps): ReactElement {
  const t = useT()
  const action = useAction(replyToQuestion)
  const escalation = useAction(escalateQuestion)
  const form = useDraft(`questionReply.${question.id}`, emptyReply(question))
  const params = { questionId: question.id }
  const busy = action.busy || escalation.busy
  const escalate = async (): Promise<void> => onEscalated((await escalation.run({ params, body: {} })).officeName)
  return (
    <FormSheet
      title={t('knowledge.replyTo')}
      submitLabel={t('knowledge.sendReply')}
      busy={busy}
      problem={action.problem}
      fields={replyFields(form.value)}
      answers={form}
      onSend={() => action.run({ params, body: toReplyBody(form.value) })}
      onClose={onClose}
    >
      <QuestionView question={question} />
      <button type="button" className="button outline wide" disabled={busy} onClick={() => void escalate().catch(() => {})}>
        {t('knowledge.escalate')}
      </button>
      <ErrorMessage problem={escalation.problem} />
    </FormSheet>
  )
}
