/** Home page content for a user with no branch and no post: their own cases and common services. */
import { getMyAdmission } from '#contract/membership/admission'
import { listMyCases } from '#contract/core/cases'
import { listProcedures } from '#contract/core/procedures'
import { formatDate } from '../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { findDateValue } from '../ui/days.ts'
import { LinkList } from '../ui/LinkList.tsx'

const maxItems = 4

export function Resident() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const myCases = useOperation(listMyCases, {}).data?.items.slice(0, maxItems) ?? []
  // An applicant for party membership signs in as a resident until admitted.
  const admission = useOperation(getMyAdmission, {}).data
  const procedures =
    useOperation(listProcedures, {})
      .data?.items.filter(({ of, own }) => of === 'place' && own !== null)
      .slice(0, maxItems) ?? []
  return (
    <>
      {admission && <LinkList rows={[{ href: '/me/admission', name: t('mobile.admission.mine'), note: localize(admission.stateWords) }]} />}
      <LinkList
        label={t('mobile.services.mine')}
        rows={myCases.map(({ id, words, name, stateWords, said }) => {
          const day = findDateValue(said)
          return {
            href: `/cases/${id}`,
            name: localize(words),
            note: [name, day && formatDate(day, language), localize(stateWords)].filter(Boolean).join(' · '),
          }
        })}
      />
      <section aria-labelledby="offered">
        <h2 id="offered">{t('mobile.services.all')}</h2>
        <LinkList
          rows={[
            ...procedures.map(({ code, words, about }) => ({ href: `/services/${code}`, name: localize(words), note: localize(about) })),
            { href: '/services', name: t('mobile.services.search') },
          ]}
        />
      </section>
    </>
  )
}
