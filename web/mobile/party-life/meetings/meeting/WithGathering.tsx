/** Renders a gathering page once the gathering and the stored drafts have loaded. */
import type { ReactNode } from 'react'
import { roles } from '#contract/roles'
import type { Problem } from '../../../../shared/client.ts'
import { type Gathering, useGathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Empty, Failed, Loading } from '../../../../shared/states.tsx'
import { Page } from '../../../ui/Page.tsx'
import { type GatheringPath, pathOf } from './gathering.ts'
import '../translations.ts'

interface WithGatheringProps extends GatheringPath {
  /** The page title while loading. */
  title: string
  back?: string
  /** Renders the whole page. */
  children: (gathering: Gathering) => ReactNode
}

export function WithGathering({ organisationId, gatheringId, title, back, children }: WithGatheringProps) {
  const { open } = useSync()
  const asked = useGathering({ organisationId, gatheringId })
  if (asked.data !== undefined && open) return children(asked.data)
  return (
    <Page title={title} back={back ?? pathOf({ organisationId, id: gatheringId })}>
      {asked.data === undefined && asked.error ? (
        <PostNeeded organisationId={organisationId} problem={asked.error}>
          <Failed problem={asked.error} retry={() => void asked.refetch()} />
        </PostNeeded>
      ) : (
        <Loading />
      )}
    </Page>
  )
}

interface PostNeededProps {
  organisationId: string
  problem: Problem
  /** Shown if the user has no other post at this organisation. */
  children: ReactNode
}

/** Offers to switch posts if the active post has no access but the user holds another post at this organisation. */
function PostNeeded({ organisationId, problem, children }: PostNeededProps) {
  const t = useT()
  const { me, post, choosePost } = useSession()
  const refused = problem.code === 'NOT_ALLOWED' || problem.code === 'NOT_FOUND'
  const other = me.posts.find((p) => p.organisationId === organisationId && p.id !== post?.id)
  if (!refused || other === undefined || post?.organisationId === organisationId) return children
  const name = t('mobile.home.postName', { organisation: other.organisationName, role: t(roles[other.role]) })
  return (
    <Empty text={t('mobile.post.other', { name })}>
      <button type="button" onClick={() => choosePost(other.id)}>
        {t('mobile.post.change')}
      </button>
    </Empty>
  )
}
