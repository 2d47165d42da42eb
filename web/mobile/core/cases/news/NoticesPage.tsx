/** 公示公告: published cases that have no list of their own, such as classes, projects and notices of appointment. */
import type { ReactElement } from 'react'
import { useSearchParams } from 'wouter'
import { listShown } from '#contract/core/publicCases'
import { useT } from '../../../../shared/i18n.ts'
import { listCachedAnswers } from '../../../../shared/offline/accountStore.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import { usePagedOperation } from '../../../../shared/query.ts'
import { Empty, Failed, Loading } from '../../../../shared/states.tsx'
import { useReaderCounty } from '../../../media/news/useFeed.ts'
import { LoadMore } from '../../../ui/LoadMore.tsx'
import { Channels } from '../../../ui/feed/Channels.tsx'
import { Feed } from '../../../ui/feed/Feed.tsx'
import { Page } from '../../../ui/Page.tsx'

const listedElsewhere = ['article', 'disclosure', 'film', 'wish']

export function NoticesPage(): ReactElement {
  const t = useT()
  const [searchParams, setSearchParams] = useSearchParams()
  const kind = searchParams.get('kind') ?? ''
  const query = { limit: 50, county: useReaderCounty(), except: listedElsewhere.join(',') }
  const all = usePagedOperation(listShown, { query })
  // A notice from the intranet is not a case of any procedure, so the server cannot select it.
  const request = usePagedOperation(listShown, { query: ['', 'released-notice'].includes(kind) ? query : { ...query, procedure: kind } })
  const cached = useSync().reached ? undefined : listCachedAnswers(listShown)[0]
  const latest = (all.data ?? cached)?.items.filter(({ procedure }) => !listedElsewhere.includes(procedure)) ?? []
  const items = (request.data?.items ?? latest).filter(({ procedure }) => kind === '' || procedure === kind)
  const kinds = new Map([...latest, ...items].map(({ procedure, words }) => [procedure, { value: procedure, name: t(words) }]))
  return (
    <Page title={t('mobile.news.title')} back="/news">
      <Channels
        label={t('mobile.news.kind')}
        value={kind}
        options={[{ value: '', name: t('mobile.news.all') }, ...kinds.values()]}
        onChange={(next) => setSearchParams({ ...Object.fromEntries(searchParams), kind: next }, { replace: true })}
      />
      {items.length === 0 && request.data !== undefined && <Empty text={t('mobile.news.none')} />}
      {items.length === 0 &&
        request.data === undefined &&
        (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      <Feed
        items={items.map(({ id, name, organisationName, on }) => ({
          href: `/news/${id}`,
          title: name,
          source: organisationName,
          date: on,
        }))}
      />
      <LoadMore request={request} />
    </Page>
  )
}
