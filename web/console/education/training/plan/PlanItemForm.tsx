import { Button } from 'antd'
import type { ReactElement } from 'react'
import { useLocation } from 'wouter'
import { deletePlanItem, type getTrainingYear, type NeedKind, needKinds, type PlanItem, putPlanItem } from '#contract/education/planning'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { NewCaseForm } from '../../../core/cases/NewCaseForm.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { Form } from '../../../ui/field/Form.tsx'
import { NumberField } from '../../../ui/field/NumberField.tsx'
import { useToday } from '../../../ui/field/today.ts'
import { useToast } from '../../../ui/toast.tsx'
import { QuotaFields, toQuotas, formatQuotas } from '../QuotaFields.tsx'
import { sharePlaces } from './sharePlaces.ts'

export interface YearParams {
  organisationId: string
  year: string
}

interface PlanItemFormProps {
  params: YearParams & { planItemId: string }
  stored: PlanItem | undefined
  units: ReturnsOf<typeof getTrainingYear>['units']
  onOpenClass: () => void
  onClose: () => void
}

const toBody = ({ id: _id, quotas, ...item }: PlanItem): BodyOf<typeof putPlanItem> & { version: number } => ({
  ...item,
  quotas: toQuotas(quotas),
})

export function PlanItemForm({ params, stored, units, onOpenClass, onClose }: PlanItemFormProps): ReactElement {
  const t = useT()
  const toast = useToast()
  const [, navigate] = useLocation()
  const [saving, deleting] = [useAction(putPlanItem), useAction(deletePlanItem)]
  const today = useToday()
  const draft = useDraft<Omit<PlanItem, 'id' | 'need' | 'version'> & { need: NeedKind | ''; version: number | undefined }>(
    `plan-item.${params.planItemId}`,
    {
      title: stored?.title ?? '',
      need: stored?.need ?? '',
      month: stored?.month ?? Number(today.slice(5, 7)),
      hours: stored?.hours ?? 16,
      places: stored?.places ?? 40,
      quotas: stored?.quotas ?? [],
      classId: stored?.classId ?? null,
      version: stored?.version,
    },
  )
  const { need, places, hours, quotas } = draft.value
  function shareByNeed(kind: NeedKind): void {
    const shares = sharePlaces(
      places,
      units.map(({ counts }) => counts[kind]),
    )
    draft.change({
      quotas: units.flatMap(({ organisationId, organisationName }, n) =>
        shares[n] ? { organisationId, organisationName, places: shares[n] } : [],
      ),
    })
  }
  async function remove(item: PlanItem): Promise<void> {
    await deleting.run({ params })
    onClose()
    toast(t('classes.plan.deleted'), () => void saving.run({ params, body: { ...toBody(item), version: undefined } }).catch(() => {}))
  }
  return (
    <Form
      draft={draft}
      fields={{
        title: { type: 'text', label: t('classes.title'), longest: 80, wide: true },
        need: { type: 'one of', label: t('classes.plan.need'), none: '—', options: needKinds, wide: true },
        month: { type: 'count', label: t('classes.plan.month'), most: 12 },
        hours: {
          type: 'own',
          label: t('classes.hours'),
          field: <NumberField min={0.5} max={3000} value={hours} onChange={(next) => draft.change({ hours: next ?? 0 })} />,
        },
        places: { type: 'count', label: t('classes.places'), most: 10_000 },
      }}
      conflictLabels={{ quotas: { label: t('classes.settings.quotas'), format: formatQuotas } }}
      action={saving}
      onSend={(values) => saving.run({ params, body: { ...values, need: values.need || null, quotas: toQuotas(values.quotas) } })}
      onDone={onClose}
      onLeave={onClose}
      submitLabel={t('classes.save')}
      renderMore={() =>
        stored && (
          <>
            {stored.classId === null ? (
              <Button disabled={draft.changed} onClick={onOpenClass}>
                {t('classes.plan.open')}
              </Button>
            ) : (
              <Button onClick={() => navigate(`/training?class=${stored.classId}`)}>{t('classes.plan.showClass')}</Button>
            )}
            <Button danger onClick={() => void remove(stored).catch(() => {})}>
              {t('classes.delete')}
            </Button>
          </>
        )
      }
    >
      {need !== '' && (
        <div className="buttons">
          <Button onClick={() => shareByNeed(need)}>{t('classes.plan.fillQuotas')}</Button>
        </div>
      )}
      <QuotaFields quotas={quotas} onChange={(next) => draft.change({ quotas: next })} />
      <FormError problem={deleting.problem} />
    </Form>
  )
}

/** Opens a class with the plan's values, and gives it the planned places per unit. */
export function OpenPlannedClass({ params, item, onClose }: { params: YearParams; item: PlanItem; onClose: () => void }): ReactElement {
  const [, navigate] = useLocation()
  const linking = useAction(putPlanItem)
  const link = (classId: string | undefined) =>
    linking
      .run({ params: { ...params, planItemId: item.id }, body: { ...toBody(item), classId } })
      .then(() => navigate(`/training?class=${classId}`))
  return (
    <>
      <NewCaseForm
        organisationId={params.organisationId}
        procedure="training-class"
        known={{ subject: item.title, hours: item.hours, places: item.places }}
        onOpened={(classId) => void link(classId).catch(() => {})}
        onClose={onClose}
      />
      <FormError problem={linking.problem} />
    </>
  )
}
