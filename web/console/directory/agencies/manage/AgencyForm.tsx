/** Adds a department, or changes the name, contact data and matters of an agency. */
import { Select } from 'antd'
import { matters } from '#contract/directory/agencies'
import { type listDirectory, putAgency } from '#contract/directory/directory'
import type { ReturnsOf } from '#contract/operation'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { AreaSelect } from './AreaSelect.tsx'

interface AgencyFormProps {
  organisationId: string
  id: string
  /** The agency's area. For a new agency, the served area within which the user chooses one. */
  area: { code: string; name: string }
  agency?: ReturnsOf<typeof listDirectory>['items'][number]
  onClose: () => void
}

export function AgencyForm({ organisationId, id, area, agency, onClose }: AgencyFormProps) {
  const t = useT()
  const saving = useAction(putAgency)
  const { name = '', address = '', phone = '', hours = '', matters: own = [], version } = agency ?? {}
  const draft = useDraft(`agency.${id}`, {
    name,
    area: { value: area.code, label: area.name },
    address,
    phone,
    hours,
    matters: own,
    version,
  })
  const areaSelect = (
    <AreaSelect
      within={area.code}
      disabled={agency !== undefined}
      value={draft.value.area}
      onChange={({ value, label }) => draft.change({ area: { value, label } })}
    />
  )
  const mattersSelect = (
    <Select
      mode="multiple"
      showSearch={{ optionFilterProp: 'label' }}
      value={draft.value.matters}
      options={matters.map((value) => ({ value, label: t(matters.words[value]) }))}
      onChange={(chosen) => draft.change({ matters: chosen })}
    />
  )
  const staff = agency?.staff.map((person) => t(person.isHead ? 'directory.head' : 'directory.officer', { name: person.name }))
  return (
    <Form
      label={t(agency ? 'directory.edit' : 'directory.add')}
      draft={draft}
      fields={{
        name: { type: 'text', label: t('directory.name'), longest: 60, wide: true },
        area: { type: 'own', label: t('directory.area'), field: areaSelect, sentAs: 'areaCode' },
        phone: { type: 'text', label: t('directory.phone'), longest: 20, example: '0873-5221234' },
        address: { type: 'text', label: t('directory.address'), longest: 200, wide: true },
        hours: { type: 'text', label: t('directory.hours'), longest: 200, wide: true },
        matters: { type: 'own', label: t('directory.matters'), hint: t('directory.mattersHint'), field: mattersSelect, wide: true },
      }}
      conflictLabels={{
        matters: { label: t('directory.matters'), format: (list) => list.map((each) => t(matters.words[each])).join('\n') },
      }}
      ready={draft.value.name.trim() !== ''}
      action={saving}
      onSend={({ area: chosen, ...details }) =>
        saving.run({ params: { organisationId, agencyId: id }, body: { ...details, areaCode: chosen.value } })
      }
      onDone={onClose}
      onLeave={onClose}
      submitLabel={t('directory.save')}
    >
      {staff && (
        <p className="quiet">{staff.length === 0 ? t('directory.noStaff') : t('directory.staffNames', { names: staff.join(', ') })}</p>
      )}
    </Form>
  )
}
