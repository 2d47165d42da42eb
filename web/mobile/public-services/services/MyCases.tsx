/** The user's own applications (我的办件) with their status. */
import type { ReactElement, ReactNode } from 'react'
import { Link } from 'wouter'
import { listMyCases } from '#contract/core/cases'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { findDateValue } from '../../ui/days.ts'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Section } from '../../ui/Section.tsx'
import type { CaseRow } from './CaseRows.tsx'

/** The latest three. Renders nothing if there are none. */
export function MyCases(): ReactNode {
  const t = useT()
  const cases = useOperation(listMyCases, {}).data?.items ?? []
  if (cases.length === 0) return null
  return (
    <Section title={t('mobile.services.mine')} more="/cases">
      <Rows cases={cases.slice(0, 3)} />
    </Section>
  )
}

export function MyCasesPage(): ReactElement {
  const t = useT()
  const request = useOperation(listMyCases, {})
  return (
    <Page title={t('mobile.services.mine')} back="/services">
      <QueryBoundary request={request}>
        {({ items }) => (items.length === 0 ? <Empty text={t('homePage.noCases')} /> : <Rows cases={items} />)}
      </QueryBoundary>
    </Page>
  )
}

function Rows({ cases }: { cases: readonly CaseRow[] }): ReactElement {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  return (
    <ul className="rows card" aria-label={t('mobile.services.mine')}>
      {cases.map(({ id, words, stateWords, name, openedOn, said }) => (
        <li key={id}>
          <Link href={`/cases/${id}`}>
            <span>
              {localize(words)}
              <small>
                {name} {formatDate(findDateValue(said) ?? openedOn, language)}
              </small>
            </span>
            <b className="case-progress">{localize(stateWords)}</b>
          </Link>
        </li>
      ))}
    </ul>
  )
}
