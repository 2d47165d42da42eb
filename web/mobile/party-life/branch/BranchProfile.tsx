import { type getOrganisation, sectors } from '#contract/directory/organisations'
import type { ReturnsOf } from '#contract/operation'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { Facts } from '../../ui/Facts.tsx'

/** The branch's basic facts (支部概况). */
export function BranchProfile({ organisation }: { organisation: ReturnsOf<typeof getOrganisation> }) {
  const t = useT()
  const language = useLanguage()
  const { nameFull, trail, parentId, sector, establishedOn, establishedPrecision, term } = organisation
  return (
    <section>
      <h2>{t('branch.profile')}</h2>
      <div className="card">
        <Facts
          rows={[
            [t('branch.fullName'), nameFull],
            [t('branch.superior'), trail.find(({ id }) => id === parentId)?.name],
            [t('branch.sector'), t(sectors.words[sector])],
            [t('branch.established'), establishedPrecision === 'UNKNOWN' ? '' : t('branch.year', { year: establishedOn.slice(0, 4) })],
            [t('branch.termEnd'), term && formatDate(term.extendedTo ?? term.nominalEndOn, language)],
          ]}
        />
      </div>
    </section>
  )
}
