/**
 * Case inbox (办件): cases that wait for the user's office, earliest deadline first. Also has a search by name or number and links for
 * on-duty staff.
 */
import { useState } from 'react'
import { listCases, numberInParts } from '#contract/core/cases'
import { listProcedures } from '#contract/core/procedures'
import { formatDeadline } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Failed, Loading } from '../../../../shared/states.tsx'
import { Icon } from '../../../ui/Icon.tsx'
import { LoadMore } from '../../../ui/LoadMore.tsx'
import { Page } from '../../../ui/Page.tsx'
import { PlaceLink } from '../../../ui/PlaceLink.tsx'
import { isFreeText } from '../../../public-services/services/CaseRows.tsx'
import { OwnProcedureLinks } from '../../../public-services/services/OwnProcedureLinks.tsx'
import { SearchForm } from '../../../../shared/form/SearchForm.tsx'

export function CaseInbox() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const { post } = useSession()
  const [typed, setTyped] = useState('')
  const [q, setQ] = useState<string>()
  const request = usePagedOperation(listCases, {
    params: { organisationId: post?.organisationId ?? '' },
    query: { view: q === undefined ? 'waiting' : 'all', q, limit: 30 },
  })
  const rows = request.data?.pages.flatMap(({ items }) => items)
  const procedures = useOperation(listProcedures, {}).data?.items
  // Reports and governance cases open in the mobile app. Residents' applications are reviewed in the console.
  const casePath = (id: string, procedure: string) => {
    if (procedure === 'report') return `/reports/${id}`
    const isGovernanceCase = procedures?.some(({ code, area }) => code === procedure && area === 'governance')
    return isGovernanceCase === true ? `/cases/${id}?of=${post?.organisationId}` : `/console/cases?view=all&case=${id}`
  }
  return (
    <Page
      title={post?.organisationName ?? ''}
      aside={
        <PlaceLink href="/console/cases?new=yes" className="button small">
          <Icon name="plus" />
          {t('mobile.desk.open')}
        </PlaceLink>
      }
    >
      <SearchForm onSend={() => setQ(typed.trim() || undefined)}>
        <input
          type="search"
          aria-label={t('mobile.desk.search')}
          placeholder={t('mobile.desk.searchHint')}
          value={typed}
          maxLength={60}
          onChange={(event) => {
            setTyped(event.target.value)
            if (event.target.value === '') setQ(undefined)
          }}
        />
      </SearchForm>
      <h2>{t(q === undefined ? 'mobile.desk.waiting' : 'mobile.desk.found')}</h2>
      {rows === undefined && (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      {rows?.length === 0 && <p className="nothing">{t(q === undefined ? 'mobile.desk.none' : 'mobile.desk.notFound')}</p>}
      {rows !== undefined && rows.length > 0 && (
        <ul className="rows card">
          {rows.map(({ id, procedure, name, said, words, stateWords, number, due, time, late }) => (
            <li key={id}>
              <PlaceLink href={casePath(id, procedure)}>
                <span>
                  {name === '' ? (Object.values(said).find(isFreeText) ?? localize(words)) : `${name}（${localize(words)}）`}
                  <small>
                    {(name === '' ? [localize(words), localize(stateWords)] : [localize(stateWords), numberInParts(number)]).join('，')}
                  </small>
                  {due !== null && (
                    <small>
                      <b className={late ? 'late' : undefined}>{t('mobile.desk.until', { day: formatDeadline(due, time, language) })}</b>
                    </small>
                  )}
                </span>
                <Icon name="forward" />
              </PlaceLink>
            </li>
          ))}
        </ul>
      )}
      <LoadMore request={request} variant="text" />
      {q === undefined && <OwnProcedureLinks />}
    </Page>
  )
}
