/** Form for a member's question to the branch. The secretary or recorder answers it. */
import { useState } from 'react'
import { Link } from 'wouter'
import { askQuestion } from '#contract/party-life/study'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { postHasPermission } from '../meetings/meeting/gathering.ts'
import { Fields } from '../../ui/form/Fields.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'

export function AskQuestionForm({ packId }: { packId: string | null }) {
  const t = useT()
  const { post } = useSession()
  const asking = useAction(askQuestion)
  const [questionId, setQuestionId] = useState(newId)
  const [text, setText] = useState('')
  const [sent, setSent] = useState(false)
  if (post === null || !postHasPermission(post, 'attend:gathering')) return null

  async function send(organisationId: string) {
    try {
      await asking.run({ params: { organisationId, questionId }, body: { packId, text } })
    } catch {
      return // The error is shown above the button.
    }
    setText('')
    setQuestionId(newId())
    setSent(true)
  }

  return (
    <form
      className="card"
      onSubmit={(event) => {
        event.preventDefault()
        void send(post.organisationId)
      }}
    >
      <Fields
        value={{ text }}
        change={({ text: typed = '' }) => {
          setText(typed)
          setSent(false)
        }}
        error={(name) => asking.problem?.of(`body.${name}`)}
        fields={{
          text: {
            type: 'text',
            label: t('mobile.study.ask'),
            hint: t('mobile.study.askHint', { branch: post.organisationName }),
            longest: 500,
            lines: 2,
          },
        }}
      />
      <ErrorMessage problem={asking.problem} except={['body.text']} />
      <p className="saved" role="status">
        {sent && (
          <>
            {t('mobile.study.asked')} <Link href="/study/questions">{t('mobile.study.questions')}</Link>
          </>
        )}
      </p>
      <button type="submit" className="button outline wide" disabled={asking.busy || text.trim() === ''}>
        {t('mobile.study.send')}
      </button>
    </form>
  )
}
