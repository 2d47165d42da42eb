/** Hands a post and its open tasks to a successor, after a second person's approval. */
import { handOverPost } from '#contract/portal/posts'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import type { PostAssignment } from './EndPost.tsx'

interface HandOverFormProps {
  post: PostAssignment
  onDone: () => void
  onLeave: () => void
}

export function HandOverForm({ post, onDone, onLeave }: HandOverFormProps) {
  const t = useT()
  const handingOver = useAction(handOverPost)
  const draft = useDraft(`handOver.${post.id}`, { name: '', phone: '' }, ['phone'])
  return (
    <>
      <p>{t('console.posts.handOverEffect', { name: post.personName })}</p>
      <Form
        draft={draft}
        fields={{
          name: { type: 'text', label: t('console.posts.successor'), longest: 40 },
          phone: { type: 'digits', label: t('console.posts.phone'), hint: t('console.posts.phoneOwn'), longest: 11 },
        }}
        ready={draft.value.name.trim() !== '' && draft.value.phone.length === 11}
        action={handingOver}
        onSend={async (body) => {
          await handingOver.run({ params: { organisationId: post.organisationId, postId: post.id }, body })
        }}
        onDone={onDone}
        submitLabel={t('console.posts.submitHandOver')}
        onLeave={onLeave}
      />
    </>
  )
}
