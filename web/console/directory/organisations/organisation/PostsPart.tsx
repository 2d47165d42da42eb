/** Lists the posts (岗位) at an organisation and lets its administrators end them. */
import { useState } from 'react'
import { listPosts } from '#contract/portal/posts'
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { usePagedOperation } from '../../../../shared/query.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { ImportButton } from '../../../administration/imports/ImportButton.tsx'
import { EndPost } from '../../../portal/identity/posts/EndPost.tsx'
import { SecretaryPostRequest } from './SecretaryPostRequest.tsx'
import { DataTable } from '../../../ui/list/DataTable.tsx'

export function PostsPart({ organisationId }: { organisationId: string }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const [endingId, setEndingId] = useState<string>()
  // Officers are listed first. Ordinary members load on request.
  const request = usePagedOperation(listPosts, { params: { organisationId }, query: { limit: 8 } })
  const secretary = request.data?.pages[0]?.secretary
  const leave = () => setEndingId(undefined)
  return (
    <section aria-labelledby="posts">
      <h2 id="posts">{t('console.posts.here')}</h2>
      <p className="quiet">{t('console.posts.hereNote')}</p>
      {secretary && <SecretaryPostRequest organisationId={organisationId} secretary={secretary} />}
      <QueryBoundary request={request}>
        {({ items }) =>
          items.length === 0 ? (
            <>
              <p className="quiet">{t('console.posts.noneHere')}</p>
              <ImportButton kind="posts" organisationId={organisationId} />
            </>
          ) : (
            <>
              <DataTable
                embedded
                label={t('console.posts.here')}
                rows={items}
                idOf={(post) => post.id}
                openId={endingId ?? undefined}
                columns={[
                  { key: 'role', title: t('console.posts.role'), cell: (post) => localize(post.roleName) },
                  { key: 'name', title: t('console.posts.name'), cell: (post) => post.personName },
                  { key: 'from', title: t('console.from'), cell: (post) => formatDate(post.from, language) },
                  {
                    key: 'act',
                    title: t('console.posts.act'),
                    cell: (post) =>
                      post.mayEnd && (
                        <button
                          type="button"
                          className="link"
                          aria-expanded={post.id === endingId}
                          aria-label={t('console.posts.endOf', { name: post.personName, role: localize(post.roleName) })}
                          onClick={() => setEndingId(post.id)}
                        >
                          {t('console.posts.end')}
                        </button>
                      ),
                  },
                ]}
              />
              {items.map((post) => post.id === endingId && <EndPost key={post.id} post={post} onEnded={leave} onLeave={leave} />)}
            </>
          )
        }
      </QueryBoundary>
      {request.hasNextPage && (
        <button type="button" className="link" disabled={request.isFetchingNextPage} onClick={() => void request.fetchNextPage()}>
          {t(request.isFetchingNextPage ? 'shared.loading' : 'console.more')}
        </button>
      )}
    </section>
  )
}
