/** Corrects an organisation's area, sector and founding date. */
import { getArea } from '#contract/directory/areas'
import { putBasics, sectors } from '#contract/directory/organisations'
import { useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { AreaField } from '../../../party-life/floating/AreaField.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { foundingText, type Organisation, readFounding } from './organisation.ts'
import './translations.ts'

const useArea = (code: string) => useOperation(getArea, { params: { code } }).data

export function BasicsForm({ organisation, onClose }: { organisation: Organisation; onClose: () => void }) {
  const t = useT()
  const toast = useToast()
  const saving = useAction(putBasics)
  const { id, areaCode, sector, version } = organisation
  const draft = useDraft(`basics.${id}`, { areaCode, includeBelow: true, sector, establishedOn: foundingText(organisation), version })
  const areas = [useArea(areaCode), useArea(draft.value.areaCode)]
  const formatArea = (code: string) => areas.find((area) => area?.code === code)?.name ?? code
  return (
    <Form
      label={t('basics.correct')}
      draft={draft}
      fields={{
        areaCode: {
          type: 'own',
          label: t('basics.area'),
          hint: t('basics.areaHint'),
          wide: true,
          field: <AreaField onlyHere code={draft.value.areaCode} onArea={(area) => draft.change({ areaCode: area?.code ?? areaCode })} />,
        },
        includeBelow: organisation.children > 0 && draft.value.areaCode !== areaCode && { type: 'yes/no', label: t('basics.includeBelow') },
        sector: { type: 'one of', label: t('console.organisation.sector'), options: sectors, wide: true },
        establishedOn: { type: 'text', label: t('basics.founded'), hint: t('basics.foundedHint'), longest: 12, wide: true },
      }}
      conflictLabels={{ areaCode: { label: t('basics.area'), format: formatArea } }}
      ready={draft.changed}
      action={saving}
      onSend={(typed) =>
        saving.run({ params: { organisationId: id }, body: { ...typed, establishedOn: readFounding(typed.establishedOn) } })
      }
      onDone={({ corrected }) => {
        onClose()
        toast(t('basics.corrected', { count: corrected }))
      }}
      submitLabel={t('console.save')}
      onLeave={onClose}
    />
  )
}
