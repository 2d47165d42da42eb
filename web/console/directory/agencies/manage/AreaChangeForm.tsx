/** 区划调整: retires an area into a successor, or converts it, with a preview of the effects. */
import { Alert, Radio } from 'antd'
import { getArea } from '#contract/directory/areas'
import { type AreaChange, previewAreaChange, putAreaChange } from '#contract/directory/directory'
import { useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { useDebounced } from '../../../../shared/useDebounced.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { AreaSelect } from './AreaSelect.tsx'

interface AreaChangeFormProps {
  organisationId: string
  servedCode: string
  onClose: () => void
}

const noArea = { value: '', label: '' }
const emptyValues = { isRetired: true, area: noArea, successor: noArea, name: '', newCode: '', documentNo: '', decidedOn: '' }

export function AreaChangeForm({ organisationId, servedCode, onClose }: AreaChangeFormProps) {
  const t = useT()
  const params = { organisationId }
  const saving = useAction(putAreaChange)
  const draft = useDraft('area change', emptyValues)
  const { isRetired, area, successor, documentNo, decidedOn } = draft.value
  const stored = useOperation(getArea, { params: { code: area.value } }, { enabled: area.value !== '' }).data
  const name = useDebounced(draft.value.name)
  const newCode = useDebounced(draft.value.newCode)
  const change: AreaChange = isRetired
    ? { kind: 'RETIRE', areaCode: area.value, successorCode: successor.value }
    : { kind: 'CONVERT', areaCode: area.value, name: name.trim() || (stored?.name ?? ''), newCode: newCode || (stored?.officialCode ?? '') }
  const isComplete = Object.values(change).every((value) => value !== '')
  const previewing = useOperation(previewAreaChange, { params, body: { change } }, { enabled: isComplete })
  const preview = isComplete ? previewing.data : undefined
  const isTyping = name !== draft.value.name || newCode !== draft.value.newCode
  const isPossible = preview !== undefined && preview.effects.length > 0 && preview.blockers.length === 0
  const mode = (
    <Radio.Group
      aria-label={t('directory.areas.mode')}
      value={isRetired}
      options={[true, false].map((value) => ({ value, label: t(value ? 'directory.areaChange.retire' : 'directory.areaChange.convert') }))}
      onChange={() => draft.change({ isRetired: !isRetired })}
    />
  )
  const selectOf = (field: 'area' | 'successor') => (
    <AreaSelect
      within={servedCode}
      value={draft.value[field]}
      onChange={({ value, label }) => draft.change({ [field]: { value, label } })}
    />
  )
  return (
    <Form
      label={t('directory.areaChange.title')}
      draft={draft}
      fields={{
        isRetired: { type: 'own', label: t('directory.areas.mode'), field: mode, wide: true },
        area: { type: 'own', label: t('directory.areas.former'), field: selectOf('area'), wide: true },
        successor: isRetired && { type: 'own', label: t('directory.areaChange.successor'), field: selectOf('successor'), wide: true },
        name: !isRetired && { type: 'text', label: t('directory.areas.name'), longest: 30, example: stored?.name ?? '' },
        newCode: !isRetired && { type: 'text', label: t('directory.areaChange.newCode'), longest: 12, example: stored?.officialCode ?? '' },
        documentNo: { type: 'text', label: t('directory.areaChange.documentNo'), longest: 60 },
        decidedOn: { type: 'day', label: t('directory.areaChange.decidedOn'), needed: true },
      }}
      ready={isPossible && !isTyping && documentNo.trim() !== '' && decidedOn !== ''}
      follows={preview?.effects.map((effect) => t(effect)) ?? []}
      action={{ busy: saving.busy, problem: saving.problem ?? (isComplete ? previewing.error : null) }}
      onSend={() => saving.run({ params, body: { change, documentNo, decidedOn } })}
      onDone={onClose}
      onLeave={onClose}
      submitLabel={t('directory.areaChange.submit')}
    >
      <p className="quiet">{t(isRetired ? 'directory.areaChange.aboutRetire' : 'directory.areaChange.aboutConvert')}</p>
      {preview?.blockers.map((blocker) => (
        <Alert key={blocker.zh} type="error" showIcon title={t(blocker)} />
      ))}
    </Form>
  )
}
