import { Link } from 'wouter'
import { segmentName } from '#contract/party-life/meetings'
import { getOrganisation } from '#contract/directory/organisations'
import { useT } from '../../../../shared/i18n.ts'
import type { PlanValues, PlanFormState } from '../../../../shared/party-life/meetings/plan.ts'
import { useOperation } from '../../../../shared/query.ts'
import { Fields } from '../../../ui/form/Fields.tsx'
import { PersonField } from '../../../ui/field/PersonField.tsx'
import { CheckboxChips } from '../../../ui/field/CheckboxChips.tsx'
import { pathTo } from '../../../ui/urls.ts'
import { usePermission } from '../../../ui/permissions.ts'
import { isBranch } from '../../../directory/organisations/organisation/organisation.ts'
import { useGuestsHint } from '../../../../shared/party-life/decisions/useGuestsHint.ts'
import { GuestFields } from './GuestFields.tsx'

interface PlanFieldsProps {
  branchId: string
  planning: PlanFormState
  change: (part: Partial<PlanValues>) => void
}

export function PlanFields({ branchId, planning, change }: PlanFieldsProps) {
  const t = useT()
  const guestsHint = useGuestsHint()
  const may = usePermission()
  const organisation = useOperation(getOrganisation, { params: { organisationId: branchId }, query: {} }).data
  const { plan, kinds, fields, error } = planning
  return (
    <fieldset>
      <CheckboxChips
        label={t('console.gathering.kinds')}
        hint={t(planning.aboveBranches ? 'console.plan.ofCommittee' : 'console.plan.kindsHint')}
        error={error('segments')}
        chosen={kinds}
        options={planning.offered.map((value) => ({ value, name: t(segmentName(value, planning)) }))}
        onChange={planning.choose}
      />
      {planning.hasNone && organisation !== undefined && isBranch(organisation) && may('write:member') && (
        <p className="hint" data-wide="">
          {t('shared.groups.before')} <Link href={`${pathTo(branchId, 'members')}?groups=1`}>{t('shared.groups.add')}</Link>
        </p>
      )}
      <Fields
        fields={{
          ...fields,
          from: { ...fields.from, label: t('console.gathering.at') },
          hostId: {
            type: 'own',
            label: t('shared.record.host'),
            field: (
              <PersonField
                organisationId={branchId}
                value={plan.hostId === '' ? null : { id: plan.hostId, name: plan.hostName }}
                onPerson={(person) => change({ hostId: person?.id ?? '', hostName: person?.name ?? '' })}
              />
            ),
          },
        }}
        value={plan}
        change={change}
        error={error}
      />
      {guestsHint && (
        <p className="wait" data-wide="">
          {guestsHint}
        </p>
      )}
      <GuestFields branchId={branchId} guests={plan.guests} onGuests={(guests) => change({ guests })} />
    </fieldset>
  )
}
