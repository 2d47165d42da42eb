import { listProcedures } from '#contract/core/procedures'
import { listItems } from '#contract/public-services/services'
import { buildSearchKeys, searchByKeys } from '#procedures'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { loadDraft } from '../../../shared/offline/drafts.ts'
import { useCanOpenCase } from '../../../shared/core/cases/useCanOpenCase.ts'
import { createServiceSearch } from '../../../shared/portal/search/createServiceSearch.ts'
import { useOperation } from '../../../shared/query.ts'
import { useOptionalSession } from '../../../shared/session.tsx'
import { menuEntries } from '../../ui/menu.ts'
import { useItemRow } from './FoundItems.tsx'
import { draftName } from './Apply.tsx'
import { findServiceIcon } from './serviceIcons.ts'
import './translations.ts'

/** The services and functions that the phone knows without a search request, so they are also found offline. */
export function useServiceRows() {
  const t = useT()
  const localize = useLocalize()
  const session = useOptionalSession()
  const all = useOperation(listProcedures, {})
  const itemRow = useItemRow()
  const common = useOperation(listItems, { query: { view: 'common' } })
  const canStart = useCanOpenCase()
  const isForMe = ({ own, of, area }: { own: object | null; of: string; area: string }) =>
    own !== null && (of === 'place' || (of === 'chosen' && ['services', 'talent'].includes(area)) || Boolean(session?.me.member))
  const organisationId = session?.post?.organisationId
  const rowsOf = (own: boolean) =>
    (all.data?.items ?? [])
      .filter((each) => (own ? isForMe(each) : !isForMe(each) && canStart(each)))
      .map(({ code, words, about, spelt, voluntary = false }) => ({
        voluntary,
        icon: findServiceIcon({ code, category: null }) ?? ('heart' as const),
        href: own ? `/services/${code}` : `/services/${code}/apply?of=${organisationId}`,
        name: localize(words),
        note:
          own && session !== null && loadDraft(session.me.accountId, draftName(code)) !== null
            ? t('mobile.services.goOn')
            : localize(about),
        code,
        words,
        about,
        spelt,
      }))
  const items = (common.data?.items ?? []).map((item) => ({
    ...item,
    ...itemRow(item),
    icon: findServiceIcon(item) ?? ('guide' as const),
    words: item.name,
  }))
  const functions = menuEntries(session).map((entry) => ({
    ...entry,
    name: t(entry.name),
    by: buildSearchKeys(entry.name, undefined, entry.keywords),
  }))
  const personal = rowsOf(true)
  return {
    request: common,
    popular: items,
    personal,
    /** Finds pages, then services. These include the procedures of the user's organisation. */
    find: (query: string) => {
      const pages = searchByKeys(functions, query, ({ by }) => by)
      const services = createServiceSearch([...items, ...personal, ...rowsOf(false)]).find(query)
      return [...pages, ...services.filter(({ href }) => pages.every((page) => page.href !== href))]
    },
  }
}
