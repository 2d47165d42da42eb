import { type getAgency, matters, putCharge } from '#contract/directory/agencies'
import type { ReturnsOf } from '#contract/operation'
import { listRegisters } from '#contract/directory/registers'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { EntryRecord } from '../registers/EntryRecord.tsx'
import { CloseAgencyForm } from './CloseAgencyForm.tsx'

export type Agency = ReturnsOf<typeof getAgency>['departments'][number]

interface AgencyRecordProps {
  agency: Agency
  /** The government of the agency's area, which assigns the matters. */
  government: Agency
  /** The government and its subordinate agencies. */
  all: readonly Agency[]
}

/** Shows an agency's details and the matters that it is responsible for. */
export function AgencyRecord({ agency, government, all }: AgencyRecordProps) {
  const t = useT()
  const assignMatter = useAction(putCharge)
  const registers = useOperation(listRegisters, {})
  const register = registers.data?.items.find(({ isPlace }) => isPlace)
  const otherMatters = matters.filter((matter) => !agency.matters.includes(matter))
  return (
    <>
      {register && <EntryRecord organisationId={agency.id} register={register} entryId={agency.id} />}
      {government.kind !== 'DEPARTMENT' && agency.areaCode === government.areaCode && (
        <section className="member-form" aria-label={t('console.agencies.matters')}>
          <h3>{t('console.agencies.matters')}</h3>
          <p>{agency.matters.map((each) => t(matters.words[each])).join('、') || t('console.agencies.noMatter')}</p>
          <Field label={t('console.agencies.alsoHere')} hint={t('console.agencies.alsoHint')}>
            <NativeSelect
              value=""
              none={t('console.agencies.choose')}
              options={otherMatters}
              nameOf={(matter) => t(matters.words[matter])}
              onChoose={(matter) => {
                if (matter === undefined) return
                assignMatter.run({ params: { agencyId: government.id, matter }, body: { answeredBy: agency.id } }).catch(() => {})
              }}
            />
          </Field>
          <FormError problem={assignMatter.problem} />
        </section>
      )}
      {agency.id !== government.id && <CloseAgencyForm agency={agency} others={all.filter(({ id }) => id !== agency.id)} />}
    </>
  )
}
