/** Today's appointments whose visitors have not arrived. One click checks a visitor in and issues a ticket. */
import { Link } from 'wouter'
import { listCases, takeStep } from '#contract/core/cases'
import { call } from '../../../shared/client.ts'
import { dayOf } from '../../../shared/dates.ts'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { requestId } from '../../../shared/requestId.ts'

interface TodayAppointmentsProps {
  organisationId: string
  act: (work: () => Promise<void>) => void
  give: (lane: 'FIRST' | 'BOOKED') => Promise<void>
}

export function TodayAppointments({ organisationId, act, give }: TodayAppointmentsProps) {
  const t = useT()
  // The list is sorted by deadline, so today's appointments are on the first page.
  const request = useOperation(listCases, { params: { organisationId }, query: { view: 'waiting', procedure: 'appointment', limit: 200 } })
  const rows = ['MORNING', 'AFTERNOON'].flatMap(
    (half) => request.data?.items.filter(({ state, due }) => state === half && due === dayOf(new Date())) ?? [],
  )
  async function checkIn({ id, entries, said }: (typeof rows)[number]) {
    await call(takeStep, {
      params: { organisationId, caseId: id, entryId: requestId('came', id, entries) },
      body: { step: 'came', seen: entries, answers: {} },
    })
    await give(said['first'] === true ? 'FIRST' : 'BOOKED')
    await request.refetch()
  }
  return (
    <section className="card" aria-labelledby="booked">
      <div className="apart">
        <h2 id="booked">{t('stations.queue.booked')}</h2>
        <Link href="/cases?new=appointment">{t('stations.queue.book')}</Link>
      </div>
      {request.error?.code === 'OFFLINE' ? (
        <p className="quiet">{t('stations.queue.noneBookedAway')}</p>
      ) : (
        <FormError problem={request.error} />
      )}
      {request.data !== undefined && rows.length === 0 && <p className="quiet">{t('stations.queue.noneBooked')}</p>}
      <ul>
        {rows.map((row) => {
          const { who, what, first } = row.said as { who: string; what?: string; first: boolean }
          return (
            <li key={row.id} className="apart">
              <span>
                {t(dynamicKey(`stations.queue.half.${row.state}`))} <b>{who}</b>{' '}
                {first && <span className="tag">{t('stations.queue.first')}</span>} <span className="quiet">{what}</span>
              </span>
              <button type="button" className="button outline" onClick={() => act(() => checkIn(row))}>
                {t('stations.queue.came')}
              </button>
            </li>
          )
        })}
      </ul>
    </section>
  )
}
