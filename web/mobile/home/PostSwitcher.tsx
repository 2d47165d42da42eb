import type { ReactNode } from 'react'
import { roles } from '#contract/roles'
import { useT } from '../../shared/i18n.ts'
import { isSelectablePost, type Post, useSession } from '../../shared/session.tsx'
import { Icon } from '../ui/Icon.tsx'

/** Shows and switches the active post. Permissions of several posts are never combined, so the user selects one. */
export function PostSwitcher(): ReactNode {
  const t = useT()
  const { me, post, choosePost } = useSession()
  if (post === null) return me.member === null ? null : <p className="post-line">{me.member.organisationName}</p>
  const label = (p: Post) => t('mobile.home.postName', { organisation: p.organisationName, role: t(roles[p.role]) })
  const posts = me.posts.filter((p) => isSelectablePost(p) || p.id === post.id)
  if (posts.length < 2) return <p className="post-line">{label(post)}</p>
  return (
    <label className="post-line choose-post">
      <span className="unseen">{t('mobile.home.choosePost')}</span>
      <select value={post.id} onChange={(event) => choosePost(event.target.value)}>
        {posts.map((p) => (
          <option key={p.id} value={p.id}>
            {label(p)}
          </option>
        ))}
      </select>
      <span className="choose-mark" aria-hidden="true">
        <span>{t('mobile.home.change')}</span> <Icon name="down" />
      </span>
    </label>
  )
}
