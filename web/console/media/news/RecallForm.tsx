import { useLocation } from 'wouter'
import { recallArticle } from '#contract/media/newsEditing'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useToast } from '../../ui/toast.tsx'
import { draftPath, editorPath } from './paths.ts'

interface RecallFormProps {
  params: { organisationId: string; articleId: string }
  /** A correction takes the article down too, and then opens the editor. */
  purpose: 'correct' | 'recall'
  onClose: () => void
}

export function RecallForm({ params, purpose, onClose }: RecallFormProps) {
  const t = useT()
  const toast = useToast()
  const [, navigate] = useLocation()
  const action = useAction(recallArticle)
  const draft = useDraft(`recall.${params.articleId}`, { reason: '' })
  const again = purpose === 'correct'
  return (
    <Form
      label={t(`newsroom.${purpose}.button`)}
      draft={draft}
      fields={{ reason: { type: 'text', label: t(`newsroom.${purpose}.reason`), longest: 500, lines: 2, wide: true } }}
      follows={[t(`newsroom.${purpose}.effect`)]}
      action={action}
      danger={!again}
      submitLabel={t(`newsroom.${purpose}.confirm`)}
      onSend={({ reason }) => action.run({ params, body: { reason, again } })}
      onDone={() => {
        toast(t('newsroom.recall.done'))
        navigate((again ? editorPath : draftPath)(params.articleId))
      }}
      onLeave={onClose}
    />
  )
}
