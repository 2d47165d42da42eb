/** 指标库: every metric with its definition, source and freshness. */
import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { getModel } from '#contract/data/analytics'
import { createQuestion } from '../../../shared/data/analytics/questions.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { optionsFrom } from '../../../shared/questions.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { analysisPath } from './links.ts'

export function MetricLibraryPage(): ReactElement {
  const t = useT()
  const request = useOperation(getModel, {})
  const subjects = request.data?.subjects ?? []
  const filters = useFilters({
    subject: {
      type: 'one of',
      label: t('analytics.subject'),
      none: t('analytics.anySubject'),
      ...optionsFrom(subjects.map(({ key, label }) => [key, t(label)])),
    },
  })
  const items = subjects
    .filter(({ key }) => (filters.values['subject'] ?? key) === key)
    .flatMap((subject) => subject.metrics.map((metric) => ({ id: `${subject.key}.${metric.key}`, subject, metric })))
  return (
    <ListPage
      label={t('analytics.library')}
      filters={filters}
      request={{ ...request, data: request.data && { items } }}
      empty={t('analytics.noMetrics')}
      idOf={({ id }) => id}
      columns={[
        { key: 'name', title: t('analytics.metrics'), isBold: true, cell: ({ metric }) => t(metric.label) },
        { key: 'subject', title: t('analytics.subject'), cell: ({ subject }) => t(subject.label) },
        { key: 'definition', title: t('analytics.definition'), hideWhenNarrow: true, cell: ({ metric }) => t(metric.definition) },
      ]}
      panes={{
        metric(id) {
          const { subject, metric } = items.find((each) => each.id === id) ?? {}
          if (subject === undefined || metric === undefined) return false
          const body = (
            <div className="stack">
              <DescriptionList
                facts={[
                  [t('analytics.definition'), t(metric.definition)],
                  [t('analytics.unit'), t(metric.unit)],
                  [t('analytics.timeBasis'), t(subject.isStock ? 'analytics.stock' : 'analytics.flow')],
                  [t('analytics.dimensions'), subject.dimensions.map(({ label }) => t(label)).join('、')],
                  [t('analytics.source'), subject.sources.map(({ label }) => t(label)).join('、')],
                  [t('analytics.asOf'), subject.asOf === null ? t('analytics.onFirstUse') : dateTimeText(subject.asOf)],
                  [t('analytics.key'), id],
                ]}
              />
              <Link href={analysisPath(createQuestion({ subject: subject.key, metrics: [metric.key], dimensions: ['unit'] }))}>
                {t('analytics.showFigures')}
              </Link>
            </div>
          )
          return { title: t(metric.label), body }
        },
      }}
    />
  )
}
