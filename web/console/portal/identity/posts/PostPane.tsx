import { Button } from 'antd'
import { useState } from 'react'
import { canBeHandedOver } from '#contract/portal/posts'
import { formatDate } from '../../../../shared/dates.ts'
import { dynamicKey, useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { DescriptionList } from '../../../ui/list/DescriptionList.tsx'
import { EndPost, type PostAssignment } from './EndPost.tsx'
import { HandOverForm } from './HandOverForm.tsx'

/** Shows a post's holder and permissions, with buttons to hand it over or end it. */
export function PostPane({ post, onEnded }: { post: PostAssignment; onEnded: () => void }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const [action, setAction] = useState<'end' | 'handOver'>()
  return (
    <>
      <p className="member-name">
        <b>{post.personName}</b> <span className="tag">{localize(post.roleName)}</span>
      </p>
      <DescriptionList
        facts={[
          [t('console.posts.place'), post.organisationName],
          [t('console.posts.phone'), post.phoneMasked],
          [t('console.from'), formatDate(post.from, language)],
          [t('console.until'), post.until === null ? t('console.posts.open') : formatDate(post.until, language)],
          [t('console.posts.may'), t(dynamicKey(`console.posts.can.${post.role}`))],
        ]}
      />
      {action === 'handOver' && <HandOverForm post={post} onDone={onEnded} onLeave={() => setAction(undefined)} />}
      {action === 'end' && <EndPost post={post} onEnded={onEnded} onLeave={() => setAction(undefined)} />}
      {action === undefined && post.mayEnd && (
        <div className="buttons">
          {canBeHandedOver(post.role) && <Button onClick={() => setAction('handOver')}>{t('console.posts.handOver')}</Button>}
          <Button danger onClick={() => setAction('end')}>
            {t('console.posts.end')}
          </Button>
        </div>
      )}
    </>
  )
}
