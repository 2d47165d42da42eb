/** The year's training needs by unit, and the classes that are planned to meet them. */
import { Button } from 'antd'
import type { ReactElement } from 'react'
import { computeNeeds, getTrainingYear, listNeeds, type NeedKind, needKinds, needRules, type PlanItem } from '#contract/education/planning'
import type { ReturnsOf } from '#contract/operation'
import { formatDate, formatDateTime } from '../../../../shared/dates.ts'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation, usePagedOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { newIdFor } from '../../../../shared/form/draft.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { useToday } from '../../../ui/field/today.ts'
import { DataTable } from '../../../ui/list/DataTable.tsx'
import { useFilters } from '../../../ui/list/filters.tsx'
import { ListPage } from '../../../ui/list/ListPage.tsx'
import { QueryTable } from '../../../ui/list/QueryTable.tsx'
import { RuleExplanation } from '../../../ui/list/RuleExplanation.tsx'
import { useUrlState } from '../../../ui/urls.ts'
import { OpenPlannedClass, PlanItemForm, type YearParams } from './PlanItemForm.tsx'

type Year = ReturnsOf<typeof getTrainingYear>

export function TrainingPlan(): ReactElement {
  const t = useT()
  const thisYear = Number(useToday().slice(0, 4))
  const filters = useFilters({
    year: {
      type: 'one of',
      label: t('classes.plan.year'),
      options: [1, 0, -1].map((n) => String(thisYear + n)),
      nameOf: (year: string) => year,
      usual: String(thisYear),
    },
  })
  const params = { organisationId: useSession().post?.organisationId ?? '', year: filters.chosen.year }
  const request = useOperation(getTrainingYear, { params })
  const { data } = request
  useOperation(getTrainingYear, { params }, { enabled: Boolean(data?.progress), refetchInterval: 1000 })
  const find = (id: string) => data?.plan.find((each) => each.id === id)
  const itemPane = (id: string, open: (name?: 'opening', id?: string) => void) =>
    data && {
      title: find(id)?.title ?? t('classes.plan.new'),
      body: (
        <PlanItemForm
          params={{ ...params, planItemId: id }}
          stored={find(id)}
          units={data.units}
          onOpenClass={() => open('opening', id)}
          onClose={() => open()}
        />
      ),
    }
  return (
    <ListPage<PlanItem, 'item' | 'new' | 'opening' | 'needs'>
      above={data && <Needs params={params} year={data} />}
      label={t('classes.plan.list')}
      filters={filters}
      request={{ ...request, data: data && { items: data.plan } }}
      empty={t('classes.plan.empty')}
      idOf={(row) => row.id}
      columns={[
        { key: 'month', title: t('classes.plan.month'), cell: (row) => t('classes.plan.monthNumber', row) },
        { key: 'title', title: t('classes.title'), isBold: true, cell: (row) => row.title },
        { key: 'need', title: t('classes.plan.need'), hideWhenNarrow: true, cell: ({ need }) => need && t(needKinds.words[need]) },
        { key: 'hours', title: t('classes.hours'), number: true, cell: (row) => row.hours },
        { key: 'places', title: t('classes.places'), number: true, cell: (row) => row.places },
        {
          key: 'state',
          title: t('classes.state'),
          cell: ({ classId }) => t(classId ? 'classes.plan.opened' : 'classes.plan.notOpened'),
          tone: ({ classId }) => (classId ? 'ok' : 'wait'),
        },
      ]}
      adds={{ words: t('classes.plan.new'), newId: () => newIdFor(`plan-item.${params.organisationId}`) }}
      panes={{
        item: itemPane,
        new: itemPane,
        opening(id, open) {
          const item = find(id)
          return item && { title: t('classes.plan.open'), body: <OpenPlannedClass params={params} item={item} onClose={() => open()} /> }
        },
        needs(id) {
          const kind = needKinds.find((each) => each === id)
          return kind && { title: t(needKinds.words[kind]), wide: true, body: <NeedList params={params} kind={kind} /> }
        },
      }}
    />
  )
}

function Needs({ params, year: { computedAt, progress, units } }: { params: YearParams; year: Year }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const address = useUrlState()
  const computing = useAction(computeNeeds)
  const total = (kind: NeedKind) => units.reduce((sum, { counts }) => sum + counts[kind], 0)
  return (
    <section className="card training-needs" aria-label={t('classes.plan.needs')}>
      <div className="toolbar">
        <h2>{t('classes.plan.needs')}</h2>
        <span className="quiet" role="status">
          {progress
            ? t('classes.plan.computing', progress)
            : computedAt
              ? t('classes.plan.computedAt', { time: formatDateTime(computedAt, language) })
              : t('classes.plan.notComputed')}
        </span>
        <span className="toolbar-end">
          <Button loading={computing.busy || progress !== null} onClick={() => void computing.run({ params, body: {} }).catch(() => {})}>
            {t('classes.plan.compute')}
          </Button>
        </span>
      </div>
      <FormError problem={computing.problem} />
      {computedAt !== null && (
        <>
          <div className="buttons">
            {needKinds.map((kind) => (
              <Button key={kind} onClick={() => address.set({ item: undefined, new: undefined, opening: undefined, needs: kind })}>
                {`${t(needKinds.words[kind])} ${total(kind)}`}
              </Button>
            ))}
          </div>
          <details>
            <summary>{t('classes.plan.byUnit')}</summary>
            <DataTable
              embedded
              label={t('classes.plan.byUnit')}
              rows={units}
              idOf={(row) => row.organisationId}
              columns={[
                { key: 'unit', title: t('classes.plan.unit'), namesRow: true, cell: (row) => placeName(row.organisationName) },
                ...needKinds.map((kind) => ({
                  key: kind,
                  title: t(needKinds.words[kind]),
                  number: true,
                  cell: (row: Year['units'][number]) => row.counts[kind],
                })),
              ]}
            />
          </details>
        </>
      )}
    </section>
  )
}

function NeedList({ params, kind }: { params: YearParams; kind: NeedKind }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const request = usePagedOperation(listNeeds, { params, query: { kind, limit: 100 } })
  return (
    <div className="stack">
      <RuleExplanation ruleId={needRules[kind]} />
      <QueryTable
        embedded
        label={t(needKinds.words[kind])}
        request={request}
        empty={t('classes.plan.noNeeds')}
        idOf={(row) => row.id}
        columns={[
          { key: 'name', title: t('classes.name'), isBold: true, cell: (row) => row.name },
          { key: 'unit', title: t('classes.unit'), cell: (row) => placeName(row.organisationName) },
          { key: 'hours', title: t('classes.plan.missingHours'), number: true, cell: (row) => row.missingHours },
          { key: 'due', title: t('classes.plan.dueOn'), cell: (row) => formatDate(row.dueOn, language) },
        ]}
      />
    </div>
  )
}
