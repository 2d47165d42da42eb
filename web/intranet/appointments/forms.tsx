/** Forms to create or edit a unit or a position. */
import { Button } from 'antd'
import { useState } from 'react'
import { abolishPosition, type getEstablishment } from '#contract/intranet/appointments'
import { putPosition, putUnit } from '#contract/intranet/cadres'
import type { BodyIn, ReturnsOf } from '#contract/operation'
import { levels, unitKinds } from '#contract/intranet/personnel'
import type { CompiledCondition, Form } from '#procedures'
import { CaseForm } from '../../console/core/cases/CaseForm.tsx'
import { Field } from '../../console/ui/field/Field.tsx'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { AreaField } from '../../console/party-life/floating/AreaField.tsx'
import { usePermission } from '../../console/ui/permissions.ts'
import { useT } from '../../shared/i18n.ts'
import { useAction } from '../../shared/query.ts'

type Establishment = ReturnsOf<typeof getEstablishment>
interface Props {
  organisationId: string
  id: string
  onDone: () => void
}

const inBothLanguages = (text: string) => ({ zh: text, en: text })

export function UnitForm({ organisationId, id, unit, onDone }: Props & { unit: Establishment['units'][number] | undefined }) {
  const t = useT()
  const saving = useAction(putUnit)
  const [areaCode, setAreaCode] = useState(unit?.areaCode ?? null)
  const form: Form<CompiledCondition> = {
    name: { words: inBothLanguages(t('appointments.unitName')), type: 'text' },
    kind: { words: inBothLanguages(t('appointments.unitKind')), type: 'one of', options: unitKinds.words },
    level: { words: inBothLanguages(t('appointments.unitLevel')), type: 'one of', options: levels.words },
    establishment: { words: inBothLanguages(t('appointments.authorised')), type: 'number', between: [0, 100_000] },
  }
  return (
    <CaseForm
      form={form}
      name={`${id}.${unit?.version}`}
      before={unit ?? {}}
      act={t('console.save')}
      busy={saving.busy}
      problem={saving.problem}
      onSend={(answers, clear) => {
        const body = { ...answers, areaCode, version: unit?.version } as BodyIn<typeof putUnit>
        saving.run({ params: { organisationId, unitId: id }, body }).then(
          () => (clear(), onDone()),
          () => {},
        )
      }}
      last={
        <Field label={t('appointments.area')} hint={t('appointments.areaHint')} wide>
          <AreaField code={areaCode} onArea={(area) => setAreaCode(area?.code ?? null)} />
        </Field>
      }
    />
  )
}

interface PositionProps extends Props {
  /** The preselected unit for a new position. */
  unitId: string | undefined
  units: Establishment['units']
  positions: Establishment['items']
}

export function PositionForm({ organisationId, id, unitId, units, positions, onDone }: PositionProps) {
  const t = useT()
  const saving = useAction(putPosition)
  const position = positions.find((one) => one.id === id)
  const possibleSuperiors = positions.filter((one) => one.id !== id && one.abolishedOn === null)
  if (position?.abolishedOn) return <p>{t('appointments.abolishedOn', { day: position.abolishedOn })}</p>
  const form: Form<CompiledCondition> = {
    ...(position === undefined && {
      unitId: {
        words: inBothLanguages(t('appointments.unit')),
        type: 'one of',
        options: Object.fromEntries(units.map((unit) => [unit.id, inBothLanguages(unit.name)])),
      },
    }),
    name: { words: inBothLanguages(t('appointments.positionName')), type: 'text' },
    level: { words: inBothLanguages(t('appointments.level')), type: 'one of', options: levels.words },
    places: { words: inBothLanguages(t('appointments.places')), type: 'number', between: [1, 1000] },
    reportsTo: {
      words: inBothLanguages(t('appointments.reportsTo')),
      type: 'one of',
      options: {
        NOBODY: inBothLanguages(t('appointments.nobody')),
        ...Object.fromEntries(possibleSuperiors.map((one) => [one.id, inBothLanguages(one.title)])),
      },
    },
    leads: { words: inBothLanguages(t('appointments.leads')), type: 'yes/no' },
    guarded: { words: inBothLanguages(t('appointments.guarded')), type: 'yes/no' },
  }
  return (
    <div className="stack">
      <CaseForm
        form={form}
        name={`${id}.${position?.version}`}
        before={{ unitId, places: 1, ...position, reportsTo: position?.reportsTo ?? 'NOBODY' }}
        act={t('console.save')}
        busy={saving.busy}
        problem={saving.problem}
        onSend={({ unitId: chosen = position?.unitId, reportsTo, ...answers }, clear) => {
          const body = { ...answers, reportsTo: reportsTo === 'NOBODY' ? null : reportsTo, version: position?.version } as BodyIn<
            typeof putPosition
          >
          saving.run({ params: { organisationId, unitId: String(chosen), positionId: id }, body }).then(
            () => (clear(), onDone()),
            () => {},
          )
        }}
      />
      {position !== undefined && <AbolishPositionButton organisationId={organisationId} id={id} onDone={onDone} />}
    </div>
  )
}

function AbolishPositionButton({ organisationId, id, onDone }: Props) {
  const t = useT()
  const abolishing = useAction(abolishPosition)
  const [isConfirming, setConfirming] = useState(false)
  if (!usePermission()('decide:personnel', organisationId)) return null
  const abolish = () => void abolishing.run({ params: { organisationId, positionId: id }, body: {} }).then(onDone, () => {})
  return (
    <>
      {isConfirming && <p className="note">{t('appointments.abolishMeans')}</p>}
      <FormError problem={abolishing.problem} />
      <p>
        <Button danger loading={abolishing.busy} onClick={isConfirming ? abolish : () => setConfirming(true)}>
          {t(isConfirming ? 'appointments.abolishSure' : 'appointments.abolish')}
        </Button>
      </p>
    </>
  )
}
