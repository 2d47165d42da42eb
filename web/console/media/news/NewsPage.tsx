/** 资讯管理: drafts, reviews, published articles, submissions and channels, and the editor. */
import { lazy } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { CaseListPage } from '../../core/cases/WorkAreaPage.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { ChannelSettings } from './ChannelSettings.tsx'
import { DraftList } from './DraftList.tsx'
import { newsPath } from './paths.ts'
import { PublishedList } from './PublishedList.tsx'
import { SubmissionList } from './SubmissionList.tsx'

const EditorPage = lazy(async () => ({ default: (await import('./editor/EditorPage.tsx')).EditorPage }))

/** `reviews` is the case list, which includes the articles of subordinates. */
const views = { drafts: DraftList, reviews: CaseListPage, published: PublishedList, submissions: SubmissionList, channels: ChannelSettings }
const tabs = Object.keys(views) as (keyof typeof views)[]

export function NewsPage() {
  const t = useT()
  const address = useUrlState()
  const organisationId = useSession().post?.organisationId ?? ''
  const mayEdit = usePermission()('edit:content', organisationId)
  if (!mayEdit) return <CaseListPage />
  const articleId = address.get('edit')
  if (articleId !== undefined) return <EditorPage organisationId={organisationId} articleId={articleId} copyOf={address.get('copy')} />
  // Tasks and notifications link to a case or a procedure, and name no tab.
  const linksToCases = ['kind', 'case', 'view'].some((name) => address.get(name) !== undefined)
  const tab = tabs.find((each) => each === address.get('tab')) ?? (linksToCases ? 'reviews' : 'drafts')
  const View = views[tab]
  return (
    <>
      <TabLinks
        isBar
        label={t('newsroom.tabs')}
        links={tabs.map((key) => ({ key, href: `${newsPath}?tab=${key}`, name: t(`newsroom.tab.${key}`), current: key === tab }))}
      />
      <View organisationId={organisationId} />
    </>
  )
}
