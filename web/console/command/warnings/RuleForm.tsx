/** Creates, changes or deletes a rule, and previews what it would raise. */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { incidentLevels } from '#contract/command/alarms'
import {
  deleteWarningRule,
  type listWarningRules,
  partyIndicators,
  previewWarningRule,
  putWarningRule,
  warningIndicators,
  type WarningRule,
  warningScopes,
} from '#contract/command/warnings'
import type { ReturnsOf } from '#contract/operation'
import { isAgency } from '#contract/roles'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { useSession } from '../../../shared/session.tsx'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useToast } from '../../ui/toast.tsx'

interface RuleFormProps {
  id: string
  /** Absent for a new rule. */
  rule?: WarningRule
  owners: ReturnsOf<typeof listWarningRules>['owners']
  onClose: () => void
}

const newRule = { name: '', indicator: warningIndicators[0], scope: 'CHILDREN', threshold: 1, level: 'IV', isEnabled: true } as const

const settingsOf = ({
  name,
  indicator,
  scope,
  threshold,
  level,
  unitId,
  isEnabled,
}: Omit<WarningRule, 'id' | 'unitName' | 'activeCount' | 'version'>) => ({ name, indicator, scope, threshold, level, unitId, isEnabled })

export function RuleForm({ id, rule, owners, onClose }: RuleFormProps): ReactElement {
  const t = useT()
  const toast = useToast()
  const { post } = useSession()
  const [save, remove, check] = [useAction(putWarningRule), useAction(deleteWarningRule), useAction(previewWarningRule)]
  const [preview, setPreview] = useState<ReturnsOf<typeof previewWarningRule> & { of: string }>()
  const [isDeleting, setDeleting] = useState(false)
  const initial = settingsOf(rule ?? { ...newRule, unitId: post?.organisationId ?? '' })
  const draft = useDraft(`warningRule.${id}`, { ...initial, version: rule?.version })
  const { name, indicator, scope, threshold, level, unitId, isEnabled, version } = draft.value
  const condition = { indicator, scope, threshold }
  const params = { warningRuleId: id }
  const indicators = warningIndicators.filter(
    (each) => !partyIndicators.includes(each) || !isAgency({ kind: post?.organisationKind ?? '' }),
  )
  const showPreview = () =>
    void check.run({ body: condition }).then(
      (result) => setPreview({ ...result, of: JSON.stringify(condition) }),
      () => {},
    )
  if (isDeleting)
    return (
      <ConfirmPanel
        label={t('warnings.delete')}
        submitLabel={t('warnings.delete')}
        cancelLabel={t('console.cancel')}
        busy={remove.busy}
        onConfirm={() => void remove.run({ params }).then(onClose, () => {})}
        onCancel={() => setDeleting(false)}
      >
        <p>{t('warnings.deleteEffect')}</p>
        <FormError problem={remove.problem} />
      </ConfirmPanel>
    )
  return (
    <Form
      draft={draft}
      action={save}
      fields={{
        name: { type: 'text', longest: 40, wide: true, label: t('warnings.name') },
        indicator: {
          type: 'one of',
          label: t('warnings.indicator'),
          ...optionsFrom(indicators.map((each) => [each, t(warningIndicators.words[each])])),
        },
        scope: { type: 'one of', options: warningScopes, label: t('warnings.scope') },
        threshold: { type: 'count', label: t('warnings.threshold'), hint: t('warnings.thresholdHint') },
        level: { type: 'one of', options: incidentLevels, label: t('warnings.level') },
        unitId: {
          type: 'one of',
          wide: true,
          label: t('warnings.owner'),
          hint: t('warnings.ownerHint'),
          ...optionsFrom([
            ...(rule ? [[rule.unitId, rule.unitName] as const] : []),
            ...owners.map((owner) => [owner.id, owner.name] as const),
          ]),
        },
        isEnabled: { type: 'yes/no', label: t('warnings.isEnabled') },
      }}
      submitLabel={t('console.save')}
      renderMore={() => (
        <>
          <Button loading={check.busy} onClick={showPreview}>
            {t('warnings.preview')}
          </Button>
          {rule && <Button onClick={() => setDeleting(true)}>{t('warnings.delete')}</Button>}
        </>
      )}
      onSend={() => save.run({ params, body: { ...condition, name, level, unitId, isEnabled, version } })}
      onDone={() => {
        toast(t('warnings.saved'))
        onClose()
      }}
      onLeave={onClose}
    >
      <FormError problem={check.problem} />
      {preview?.of === JSON.stringify(condition) && (
        <div className="inset" role="status">
          <b>{t('warnings.previewResult', { checked: preview.checkedAreas, count: preview.items.length })}</b>
          <ul className="points">
            {preview.items.map(({ areaCode, areaName, value }) => (
              <li key={areaCode}>{t('warnings.previewRow', { area: areaName, value: value ?? `≥${threshold}` })}</li>
            ))}
          </ul>
        </div>
      )}
    </Form>
  )
}
