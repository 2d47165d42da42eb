/** Home page content for a user with no branch and no post: their own cases and common services. */
import { getMyAdmission } from '#contract/membership/admission'
import { listMyCases } from '#contract/core/cases'
import { listProcedures } from '#contract/core/procedures'
import { showDay } from '../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { dayIn } from '../ui/days.ts'
import { Rows } from '../ui/Rows.tsx'

const mostShown = 4

export function Resident() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const open = useOperation(listMyCases, {}).data?.items.slice(0, mostShown) ?? []
  // An applicant for party membership signs in as a resident until admitted.
  const way = useOperation(getMyAdmission, {}).data
  const procedures =
    useOperation(listProcedures, {})
      .data?.items.filter(({ of, own }) => of === 'place' && own !== null)
      .slice(0, mostShown) ?? []
  return (
    <>
      {way && <Rows rows={[{ href: '/me/admission', name: t('mobile.admission.mine'), note: localize(way.stateWords) }]} />}
      <Rows
        label={t('mobile.services.mine')}
        rows={open.map(({ id, words, name, stateWords, said }) => {
          const day = dayIn(said)
          return {
            href: `/cases/${id}`,
            name: localize(words),
            note: [name, day && showDay(day, language), localize(stateWords)].filter(Boolean).join(' · '),
          }
        })}
      />
      <section aria-labelledby="offered">
        <h2 id="offered">{t('mobile.services.all')}</h2>
        <Rows
          rows={[
            ...procedures.map(({ code, words, about }) => ({ href: `/services/${code}`, name: localize(words), note: localize(about) })),
            { href: '/services', name: t('mobile.services.search') },
          ]}
        />
      </section>
    </>
  )
}
