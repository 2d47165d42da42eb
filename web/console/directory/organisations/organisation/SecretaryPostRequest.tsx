/** Shown when the registered secretary has no secretary post yet. Offers to request the post, or says that the request is pending. */
import { Button } from 'antd'
import type { z } from 'zod'
import { type listPosts, putOffice } from '#contract/portal/posts'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { usePermission } from '../../../ui/permissions.ts'

interface SecretaryPostRequestProps {
  organisationId: string
  secretary: NonNullable<z.output<(typeof listPosts)['returns']>['secretary']>
}

export function SecretaryPostRequest({ organisationId, secretary: { memberId, name, asked } }: SecretaryPostRequestProps) {
  const t = useT()
  const may = usePermission()
  const action = useAction(putOffice)
  const requestPost = () => void action.run({ params: { organisationId, memberId } }).catch(() => {})
  return (
    <>
      <p>{t(asked ? 'console.posts.secretaryAsked' : 'console.posts.secretaryWithout', { name })}</p>
      <FormError problem={action.problem} />
      {!asked && may('change:organisation') && (
        <Button loading={action.busy} onClick={requestPost}>
          {t('console.posts.askForSecretary')}
        </Button>
      )}
    </>
  )
}
