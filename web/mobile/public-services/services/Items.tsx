/** The full service catalogue (全部事项), by category or by search. Needs no sign-in. */
import { Link, useSearchParams } from 'wouter'
import { categories } from '#procedures/services'
import { useT } from '../../../shared/i18n.ts'
import { Page } from '../../ui/Page.tsx'
import { FoundItems } from './FoundItems.tsx'

export function Items() {
  const t = useT()
  // Keep the filters in the URL, so that they survive a return from a guide.
  const [searchParams, setSearchParams] = useSearchParams()
  const typed = searchParams.get('q') ?? ''
  const category = categories.find((each) => each === searchParams.get('category'))
  if (category !== undefined) {
    return (
      <Page key={category} title={t(categories.words[category])} back="/items">
        <FoundItems category={category} />
      </Page>
    )
  }
  return (
    <Page title={t('items.all')} back="/services">
      <input
        type="search"
        aria-label={t('mobile.services.search')}
        placeholder={t('mobile.services.searchHint')}
        defaultValue={typed}
        maxLength={40}
        onChange={(event) => setSearchParams({ q: event.target.value }, { replace: true })}
      />
      {typed.trim() === '' ? (
        <nav className="categories" aria-label={t('items.categories')}>
          {categories.map((each) => (
            <Link key={each} href={`/items?category=${each}`} onClick={() => window.scrollTo(0, 0)}>
              {t(categories.words[each])}
            </Link>
          ))}
        </nav>
      ) : (
        <FoundItems typed={typed} />
      )}
    </Page>
  )
}
