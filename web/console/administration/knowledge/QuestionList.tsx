/** The user's own questions or those to their office, with the forms to ask and reply. */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { useSearchParams } from 'wouter'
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
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'
import { useToast } from '../../ui/toast.tsx'

export function QuestionList({ box, tabs }: { box: 'received' | 'asked'; tabs: ReactElement }): ReactElement {
  const t = useT()
  const request = useList(box === 'asked' ? listAskedQuestions : listReceivedQuestions, { query: {} })
  const askPane = (text: string) => ({ title: t('knowledge.ask'), body: <AskForm text={text} /> })
  function questionPane(id: string) {
    const question = request.data?.items.find((each) => each.id === id)
    if (question === undefined) return undefined
    const body = (
      <>
        <QuestionView question={question} />
        {box === 'received' && question.reply === null && <ReplyForm question={question} />}
      </>
    )
    return { title: t(`knowledge.views.${box}`), body }
  }
  return (
    <ListPage
      above={tabs}
      label={t(`knowledge.views.${box}`)}
      empty={t('knowledge.noQuestions')}
      request={request}
      idOf={(row) => row.id}
      adds={{ words: t('knowledge.ask') }}
      columns={[
        { key: 'text', title: t('knowledge.title.ANSWER'), namesRow: true, cell: (row) => row.text },
        { key: 'askerName', title: t('knowledge.asker'), hideWhenNarrow: true, cell: (row) => row.askerName },
        { key: 'office', title: t('knowledge.office'), hideWhenNarrow: true, cell: (row) => placeName(row.officeName) },
        { key: 'askedAt', title: t('knowledge.askedAt'), hideWhenNarrow: true, cell: (row) => dateTimeText(row.askedAt) },
        {
          key: 'state',
          title: t('knowledge.state'),
          cell: ({ reply }) => t(reply === null ? 'knowledge.waiting' : 'knowledge.answered'),
          tone: ({ reply }) => (reply === null ? 'wait' : 'ok'),
        },
      ]}
      panes={{ question: questionPane, new: () => askPane(''), ask: askPane }}
    />
  )
}

function AskForm({ text }: { text: string }): ReactElement {
  const t = useT()
  const [, setSearchParams] = useSearchParams()
  const [questionId] = useState(newId)
  const action = useAction(askSuperior)
  const draft = useDraft(`knowledgeQuestion.${text}`, { text })
  return (
    <Form
      draft={draft}
      fields={questionFields()}
      action={action}
      onSend={(body) => action.run({ params: { questionId }, body })}
      submitLabel={t('knowledge.send')}
      onDone={() => setSearchParams({ box: 'asked', question: questionId }, { replace: true })}
      onLeave={() => setSearchParams({ box: 'asked' }, { replace: true })}
    />
  )
}

function ReplyForm({ question }: { question: KnowledgeQuestion }): ReactElement {
  const t = useT()
  const toast = useToast()
  const action = useAction(replyToQuestion)
  const escalation = useAction(escalateQuestion)
  const draft = useDraft(`knowledgeReply.${question.id}`, emptyReply(question))
  const params = { questionId: question.id }
  async function escalate(): Promise<void> {
    const { officeName } = await escalation.run({ params, body: {} })
    toast(t('knowledge.escalated', { office: officeName }))
  }
  return (
    <Form
      draft={draft}
      fields={replyFields(draft.value)}
      action={action}
      onSend={(values) => action.run({ params, body: toReplyBody(values) })}
      submitLabel={t('knowledge.sendReply')}
      renderMore={() => (
        <Button disabled={escalation.busy} onClick={() => void escalate().catch(() => {})}>
          {t('knowledge.escalate')}
        </Button>
      )}
    >
      <FormError problem={escalation.problem} />
    </Form>
  )
}
