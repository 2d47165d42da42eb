/** 事件接报, also from a resident's report. */
import type { ReactElement } from 'react'
import { putIncident } from '#contract/command/incidents'
import { getJurisdiction } from '#contract/command/jurisdictions'
import type { BodyIn } from '#contract/operation'
import { type FormValues, reportForm, toRequestBody } from '../../../shared/command/incidents/forms.ts'
import '../../../shared/command/incidents/translations.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { AreaSelect } from '../../directory/agencies/manage/AreaSelect.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useToast } from '../../ui/toast.tsx'

interface ReportFormProps {
  incidentId: string
  /** The resident's report, and the values that it gives. */
  origin?: { reportId: string; title: string; address: string }
  onDone: (incidentId: string) => void
  onClose: () => void
}

export function ReportForm({ incidentId, origin, onDone, onClose }: ReportFormProps): ReactElement {
  const t = useT()
  const toast = useToast()
  const action = useAction(putIncident)
  const area = useOperation(getJurisdiction, {}).data?.area
  const {
    fields: { title, ...others },
    initial,
  } = reportForm()
  const prefilled = origin && { title: origin.title, address: origin.address }
  const draft = useDraft<FormValues>(`incident.${incidentId}`, { ...initial, ...prefilled, areaCode: '', areaName: '' }, ['contact'])
  const { areaCode, areaName } = draft.value
  const place = area && (
    <AreaSelect
      within={area.code}
      allowClear
      value={areaCode ? { value: String(areaCode), label: String(areaName) } : null}
      onChange={(chosen: { value: string; label: string } | undefined) =>
        draft.change({ areaCode: chosen?.value ?? '', areaName: chosen?.label ?? '' })
      }
    />
  )
  function toBody({ areaCode: code, areaName: _name, ...values }: FormValues) {
    return {
      ...toRequestBody(values),
      ...(code && { areaCode: code }),
      ...(origin && { origin: { kind: 'REPORT', id: origin.reportId } }),
    } as BodyIn<typeof putIncident>
  }
  return (
    <Form
      label={t('incidents.report')}
      draft={draft}
      action={action}
      fields={{
        title,
        areaCode:
          place && origin === undefined
            ? { type: 'own', label: t('incidents.place'), hint: t('incidents.placeHint'), wide: true, field: place }
            : false,
        ...others,
      }}
      submitLabel={t('incidents.submit')}
      onSend={(values) => action.run({ params: { incidentId }, body: toBody(values) })}
      onDone={({ id }) => {
        toast(t('incidents.reported'))
        onDone(id)
      }}
      onLeave={onClose}
    />
  )
}
