/** 我的培训: the learner's classes, and an organiser's classes for the roll call. */
import type { ReactElement } from 'react'
import { listClasses } from '#contract/education/classes'
import { listMyClasses } from '#contract/education/timetable'
import { holds } from '#contract/roles'
import { formatClassDays } from '../../../shared/education/training/lessons.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Section } from '../../ui/Section.tsx'
import { useStoredOperation } from '../../ui/useStoredOperation.ts'

export function MyClasses(): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { post } = useSession()
  const request = useStoredOperation(listMyClasses, {})
  return (
    <Page title={t('learning.title')} back="/study">
      {post !== null && holds(post.role, 'publish:study') && <OrganisedClasses organisationId={post.organisationId} />}
      <QueryBoundary request={request}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty text={t('learning.none')} />
          ) : (
            <LinkList
              rows={items.map((each) => ({
                href: `/training/${each.id}`,
                name: each.title,
                note: `${formatClassDays(each, language)} · ${t(each.enrolment.stateName)}`,
              }))}
            />
          )
        }
      </QueryBoundary>
    </Page>
  )
}

function OrganisedClasses({ organisationId }: { organisationId: string }): ReactElement | null {
  const t = useT()
  const language = useLanguage()
  const { items = [] } = useStoredOperation(listClasses, { params: { organisationId }, query: { own: 'true', limit: 20 } }).data ?? {}
  const rows = items
    .filter(({ state }) => state !== 'CALLED_OFF')
    .map((each) => ({ href: `/training/${each.id}/roll/${organisationId}`, name: each.title, note: formatClassDays(each, language) }))
  return rows.length === 0 ? null : (
    <Section title={t('learning.organised')}>
      <LinkList rows={rows} />
    </Section>
  )
}
