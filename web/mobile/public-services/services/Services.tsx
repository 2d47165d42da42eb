/** Services tab (办事): search, the user's cases and common services. */
import { useState } from 'react'
import { listMyCases } from '#contract/core/cases'
import { listProcedures } from '#contract/core/procedures'
import { listItems } from '#contract/public-services/services'
import { buildSearchKeys, searchByKeys } from '#procedures'
import { useCanOpenCase } from '../../../shared/core/cases/useCanOpenCase.ts'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { loadDraft } from '../../../shared/offline/drafts.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Failed, Loading } from '../../../shared/states.tsx'
import { postHasPermission } from '../../party-life/meetings/meeting/gathering.ts'
import { findDateValue } from '../../ui/days.ts'
import { Page } from '../../ui/Page.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { menuEntries } from '../../ui/menu.ts'
import { draftName } from './Apply.tsx'
import { FoundItems, useItemRow } from './FoundItems.tsx'
import { OwnProcedureLinks } from './OwnProcedureLinks.tsx'

/** A longer list is hard to scan. Users search or tap "more" for the rest. */
const initialLimit = 8

export function Services() {
  const t = useT()
  const localize = useLocalize()
  const session = useSession()
  const [typed, setTyped] = useState('')
  const [limit, setLimit] = useState(initialLimit)
  const all = useOperation(listProcedures, {})
  const itemRow = useItemRow()
  const common = useOperation(listItems, { query: { view: 'common' } })
  const canStart = useCanOpenCase()
  const q = typed.trim()
  const isForMe = ({ own, of, area }: { own: object | null; of: string; area: string }) =>
    own !== null && (of === 'place' || (of === 'chosen' && area === 'services') || session.me.member !== null)
  const organisationId = session.post?.organisationId
  const rowsOf = (own: boolean) =>
    (all.data?.items ?? [])
      .filter((each) => (own ? isForMe(each) : !isForMe(each) && canStart(each)))
      .map(({ code, words, about, spelt, voluntary = false }) => ({
        voluntary,
        href: own ? `/services/${code}` : `/services/${code}/apply?of=${organisationId}`,
        name: localize(words),
        note: own && loadDraft(session.me.accountId, draftName(code)) !== null ? t('mobile.services.goOn') : localize(about),
        by: buildSearchKeys(words, about, spelt),
      }))
  const items = (common.data?.items ?? []).map((item) => ({
    ...itemRow(item),
    by: buildSearchKeys(item.name, item.about, item.spelt),
  }))
  const procedures = [...items, ...rowsOf(true).filter(({ voluntary }) => !voluntary)]
  const volunteering = rowsOf(true).filter(({ voluntary }) => voluntary)
  const places = (at?: 'services') =>
    menuEntries(session, at).map(({ href, name }) => ({
      href,
      name: t(name),
      note: undefined,
      by: buildSearchKeys({ zh: t(name), en: '' }),
    }))
  // Procedures for the user's organisation appear only in search results. The page itself lists personal services.
  const found = searchByKeys([...items, ...rowsOf(true), ...rowsOf(false), ...places()], q, ({ by }) => by)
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
          {postHasPermission(session.post, 'handle:case') && <OwnProcedureLinks />}
          <MyCases />
          <section aria-labelledby="all">
            <h2 id="all">{t('items.common')}</h2>
            {all.data === undefined && (all.error ? <Failed problem={all.error} retry={() => void all.refetch()} /> : <Loading />)}
            <LinkList rows={procedures.slice(0, limit)} />
            {procedures.length > limit && (
              <button type="button" className="button outline wide" onClick={() => setLimit(Infinity)}>
                {t('mobile.services.more', { n: procedures.length - limit })}
              </button>
            )}
          </section>
          <LinkList rows={[{ href: '/items', name: t('items.byCategory') }, ...places('services')]} />
          {volunteering.length > 0 && (
            <section aria-labelledby="volunteering">
              <h2 id="volunteering">{t('mobile.services.volunteering')}</h2>
              <LinkList rows={volunteering} />
            </section>
          )}
        </>
      )}
    </Page>
  )
}

/** Lists the user's cases with their status. Renders nothing if there are none. */
function MyCases() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const request = useOperation(listMyCases, {})
  if (request.data?.items.length === 0) return null
  return (
    <section aria-labelledby="mine">
      <h2 id="mine">{t('mobile.services.mine')}</h2>
      {request.data === undefined &&
        (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      <LinkList
        rows={(request.data?.items ?? []).map(({ id, words, stateWords, name, openedOn, said }) => ({
          href: `/cases/${id}`,
          name: localize(words),
          note: [name, localize(stateWords), formatDate(findDateValue(said) ?? openedOn, language)].filter(Boolean).join(' · '),
        }))}
      />
    </section>
  )
}
