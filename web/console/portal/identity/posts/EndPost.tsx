import type { z } from 'zod'
import { endPost, type HeldPost } from '#contract/portal/posts'
import { dynamicKey, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { ConfirmPanel } from '../../../ui/field/ConfirmPanel.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { useToast } from '../../../ui/toast.tsx'
import '../translations.ts'

export type PostAssignment = z.output<typeof HeldPost>

interface EndPostProps {
  post: PostAssignment
  onEnded: () => void
  onLeave: () => void
}

/**
 * Asks for confirmation before ending a post, which takes effect immediately unless it needs a second approver. Names the holder and the
 * permissions they lose.
 */
export function EndPost({ post, onEnded, onLeave }: EndPostProps) {
  const t = useT()
  const localize = useLocalize()
  const toast = useToast()
  const ending = useAction(endPost)
  const names = { name: post.personName, role: localize(post.roleName), place: post.organisationName }

  async function end() {
    await ending.run({ params: { organisationId: post.organisationId, postId: post.id } })
    toast(t('console.posts.ended', names))
    onEnded()
  }

  if (ending.problem?.code === 'AGREEMENT_NEEDED') return <FormError problem={ending.problem} />
  return (
    <ConfirmPanel
      label={t('console.posts.end')}
      submitLabel={t('console.posts.confirm')}
      cancelLabel={t('console.posts.keep')}
      busy={ending.busy}
      onConfirm={() => void end().catch(() => {})}
      onCancel={onLeave}
    >
      <p>
        <b>{t('console.posts.ending', names)}</b>
      </p>
      <p>{t('console.posts.noLonger', { can: t(dynamicKey(`console.posts.can.${post.role}`)) })}</p>
      {post.role === 'BRANCH_SECRETARY' && <p>{t('console.posts.lastOne', names)}</p>}
      <p>{t(post.takesTwo ? 'console.posts.afterAgreement' : 'console.posts.atOnce')}</p>
      <FormError problem={ending.problem} />
    </ConfirmPanel>
  )
}
