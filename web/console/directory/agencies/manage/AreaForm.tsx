/** Adds a township or village that the shipped division lacks, or renames one. */
import { Radio } from 'antd'
import { getArea } from '#contract/directory/areas'
import { putArea } from '#contract/directory/directory'
import { useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { ImportButton } from '../../../administration/imports/ImportButton.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { AreaSelect } from './AreaSelect.tsx'

interface AreaFormProps {
  organisationId: string
  servedCode: string
  onClose: () => void
}

export function AreaForm({ organisationId, servedCode, onClose }: AreaFormProps) {
  const t = useT()
  const saving = useAction(putArea)
  const draft = useDraft('area', { isNew: true, areaCode: '', label: '', name: '', version: undefined as number | undefined })
  const { isNew, areaCode, label, name, version } = draft.value
  const area = useOperation(getArea, { params: { code: areaCode } }, { enabled: version !== undefined }).data
  const saved = area ? { ...draft.value, name: area.name, version: area.nameVersion } : draft.saved
  const mode = (
    <Radio.Group
      aria-label={t('directory.areas.mode')}
      value={isNew}
      options={[true, false].map((value) => ({ value, label: t(value ? 'directory.areas.add' : 'directory.areas.rename') }))}
      onChange={() => draft.change({ isNew: !isNew, areaCode: '', label: '', version: undefined })}
    />
  )
  const stored = (
    <AreaSelect
      within={servedCode}
      value={{ value: areaCode, label }}
      onChange={(chosen, option) =>
        draft.change({ areaCode: chosen.value, label: chosen.label, version: (option as { nameVersion: number }).nameVersion })
      }
    />
  )
  return (
    <Form
      label={t('directory.areas.title')}
      draft={{ ...draft, saved }}
      fields={{
        isNew: { type: 'own', label: t('directory.areas.mode'), field: mode, wide: true },
        areaCode: isNew
          ? { type: 'text', label: t('directory.areas.code'), longest: 12, wide: true }
          : { type: 'own', label: t('directory.areas.former'), field: stored, wide: true },
        name: { type: 'text', label: t('directory.areas.name'), longest: 40, wide: true },
      }}
      ready={areaCode !== '' && name.trim() !== ''}
      action={saving}
      onSend={() => saving.run({ params: { organisationId }, body: { isNew, areaCode, name, version } })}
      onDone={onClose}
      onLeave={onClose}
      renderMore={() => <ImportButton kind="areas" organisationId={organisationId} />}
      submitLabel={t('directory.save')}
    >
      <p className="quiet">{t('directory.areas.about')}</p>
    </Form>
  )
}
