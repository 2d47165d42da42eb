/** This month's membership anniversaries (政治生日), and the gatherings at which members renewed the oath. */
import { listGatherings } from '#contract/party-life/meetings'
import { getPartyDays, putOath } from '#contract/party-life/anniversaries'
import { isGatheringConfirmed } from '#rules'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useToday } from '../../ui/field/today.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { usePermission } from '../../ui/permissions.ts'

export function PartyDays({ organisationId }: { organisationId: string }) {
  const t = useT()
  const language = useLanguage()
  const may = usePermission()
  const month = useToday().slice(0, 7)
  const request = useOperation(getPartyDays, { params: { organisationId }, query: { month } })
  return (
    <section aria-label={t('console.reviews.days')}>
      <h3>{t('console.reviews.days')}</h3>
      <QueryBoundary request={request}>
        {({ birthdays, oaths }) => (
          <>
            {birthdays.length === 0 && <p className="quiet">{t('console.reviews.noDays')}</p>}
            <ul>
              {birthdays.map((one) => (
                <li key={one.memberId}>
                  {t('console.reviews.birthday', { name: one.name, day: formatDate(one.day, language), years: one.years })}
                </li>
              ))}
            </ul>
            <h3>{t('console.reviews.oaths')}</h3>
            {oaths.length === 0 && <p className="quiet">{t('console.reviews.noOaths')}</p>}
            <ul>
              {oaths.map((oath) => (
                <li key={oath.gatheringId}>
                  {oath.title} {oath.note}
                </li>
              ))}
            </ul>
            {may('write:review') && (
              <OathForm organisationId={organisationId} month={month} noted={oaths.map(({ gatheringId }) => gatheringId)} />
            )}
          </>
        )}
      </QueryBoundary>
    </section>
  )
}

/** Records an oath renewal at one of this month's confirmed gatherings. */
function OathForm({ organisationId, month, noted }: { organisationId: string; month: string; noted: readonly string[] }) {
  const t = useT()
  const action = useAction(putOath)
  const draft = useDraft(`oath.${organisationId}`, { gatheringId: '' })
  const gatherings = useOperation(listGatherings, { params: { organisationId }, query: { reach: 'own', from: `${month}-01`, limit: 40 } })
  const options = (gatherings.data?.items ?? []).filter((one) => isGatheringConfirmed(one.state) && !noted.includes(one.id))
  if (options.length === 0) return null
  return (
    <Form
      draft={draft}
      fields={{
        gatheringId: {
          type: 'one of',
          label: t('console.reviews.oathAt'),
          none: '—',
          options: options.map(({ id }) => id),
          nameOf: (id) => options.find((one) => one.id === id)?.title ?? '',
        },
      }}
      ready={draft.value.gatheringId !== ''}
      action={action}
      onSend={({ gatheringId }) => action.run({ params: { organisationId, gatheringId }, body: { version: undefined } })}
      submitLabel={t('console.reviews.addOath')}
    />
  )
}
