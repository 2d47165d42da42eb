/** The latest news on the home page. */
import { showDay } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Rows } from '../../../ui/Rows.tsx'
import { useNews } from './news.ts'

const mostHere = 3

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
      <Rows
        rows={[
          ...items.slice(0, mostHere).map(({ id, name, organisationName, on }) => ({
            href: `/news/${id}`,
            name,
            note: [organisationName, showDay(on, language)].join(' · '),
          })),
          ...(items.length > mostHere
            ? [{ href: `/news${county === undefined ? '' : `?in=${county}`}`, name: t('mobile.news.more') }]
            : []),
        ]}
      />
    </section>
  )
}
