/** Edits the bounding box of the served area. Reports outside it are rejected. */
import { type Bounds, putServedBounds } from '#contract/directory/directory'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { NumberField } from '../../../ui/field/NumberField.tsx'

interface BoundsFormProps {
  organisationId: string
  area: { name: string; bounds: Bounds; boundsVersion: number }
  onClose: () => void
}

export function BoundsForm({ organisationId, area, onClose }: BoundsFormProps) {
  const t = useT()
  const saving = useAction(putServedBounds)
  const draft = useDraft('served-bounds', { ...area.bounds, version: area.boundsVersion })
  const edge = (side: keyof Bounds) => ({
    type: 'own' as const,
    label: t(`directory.bounds.${side}`),
    field: (
      <NumberField step={0.1} value={draft.value[side]} onChange={(degrees) => degrees !== null && draft.change({ [side]: degrees })} />
    ),
  })
  return (
    <Form
      label={t('directory.bounds.title')}
      draft={draft}
      fields={{ west: edge('west'), east: edge('east'), south: edge('south'), north: edge('north') }}
      action={saving}
      onSend={(body) => saving.run({ params: { organisationId }, body })}
      onDone={onClose}
      onLeave={onClose}
      submitLabel={t('directory.save')}
    >
      <p className="quiet">{t('directory.bounds.about', { name: area.name })}</p>
    </Form>
  )
}
