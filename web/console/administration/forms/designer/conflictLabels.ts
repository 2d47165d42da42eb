/** Words a design's settings and fields for an edit conflict. */
import { conditionTests, designFieldTypes, formApprovers, formAudiences, prefillSources } from '#contract/administration/formDesign'
import type { DesignField, FormDesign } from '#procedures'
import type { ConflictLabels } from '../../../../shared/form/EditConflict.tsx'
import { byRow } from '../../../../shared/form/mergeRows.ts'
import { translate as t } from '../../../../shared/i18n.ts'

function formatCondition({ showIf }: DesignField, fields: readonly DesignField[]): string | undefined {
  if (showIf === undefined) return undefined
  const source = fields.find(({ key }) => key === showIf.field)
  const value = source?.options?.find(({ key }) => key === showIf.value)?.label ?? showIf.value
  return `${source?.label ?? t('formDesigner.invalidReference')} ${t(conditionTests.words[showIf.test])} ${value}`
}

/** Names every property, so that any two versions of a field read differently. */
function formatField(field: DesignField, fields: readonly DesignField[]): string {
  const { label, type, required, decimals, hint, min, max, options, columns, prefill } = field
  const separator = t('officeForms.separator')
  const traits = [t(designFieldTypes.words[type]), required && t('officeForms.required'), decimals === true && t('formDesigner.decimals')]
  const parts = [
    ['formDesigner.hint', hint],
    ['formDesigner.measures.min', min],
    ['formDesigner.measures.max', max],
    ['formDesigner.options', options?.map((option) => option.label).join(separator)],
    ['formDesigner.columns', columns?.map((column) => formatField(column, fields)).join('\n')],
    ['officeForms.prefilled', prefill && t(prefillSources.words[prefill])],
    ['formDesigner.condition', formatCondition(field, fields)],
  ] as const
  return [
    t('formDesigner.withNote', { label, note: traits.filter(Boolean).join(separator) }),
    ...parts.flatMap(([name, value]) => ((value ?? '') === '' ? [] : [t('formDesigner.fieldPart', { name: t(name), value })])),
  ].join('\n')
}

/** @param fields those of both users, which a condition may refer to */
export const getConflictLabels = (fields: readonly DesignField[]): ConflictLabels<FormDesign> => ({
  title: t('formDesigner.title'),
  description: t('formDesigner.description'),
  audience: { label: t('formDesigner.audience'), format: (audience) => t(formAudiences.words[audience]) },
  repeatable: t('formDesigner.switches.repeatable'),
  sensitive: t('formDesigner.switches.sensitive'),
  anonymous: t('formDesigner.switches.anonymous'),
  approvals: {
    label: t('formDesigner.approvals'),
    format: (approvals) => approvals.map((approver) => t(formApprovers.words[approver])).join('\n'),
  },
  fields: byRow<DesignField>(t('formDesigner.field'), [({ key }) => key], (field) => formatField(field, fields)),
})
