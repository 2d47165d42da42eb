/** The filters and columns of a list of items. */
import type { ReturnsOf } from '#contract/operation'
import type { listItems } from '#contract/public-services/services'
import type { Vocabulary } from '#contract/vocabulary'
import { categories, itemLevels, itemStatuses, itemTypes } from '#procedures/services'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { useFilters } from '../../../ui/list/filters.tsx'
import type { ListColumn } from '../../../ui/list/DataTable.tsx'

type Row = ReturnsOf<typeof listItems>['items'][number]

export function useItemFilters() {
  const t = useT()
  return useFilters({
    q: { type: 'text', label: t('catalogue.search') },
    category: { type: 'one of', label: t('catalogue.category'), none: t('catalogue.anyCategory'), options: categories },
    type: { type: 'one of', label: t('catalogue.type'), none: t('catalogue.anyType'), options: itemTypes },
    level: { type: 'one of', label: t('catalogue.level'), none: t('catalogue.anyLevel'), options: itemLevels },
  })
}

export function useItemColumns(): ListColumn<Row>[] {
  const t = useT()
  const localize = useLocalize()
  const labelOf = ({ words }: Vocabulary, value: string | null) => t(words[value ?? ''] ?? { zh: '—', en: '—' })
  return [
    {
      key: 'name',
      title: t('catalogue.name'),
      cell: ({ name, example }) => (
        <>
          <b>{localize(name)}</b> {example && <span className="tag">{t('catalogue.example')}</span>}
        </>
      ),
      value: ({ name }) => localize(name),
    },
    { key: 'category', title: t('catalogue.category'), cell: ({ category }) => labelOf(categories, category), hideWhenNarrow: true },
    { key: 'type', title: t('catalogue.type'), cell: ({ type }) => (type === null ? t('catalogue.life') : labelOf(itemTypes, type)) },
    { key: 'level', title: t('catalogue.level'), cell: ({ level }) => labelOf(itemLevels, level), hideWhenNarrow: true },
    {
      key: 'kind',
      title: t('catalogue.kind'),
      cell: ({ instant }) => t(instant ? 'catalogue.instant' : 'catalogue.promised'),
      hideWhenNarrow: true,
    },
    { key: 'version', title: t('catalogue.versions'), cell: ({ version }) => version, number: true, hideWhenNarrow: true },
    {
      key: 'checked',
      title: t('catalogue.checked'),
      cell: ({ isConfirmed }) => t(isConfirmed ? 'catalogue.confirmed' : 'catalogue.unconfirmed'),
      tone: ({ isConfirmed }) => (isConfirmed ? 'calm' : 'wait'),
    },
    {
      key: 'status',
      title: t('catalogue.status'),
      cell: ({ status }) => (status === 'AHEAD' ? t('catalogue.stands.ahead') : labelOf(itemStatuses, status)),
      tone: ({ status }) => (status === 'IN_USE' ? 'ok' : status === 'CANCELLED' ? 'calm' : 'wait'),
    },
  ]
}
