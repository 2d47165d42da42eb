/** Forms to create or edit a unit or a position. */
import { Button } from 'antd'
import { useState } from 'react'
import { getArea } from '#contract/directory/areas'
import { abolishPosition, type getEstablishment } from '#contract/intranet/appointments'
import { putPosition, putUnit } from '#contract/intranet/cadres'
import type { ReturnsOf } from '#contract/operation'
import { levels, unitKinds } from '#contract/intranet/personnel'
import type { Answers, CompiledCondition, Form } from '#procedures'
import { useDraft } from '../../shared/form/draft.ts'
import { Field } from '../../console/ui/field/Field.tsx'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { AreaField } from '../../console/party-life/floating/AreaField.tsx'
import { usePermission } from '../../console/ui/permissions.ts'
import type { Input } from '../../shared/client.ts'
import { useT } from '../../shared/i18n.ts'
import { useAction, useOperation } from '../../shared/query.ts'
import { RecordForm } from '../files/RecordForm.tsx'
import { isInProvince } from '../../shared/installation.ts'

type Establishment = ReturnsOf<typeof getEstablishment>
interface Props {
  organisationId: string
  id: string
  onDone: () => void
}

const inBothLanguages = (text: string) => ({ zh: text, en: text })

function useAreaName(code: string | null): string {
  const request = useOperation(getArea, { params: { code: (code ?? '').padEnd(12, '0') } }, { enabled: isInProvince(code ?? '') })
  return request.data?.name ?? code ?? ''
}

export function UnitForm({ organisationId, id, unit, onDone }: Props & { unit: Establishment['units'][number] | undefined }) {
  const t = useT()
  const saving = useAction(putUnit)
  const { name, kind, level, establishment } = unit ?? {}
  const draft = useDraft<Answers>(`unit.${id}`, {
    name,
    kind,
    level,
    establishment,
    areaCode: unit?.areaCode ?? null,
    version: unit?.version,
  })
  const areaCode = draft.value['areaCode'] as string | null
  const [ownArea, savedArea] = [useAreaName(areaCode), useAreaName(unit?.areaCode ?? null)]
  const form: Form<CompiledCondition> = {
    name: { words: inBothLanguages(t('appointments.unitName')), type: 'text' },
    kind: { words: inBothLanguages(t('appointments.unitKind')), type: 'one of', options: unitKinds.words },
    level: { words: inBothLanguages(t('appointments.unitLevel')), type: 'one of', options: levels.words },
    establishment: { words: inBothLanguages(t('appointments.authorised')), type: 'number', between: [0, 100_000] },
  }
  return (
    <RecordForm
      form={form}
      edit={draft}
      conflictLabels={{ areaCode: { label: t('appointments.area'), format: (code) => (code === areaCode ? ownArea : savedArea) } }}
      act={t('console.save')}
      busy={saving.busy}
      problem={saving.problem}
      onSend={(answers, version) => {
        const body = { ...answers, areaCode, version } as Input<typeof putUnit>['body']
        saving.run({ params: { organisationId, unitId: id }, body }).then(
          () => (draft.clear(), onDone()),
          () => {},
        )
      }}
      last={
        <Field label={t('appointments.area')} hint={t('appointments.areaHint')} wide>
          <AreaField code={areaCode} onArea={(area) => draft.change({ areaCode: area?.code ?? null })} />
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
  const { name, level, places = 1, leads, guarded } = position ?? {}
  const draft = useDraft<Answers>(`position.${id}`, {
    unitId: position?.unitId ?? unitId,
    name,
    level,
    places,
    reportsTo: position?.reportsTo ?? 'NOBODY',
    leads,
    guarded,
    version: position?.version,
  })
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
      <RecordForm
        form={form}
        edit={draft}
        act={t('console.save')}
        busy={saving.busy}
        problem={saving.problem}
        onSend={({ unitId: chosen = position?.unitId, reportsTo, ...answers }, version) => {
          const body = { ...answers, reportsTo: reportsTo === 'NOBODY' ? null : reportsTo, version } as Input<typeof putPosition>['body']
          saving.run({ params: { organisationId, unitId: String(chosen), positionId: id }, body }).then(
            () => (draft.clear(), onDone()),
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
