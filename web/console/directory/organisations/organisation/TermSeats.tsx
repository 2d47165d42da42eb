import { seatRoles, seatSources } from '#contract/directory/organisations'
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { DescriptionList } from '../../../ui/list/DescriptionList.tsx'
import type { Organisation } from './organisation.ts'

/** Shows the term of office and its seat holders. */
export function TermSeats({ organisation: { term } }: { organisation: Organisation }) {
  const t = useT()
  const language = useLanguage()
  return (
    <section aria-labelledby="term">
      <h2 id="term">{t('console.term.title')}</h2>
      {term === null ? (
        <p className="quiet">{t('console.term.none')}</p>
      ) : (
        <>
          <DescriptionList
            facts={[
              [t('console.term.seq'), t('console.term.seqNumber', { seq: term.seq })],
              [t('console.term.startOn'), formatDate(term.startOn, language)],
              [t('console.term.endOn'), formatDate(term.nominalEndOn, language)],
              term.extendedTo !== null && [t('console.term.extendedTo'), formatDate(term.extendedTo, language)],
            ]}
          />
          {term.seats.length > 0 && (
            <table className="plain">
              <thead>
                <tr>
                  <th scope="col">{t('console.term.role')}</th>
                  <th scope="col">{t('console.term.name')}</th>
                  <th scope="col">{t('console.term.from')}</th>
                  <th scope="col">{t('console.term.source')}</th>
                </tr>
              </thead>
              <tbody>
                {term.seats.map((seat) => (
                  <tr key={`${seat.role}${seat.memberId}`}>
                    <td>{t(seatRoles.words[seat.role])}</td>
                    <td>{seat.name}</td>
                    <td>{formatDate(seat.from, language)}</td>
                    <td>{t(seatSources.words[seat.source])}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          )}
          {term.seats.length === 0 && <p className="quiet">{t('console.term.noSeats')}</p>}
        </>
      )}
    </section>
  )
}
