/** Form for a member's question to the branch. The secretary or recorder answers it. */
import { useState } from 'react'
import { Link } from 'wouter'
import { askQuestion } from '#contract/party-life/study'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { postHasPermission } from '../meetings/meeting/gathering.ts'
import { Form } from '../../ui/form/Form.tsx'
import { useDraft } from '../../../shared/form/draft.ts'

export function AskQuestionForm({ packId }: { packId: string | null }) {
  const t = useT()
  const { post } = useSession()
  const asking = useAction(askQuestion)
  const [questionId, setQuestionId] = useState(newId)
  const draft = useDraft(`study.question.${packId ?? ''}`, { text: '' })
  const { text } = draft.value
  const [sent, setSent] = useState(false)
  if (post === null || !postHasPermission(post, 'attend:gathering')) return null

  async function send(organisationId: string) {
    await asking.run({ params: { organisationId, questionId }, body: { packId, text } })
    draft.clear()
    setQuestionId(newId())
    setSent(true)
  }

  return (
    <Form
      className="card"
      fields={{
        text: {
          type: 'text',
          label: t('mobile.study.ask'),
          hint: t('mobile.study.askHint', { branch: post.organisationName }),
          longest: 500,
          lines: 2,
        },
      }}
      answers={draft}
      action={asking}
      ready={text.trim() !== ''}
      note={
        <p className="saved" role="status">
          {sent && !draft.changed && (
            <>
              {t('mobile.study.asked')} <Link href="/study/questions">{t('mobile.study.questions')}</Link>
            </>
          )}
        </p>
      }
      submitLabel={t('mobile.study.send')}
      submitClass="outline wide"
      onSend={() => send(post.organisationId)}
    />
  )
}
