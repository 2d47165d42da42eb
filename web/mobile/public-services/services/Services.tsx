/** Services tab (办事): search, the user's cases and common services. */
import { useState } from 'react'
import { listMyCases } from '#contract/core/cases'
import { listProcedures } from '#contract/core/procedures'
import { listItems } from '#contract/public-services/services'
import { findable, findAmong } from '#procedures'
import { useBegins } from '../../../shared/core/cases/useBegins.ts'
import { showDay } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { draftOf } from '../../../shared/offline/drafts.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Failed, Loading } from '../../../shared/states.tsx'
import { may } from '../../party-life/meetings/meeting/gathering.ts'
import { dayIn } from '../../ui/days.ts'
import { Page } from '../../ui/Page.tsx'
import { Rows } from '../../ui/Rows.tsx'
import { menuEntries } from '../../ui/menu.ts'
import { draftName } from './Apply.tsx'
import { FoundItems, useItemRow } from './FoundItems.tsx'
import { OwnKinds } from './OwnKinds.tsx'

/** A longer list is hard to scan. Users search or tap "more" for the rest. */
const mostShown = 8

export function Services() {
  const t = useT()
  const localize = useLocalize()
  const session = useSession()
  const [typed, setTyped] = useState('')
  const [most, setMost] = useState(mostShown)
  const all = useOperation(listProcedures, {})
  const itemRow = useItemRow()
  const common = useOperation(listItems, { query: { view: 'common' } })
  const begins = useBegins()
  const q = typed.trim()
  const isForMe = ({ own, of, area }: { own: object | null; of: string; area: string }) =>
    own !== null && (of === 'place' || (of === 'chosen' && area === 'services') || session.me.member !== null)
  const organisationId = session.post?.organisationId
  const rowsOf = (own: boolean) =>
    (all.data?.items ?? [])
      .filter((each) => (own ? isForMe(each) : !isForMe(each) && begins(each)))
      .map(({ code, words, about, spelt, voluntary = false }) => ({
        voluntary,
        href: own ? `/services/${code}` : `/services/${code}/apply?of=${organisationId}`,
        name: localize(words),
        note: own && draftOf(session.me.accountId, draftName(code)) !== null ? t('mobile.services.goOn') : localize(about),
        by: findable(words, about, spelt),
      }))
  const items = (common.data?.items ?? []).map((item) => ({
    ...itemRow(item),
    by: findable(item.name, item.about, item.spelt),
  }))
  const procedures = [...items, ...rowsOf(true).filter(({ voluntary }) => !voluntary)]
  const volunteering = rowsOf(true).filter(({ voluntary }) => voluntary)
  const places = (at?: 'services') =>
    menuEntries(session, at).map(({ href, name }) => ({ href, name: t(name), note: undefined, by: findable({ zh: t(name), en: '' }) }))
  // Procedures for the user's organisation appear only in search results. The page itself lists personal services.
  const found = findAmong([...items, ...rowsOf(true), ...rowsOf(false), ...places()], q, ({ by }) => by)
  return (
    <Page title={t('mobile.services.title')}>
      <input
        type="search"
        aria-label={t('mobile.services.search')}
        placeholder={t('mobile.services.searchHint')}
        value={typed}
        maxLength={40}
        onChange={(event) => setTyped(event.target.value)}
      />
      {q !== '' && <FoundItems typed={typed} before={found} />}
      {q === '' && (
        <>
          {may(session.post, 'handle:case') && <OwnKinds />}
          <Mine />
          <section aria-labelledby="all">
            <h2 id="all">{t('items.common')}</h2>
            {all.data === undefined && (all.error ? <Failed problem={all.error} retry={() => void all.refetch()} /> : <Loading />)}
            <Rows rows={procedures.slice(0, most)} />
            {procedures.length > most && (
              <button type="button" className="button outline wide" onClick={() => setMost(Infinity)}>
                {t('mobile.services.more', { n: procedures.length - most })}
              </button>
            )}
          </section>
          <Rows rows={[{ href: '/items', name: t('items.byCategory') }, ...places('services')]} />
          {volunteering.length > 0 && (
            <section aria-labelledby="volunteering">
              <h2 id="volunteering">{t('mobile.services.volunteering')}</h2>
              <Rows rows={volunteering} />
            </section>
          )}
        </>
      )}
    </Page>
  )
}

/** Lists the user's cases with their status. Renders nothing if there are none. */
function Mine() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const mine = useOperation(listMyCases, {})
  if (mine.data?.items.length === 0) return null
  return (
    <section aria-labelledby="mine">
      <h2 id="mine">{t('mobile.services.mine')}</h2>
      {mine.data === undefined && (mine.error ? <Failed problem={mine.error} retry={() => void mine.refetch()} /> : <Loading />)}
      <Rows
        rows={(mine.data?.items ?? []).map(({ id, words, stateWords, name, openedOn, said }) => ({
          href: `/cases/${id}`,
          name: localize(words),
          note: [name, localize(stateWords), showDay(dayIn(said) ?? openedOn, language)].filter(Boolean).join(' · '),
        }))}
      />
    </section>
  )
}
