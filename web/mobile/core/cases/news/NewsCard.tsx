/** The latest news on the home page. */
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useSession } from '../../../../shared/session.tsx'
import { LinkList } from '../../../ui/LinkList.tsx'
import { useNews } from './news.ts'

const maxItems = 3

export function NewsCard() {
  const t = useT()
  const language = useLanguage()
  const { me, post } = useSession()
  const county = post?.county ?? me.member?.county
  const items = useNews(county).data?.items ?? []
  if (items.length === 0) return null
  return (
    <section aria-labelledby="news">
      <h2 id="news">{t('mobile.news.title')}</h2>
      <LinkList
        rows={[
          ...items.slice(0, maxItems).map(({ id, name, organisationName, on }) => ({
            href: `/news/${id}`,
            name,
            note: [organisationName, formatDate(on, language)].join(' · '),
          })),
          ...(items.length > maxItems
            ? [{ href: `/news${county === undefined ? '' : `?in=${county}`}`, name: t('mobile.news.more') }]
            : []),
        ]}
      />
    </section>
  )
}
