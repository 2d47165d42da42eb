/** Form in which a top administrator edits a service item. The status field suspends or cancels the item. */
import { matters } from '#contract/directory/agencies'
import type { ItemSummary } from '#contract/public-services/catalogue'
import { putItem } from '#contract/directory/directory'
import { categories, itemLevels, itemStatuses, itemTypes } from '#procedures/services'
import { dynamicKey, useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { Form } from '../../../ui/field/Form.tsx'
import { NumberField } from '../../../ui/field/NumberField.tsx'

type Stored = ItemSummary & { version: number | undefined }

const blank: Stored = {
  name: '',
  status: 'IN_USE',
  basicCode: '',
  about: '',
  type: 'PUBLIC_SERVICE',
  category: 'PROOFS',
  matter: 'ANY',
  level: 'COUNTY',
  statutory: { n: 20, unit: 'workingDays' },
  promised: { n: 5, unit: 'workingDays' },
  conditions: [],
  papers: [],
  feeFen: 0,
  feeRates: '',
  isFeeUnknown: true,
  basis: [],
  version: undefined,
}

const toFields = ({ statutory, promised, conditions, papers, basis, isFeeUnknown, ...rest }: Stored) => ({
  ...rest,
  isFree: rest.feeFen === 0 && isFeeUnknown !== true,
  statutory: statutory.n,
  statutoryUnit: statutory.unit,
  isInstant: promised === null,
  promised: promised?.n ?? 1,
  promisedUnit: promised?.unit ?? statutory.unit,
  conditions: conditions.join('\n'),
  papers: papers.join('\n'),
  basis: basis.join('\n'),
})

const linesOf = (text: string): string[] => [...new Set(text.split('\n').flatMap((line) => line.trim() || []))]

const toBody = ({ statutoryUnit, isInstant, promisedUnit, isFree, ...fields }: ReturnType<typeof toFields>): Stored => ({
  ...fields,
  isFeeUnknown: fields.feeFen === 0 && !isFree,
  statutory: { n: fields.statutory, unit: statutoryUnit },
  promised: isInstant ? null : { n: fields.promised, unit: promisedUnit },
  conditions: linesOf(fields.conditions),
  papers: linesOf(fields.papers),
  basis: linesOf(fields.basis).map((law) => law.replace(/^《(.+?)》\s*/, '$1 ').trim()),
})

interface ItemFormProps {
  organisationId: string
  /** The item code without the `service.` prefix. */
  code: string
  stored?: Stored
  onDone: () => void
  onLeave: () => void
}

export function ItemForm({ organisationId, code, stored, onDone, onLeave }: ItemFormProps) {
  const t = useT()
  const saving = useAction(putItem)
  const draft = useDraft(`item.${code}`, toFields(stored ?? blank))
  const { isInstant, feeFen, name } = draft.value
  const unit = (label: string) => ({
    type: 'one of' as const,
    label,
    options: ['workingDays', 'days'],
    nameOf: (key: string) => t(dynamicKey(`directory.items.units.${key}`)),
  })
  const list = (label: string) => ({
    type: 'text' as const,
    label,
    hint: t('directory.items.onePerLine'),
    longest: 10_000,
    lines: 3,
    wide: true,
  })
  const fee = (
    <NumberField min={0} precision={2} value={feeFen / 100} onChange={(yuan) => draft.change({ feeFen: Math.round((yuan ?? 0) * 100) })} />
  )
  return (
    <Form
      label={t(stored ? 'directory.items.edit' : 'directory.items.add')}
      draft={draft}
      fields={{
        name: { type: 'text', label: t('catalogue.name'), longest: 500, wide: true },
        status: stored !== undefined && { type: 'one of', label: t('catalogue.status'), options: itemStatuses },
        basicCode: { type: 'text', label: t('directory.items.basicCode'), longest: 500 },
        type: { type: 'one of', label: t('catalogue.type'), options: itemTypes },
        category: { type: 'one of', label: t('catalogue.category'), options: categories },
        matter: { type: 'one of', label: t('directory.matters'), options: matters },
        level: { type: 'one of', label: t('catalogue.level'), options: itemLevels },
        isInstant: { type: 'yes/no', label: t('directory.items.instant') },
        statutory: { type: 'count', label: t('directory.items.statutory'), most: 366 },
        statutoryUnit: unit(t('directory.items.statutoryUnit')),
        promised: !isInstant && { type: 'count', label: t('directory.items.promised'), most: 366 },
        promisedUnit: !isInstant && unit(t('directory.items.promisedUnit')),
        feeFen: { type: 'own', label: t('directory.items.fee'), field: fee },
        isFree: feeFen === 0 && { type: 'yes/no', label: t('directory.items.free') },
        ...(feeFen > 0 && { feeRates: { type: 'text', label: t('directory.items.feeRates'), longest: 500, wide: true } }),
        about: { type: 'text', label: t('directory.items.about'), longest: 500, lines: 2, wide: true },
        conditions: list(t('directory.items.conditions')),
        papers: list(t('directory.items.papers')),
        basis: list(t('directory.items.basis')),
      }}
      conflictLabels={{ feeFen: { label: t('directory.items.fee'), format: (fen) => (fen / 100).toFixed(2) } }}
      ready={name.trim() !== ''}
      action={saving}
      onSend={(fields) => saving.run({ params: { organisationId, code }, body: toBody(fields) })}
      onDone={onDone}
      onLeave={onLeave}
      submitLabel={t('directory.save')}
      follows={[t('directory.items.atOnce'), t('catalogue.running')]}
    />
  )
}
