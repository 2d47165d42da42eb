/** Shows, removes or replaces one kind of base map for a government's area. */
import { Button } from 'antd'
import { type baseKinds, type CoordinateSystem, coordinateSystems, getMap, putBase, removeBase } from '#contract/directory/maps'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { GeoJsonFileInput } from './GeoJsonFileInput.tsx'
import '../../../shared/directory/maps/sharedTranslations.ts'

interface BaseMapFormProps {
  agency: { id: string; areaCode: string }
  kind: (typeof baseKinds)[number]
  onDone: () => void
}

export function BaseMapForm({ agency: { id: agencyId, areaCode }, kind, onDone }: BaseMapFormProps) {
  const t = useT()
  const current = useOperation(getMap, { params: { code: areaCode } }).data?.bases.find((base) => base.kind === kind)
  const draft = useDraft<{ source: string; approval: string; coordinateSystem: CoordinateSystem; skipTest: boolean }>(
    `base.${kind}.${agencyId}`,
    { source: '', approval: '', coordinateSystem: 'CGCS2000', skipTest: false },
    ['source'],
  )
  const [putting, removing] = [useAction(putBase), useAction(removeBase)]
  const remove = () => void removing.run({ params: { agencyId }, query: { kind } }).then(onDone, () => {})
  const source = { label: t(`console.map.${kind}.source`), hint: t(`console.map.${kind}.hint`), wide: true }
  return (
    <>
      {current && (
        <div className="inset">
          <p>{t(current.areaCode === areaCode ? 'console.map.own' : 'console.map.above', current)}</p>
          {current.areaCode === areaCode && (
            <Button danger loading={removing.busy} onClick={remove}>
              {t('console.map.remove')}
            </Button>
          )}
          <FormError problem={removing.problem} />
        </div>
      )}
      <Form
        draft={draft}
        fields={{
          source:
            kind === 'TILES'
              ? { ...source, type: 'text', longest: 500, example: 'https://t0.tianditu.gov.cn/vec_w/wmts?tk=' }
              : { ...source, type: 'own', field: <GeoJsonFileInput onText={(text) => draft.change({ source: text })} /> },
          ...(kind === 'TILES'
            ? { skipTest: { type: 'yes/no', label: t('console.map.skipTest'), wide: true } }
            : { coordinateSystem: { type: 'one of', label: t('shared.map.system'), options: coordinateSystems, wide: true } }),
          approval: { type: 'text', longest: 40, label: t('shared.map.approval'), hint: t('console.map.approvalHint'), wide: true },
        }}
        action={putting}
        submitLabel={t('console.save')}
        onSend={({ skipTest, ...answers }) => putting.run({ params: { agencyId }, body: { kind, ...answers, verify: !skipTest } })}
        onDone={onDone}
        onLeave={onDone}
      />
    </>
  )
}
