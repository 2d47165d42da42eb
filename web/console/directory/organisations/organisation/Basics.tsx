import { Button, Space } from 'antd'
import { useState } from 'react'
import { getArea } from '#contract/directory/areas'
import { organisationKinds, sectors, unitSituations } from '#contract/directory/organisations'
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { usePermission } from '../../../ui/permissions.ts'
import { ImportButton } from '../../../administration/imports/ImportButton.tsx'
import { DescriptionList } from '../../../ui/list/DescriptionList.tsx'
import { BasicsForm } from './BasicsForm.tsx'
import { foundingText, isBranch, type Organisation } from './organisation.ts'
import { Particulars } from './Particulars.tsx'
import { DataTable } from '../../../ui/list/DataTable.tsx'
import './translations.ts'

interface BasicsProps {
  organisation: Organisation
  /** True for the current state, which can be edited. False for a past date. */
  isToday: boolean
}

export function Basics({ organisation, isToday }: BasicsProps) {
  const t = useT()
  const language = useLanguage()
  const may = usePermission()
  const isExtranet = useSession().me.zone !== 'intranet'
  const [correctingId, setCorrectingId] = useState<string | null>(null)
  const area = useOperation(getArea, { params: { code: organisation.areaCode } }, { enabled: isExtranet }).data
  const areaName = area && [...area.trail.slice(-2).map(({ name }) => name), area.shortName].join(' › ')
  const founded =
    organisation.establishedPrecision === 'DAY' ? formatDate(organisation.establishedOn, language) : foundingText(organisation)
  const mayCorrect =
    isExtranet && isToday && organisation.dissolvedOn === null && organisation.kind !== 'GROUP' && may('change:organisation')
  return (
    <section aria-labelledby="basics">
      <h2 id="basics">{t('console.organisation.basics')}</h2>
      <DescriptionList
        facts={[
          [t('console.organisation.nameFull'), organisation.nameFull],
          [t('console.organisation.kind'), t(organisationKinds.words[organisation.kind])],
          organisation.orgCode !== null && [t('console.organisation.code'), organisation.orgCode],
          [t('console.organisation.superior'), organisation.trail.filter(({ id }) => id !== organisation.id).at(-1)?.name],
          [
            t('console.organisation.belowLabel'),
            t('console.organisation.below', { children: organisation.children, below: organisation.below }),
          ],
          [t('console.organisation.sector'), t(sectors.words[organisation.sector])],
          [t('console.organisation.situation'), t(unitSituations.words[organisation.unitSituation])],
          areaName !== undefined && [t('basics.area'), areaName],
          [t('console.organisation.areaCode'), area?.officialCode ?? organisation.areaCode],
          [t('console.organisation.establishedOn'), founded || t('basics.unknown')],
          organisation.dissolvedOn !== null && [t('console.organisation.dissolvedOn'), formatDate(organisation.dissolvedOn, language)],
        ]}
      />
      {mayCorrect &&
        (correctingId === organisation.id ? (
          <BasicsForm organisation={organisation} onClose={() => setCorrectingId(null)} />
        ) : (
          <Space wrap>
            <Button onClick={() => setCorrectingId(organisation.id)}>{t('basics.correct')}</Button>
            {!isBranch(organisation) && <ImportButton kind="organisations" organisationId={organisation.id} />}
          </Space>
        ))}
      <Particulars key={organisation.id} organisation={organisation} isToday={isToday} />
      <h2>{t('console.organisation.units', { count: organisation.units.length })}</h2>
      {organisation.units.length === 0 ? (
        <p className="quiet">{t('console.organisation.noUnits')}</p>
      ) : (
        <DataTable
          embedded
          label={t('console.organisation.units', { count: organisation.units.length })}
          rows={organisation.units}
          idOf={(unit) => `${unit.name}${unit.creditCode ?? ''}`}
          columns={[
            { key: 'unitName', title: t('console.organisation.unitName'), cell: (unit) => unit.name },
            { key: 'creditCode', title: t('console.organisation.creditCode'), cell: (unit) => unit.creditCode ?? '—' },
          ]}
        />
      )}
    </section>
  )
}
