import { Suspense } from 'react'
import { getOrganisation } from '#contract/directory/organisations'
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { CallButton } from '../../../../shared/core/rooms/lazy.ts'
import { useSession } from '../../../../shared/session.tsx'
import { DayField } from '../../../ui/field/DayField.tsx'
import { useToday } from '../../../ui/field/today.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { useUrlState } from '../../../ui/urls.ts'
import { usePermission } from '../../../ui/permissions.ts'
import { Basics } from './Basics.tsx'
import { Findings } from './Findings.tsx'
import { Exports } from '../../../portal/papers/Exports.tsx'
import { isBranch, type Organisation } from './organisation.ts'
import { PostsPart } from './PostsPart.tsx'
import { TermSeats } from './TermSeats.tsx'

/** Shows the overview (概况) of an organisation, for today or for a past date. */
export function OrganisationPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const language = useLanguage()
  const address = useUrlState()
  const may = usePermission()
  const isExtranet = useSession().me.zone !== 'intranet'
  const today = useToday()
  const chosen = address.get('asOf')
  // Ignore future dates.
  const asOf = chosen !== undefined && chosen < today ? chosen : undefined
  const request = useOperation(
    getOrganisation,
    { params: { organisationId: organisation.id }, query: asOf === undefined ? {} : { asOf } },
    { keep: true },
  )
  return (
    <div className="page stack">
      <div className="toolbar">
        <span className="quiet" id="as-of">
          {t('console.organisation.asOf')}
        </span>
        <DayField
          aria-label={t('console.organisation.asOf')}
          value={asOf ?? null}
          placeholder={t('console.organisation.today')}
          onDay={(day) => address.set({ asOf: day ?? undefined })}
        />
        {asOf !== undefined && (
          <>
            <span className="wait">{t('console.organisation.past', { day: formatDate(asOf, language) })}</span>
            <button type="button" className="link" onClick={() => address.set({ asOf: undefined })}>
              {t('console.organisation.backToToday')}
            </button>
          </>
        )}
        {isExtranet && organisation.dissolvedOn === null && (
          <span className="toolbar-end">
            <Suspense>
              <CallButton key={organisation.id} organisationId={organisation.id} />
            </Suspense>
          </span>
        )}
      </div>
      {asOf !== undefined && asOf < organisation.establishedOn ? (
        <p className="note">{t('console.organisation.notYet', { day: formatDate(organisation.establishedOn, language) })}</p>
      ) : (
        <QueryBoundary request={request}>
          {(snapshot) => (
            <div className="columns cards">
              <Basics organisation={snapshot} isToday={asOf === undefined} />
              <div className="stack cards">
                {asOf === undefined && snapshot.dissolvedOn === null && <Findings findings={snapshot.findings} />}
                <TermSeats organisation={snapshot} />
                {asOf === undefined && snapshot.dissolvedOn === null && may('end:post') && (
                  <PostsPart key={snapshot.id} organisationId={snapshot.id} />
                )}
                {isExtranet && asOf === undefined && may('read:duty') && (isBranch(snapshot) || snapshot.children > 0) && (
                  <Exports organisationId={snapshot.id} below={!isBranch(snapshot)} />
                )}
              </div>
            </div>
          )}
        </QueryBoundary>
      )}
    </div>
  )
}
