import { Button } from 'antd'
import { useState } from 'react'
import { formatDate } from '../../../../shared/dates.ts'
import { dynamicKey, useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { DescriptionList } from '../../../ui/list/DescriptionList.tsx'
import { EndPost, type PostAssignment } from './EndPost.tsx'

/** Shows a post's holder and permissions, with a button to end it. */
export function PostPane({ post, onEnded }: { post: PostAssignment; onEnded: () => void }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const [ending, setEnding] = useState(false)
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
      {ending ? (
        <EndPost post={post} onEnded={onEnded} onLeave={() => setEnding(false)} />
      ) : (
        post.mayEnd && (
          <div className="buttons">
            <Button danger onClick={() => setEnding(true)}>
              {t('console.posts.end')}
            </Button>
          </div>
        )
      )}
    </>
  )
}
