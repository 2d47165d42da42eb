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
import { type GatheringPath, gatheringHref } from './gathering.ts'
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
  const request = useGathering({ organisationId, gatheringId })
  if (request.data !== undefined && open) return children(request.data)
  return (
    <Page title={title} back={back ?? gatheringHref({ organisationId, id: gatheringId })}>
      {request.data === undefined && request.error ? (
        <SwitchPostPrompt organisationId={organisationId} problem={request.error}>
          <Failed problem={request.error} retry={() => void request.refetch()} />
        </SwitchPostPrompt>
      ) : (
        <Loading />
      )}
    </Page>
  )
}

interface SwitchPostPromptProps {
  organisationId: string
  problem: Problem
  /** Shown if the user has no other post at this organisation. */
  children: ReactNode
}

/** Offers to switch posts if the active post has no access but the user holds another post at this organisation. */
function SwitchPostPrompt({ organisationId, problem, children }: SwitchPostPromptProps) {
  const t = useT()
  const { me, post, choosePost } = useSession()
  const isDenied = problem.code === 'NOT_ALLOWED' || problem.code === 'NOT_FOUND'
  const other = me.posts.find((p) => p.organisationId === organisationId && p.id !== post?.id)
  if (!isDenied || other === undefined || post?.organisationId === organisationId) return children
  const name = t('mobile.home.postName', { organisation: other.organisationName, role: t(roles[other.role]) })
  return (
    <Empty text={t('mobile.post.other', { name })}>
      <button type="button" onClick={() => choosePost(other.id)}>
        {t('mobile.post.change')}
      </button>
    </Empty>
  )
}
