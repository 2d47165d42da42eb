import { dutyStates, listDuties } from '#contract/party-life/duties'
import type { QueryIn } from '#contract/operation'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useLocalize, useT } from '../../shared/i18n.ts'
import { usePagedOperation } from '../../shared/query.ts'
import { useRuleName } from '../../shared/party-life/duties/ruleName.ts'
import { Failed, Loading } from '../../shared/states.tsx'
import { ScrollRegion } from '../ScrollRegion.tsx'
import { ScreenLink } from '../steer/ScreenLink.tsx'

interface DutiesProps {
  organisationId: string
  /** Filters for the list. */
  query: QueryIn<typeof listDuties> & object
}

/** Symbols for met, open and missed duties, so that the state does not depend on colour. */
const stateSymbols = { NOT_APPLICABLE: '', UPCOMING: '○', DUE_SOON: '◐', MET: '●', MET_LATE_ENTRY: '●', MISSED: '▲', EXEMPT: '' } as const

/** Lists duties with their state, explanation and cited article. */
export function Duties({ organisationId, query }: DutiesProps) {
  const t = useT()
  const localize = useLocalize()
  const nameOf = useRuleName()
  const list = usePagedOperation(listDuties, {
    params: { organisationId },
    query: { ...query, limit: 20 },
  })
  if (list.data === undefined) return list.error ? <Failed problem={list.error} retry={() => void list.refetch()} /> : <Loading />
  const all = list.data.items
  // Duties that do not apply come last.
  const items = [...all.filter(({ state }) => state !== 'NOT_APPLICABLE'), ...all.filter(({ state }) => state === 'NOT_APPLICABLE')]
  return (
    <ScrollRegion className="rows duties" label={t('screen.duties.title')}>
      <h2>{t('screen.duties.title')}</h2>
      {items.length === 0 && <p className="quiet">{t('screen.duties.empty')}</p>}
      <ul>
        {items.map((duty) => (
          <li key={`${duty.organisationId} ${duty.ruleId} ${duty.period}`}>
            <p>
              <b className={duty.state === 'MISSED' ? 'late' : undefined}>
                {stateSymbols[duty.state]} {t(duty.stateName ?? dutyStates.words[duty.state])}
              </b>{' '}
              {nameOf(duty)}
              {query.reach === 'below' && (
                <>
                  {' · '}
                  <ScreenLink to={`/o/${duty.organisationId}`} way={duty.organisationId}>
                    {placeName(duty.organisationName)}
                  </ScreenLink>
                </>
              )}
            </p>
            <p className="quiet">
              {localize(duty.why)} {!localize(duty.why).includes(duty.citation) && duty.citation}
            </p>
          </li>
        ))}
      </ul>
      {list.hasNextPage && (
        <button type="button" disabled={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
          {t('screen.list.more')}
        </button>
      )}
    </ScrollRegion>
  )
}
