/**
 * Routing rules for reports (派单规则): the responsible units, time limits and the negative list. A change needs a dry run on past reports
 * before it can be published.
 */
import { Button, Checkbox, Input } from 'antd'
import { useState } from 'react'
import { getBook, putBook } from '#contract/public-services/dispatch'
import type { ReturnsOf } from '#contract/operation'
import { vocabulary } from '#contract/vocabulary'
import {
  type ReportRoutingRules,
  categories,
  categoryOf,
  categoryGroups,
  ownerships,
  type ReportRoute,
  type CategorySettings,
  getCategorySettings,
  timeUnits,
  type HandlingUnit,
  handlingUnits,
} from '#procedures/reports'
import { type ConflictLabels, EditConflict } from '../../../shared/form/EditConflict.tsx'
import { translate, type TranslationKey, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { reportCategoryName } from '../../../shared/public-services/reports/marks.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { NumberField } from '../../ui/field/NumberField.tsx'
import { AreaField } from '../../party-life/floating/AreaField.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'

type RuleVersions = ReturnsOf<typeof getBook>

export function RoutingRulesPage({ organisationId }: { organisationId: string }) {
  return (
    <QueryBoundary request={useOperation(getBook, { params: { organisationId } })}>
      {(books) => <RoutingRulesEditor organisationId={organisationId} books={books} />}
    </QueryBoundary>
  )
}

function RoutingRulesEditor({ organisationId, books: { versions, mayPublish } }: { organisationId: string; books: RuleVersions }) {
  const t = useT()
  const draft = useDraft(`book.${organisationId}`, { ...(versions[0]?.book as ReportRoutingRules), version: versions[0]?.version ?? 0 })
  const { version, ...book } = draft.value
  const [from, setFrom] = useState<string>()
  const [trial, setTrial] = useState<ReturnsOf<typeof putBook>>()
  const putting = useAction(putBook)
  const send = (isTrial: boolean) =>
    void putting
      .run({ params: { organisationId }, body: { book, version, trial: isTrial } })
      .then(isTrial ? setTrial : reset, () => setTrial(undefined))
  function reset() {
    draft.clear()
    setTrial(undefined)
    setFrom(undefined)
  }
  function change(part: Partial<ReportRoutingRules>) {
    setTrial(undefined)
    draft.change(part)
  }
  const routeColumns = useRouteColumns({ book, change })
  const termColumns = useTermColumns({ book, change })
  const unitName = (unit: string) => t(handlingUnits[unit as HandlingUnit])
  const conflictLabels = useConflictLabels()
  const findVersion = (n: string | undefined) => versions.find((one) => String(one.version) === n)
  return (
    <div className="stack">
      <div className="buttons">
        <NativeSelect
          aria-label={t('reports.book.versions')}
          value={from ?? String(version)}
          options={versions.map((one) => String(one.version))}
          nameOf={(n) => (n === '0' ? t('reports.book.usual') : t('reports.book.version', findVersion(n)))}
          onChoose={(n = '0') => {
            setFrom(n)
            change(findVersion(n)?.book as ReportRoutingRules)
          }}
        />
        {mayPublish ? (
          <>
            <Button loading={putting.busy} onClick={() => send(true)}>
              {t('reports.book.try')}
            </Button>
            <Button type="primary" disabled={trial === undefined} loading={putting.busy} onClick={() => send(false)}>
              {t('reports.book.publish')}
            </Button>
          </>
        ) : (
          <span className="quiet">{t('reports.book.whose')}</span>
        )}
      </div>
      <EditConflict edit={draft} labels={conflictLabels} problem={putting.problem}>
        <FormError problem={putting.problem} />
      </EditConflict>
      {trial !== undefined && (
        <div className="card" role="status">
          <b>{t('reports.book.tried', trial)}</b>
          {trial.differing.map(({ category, before, after, fixedBy, count }) => (
            <p key={category + before + after + fixedBy}>
              {t('reports.book.differs', {
                what: reportCategoryName(category),
                n: count,
                before: unitName(before),
                after: unitName(after),
                fixedBy: unitName(fixedBy),
              })}
            </p>
          ))}
        </div>
      )}
      <fieldset className="report-book" disabled={!mayPublish}>
        <h2>{t('reports.book.routes')}</h2>
        <p className="quiet">{t('reports.book.order')}</p>
        <DataTable
          label={t('reports.book.routes')}
          rows={book.routes.map((rule, n) => ({ ...rule, n }))}
          idOf={({ n }) => String(n)}
          columns={routeColumns}
        />
        <p>
          <Button onClick={() => change({ routes: [...book.routes, { area: '', category: '', ownership: '', unit: 'TOWNSHIP' }] })}>
            {t('reports.book.add')}
          </Button>
        </p>
        <h2>{t('reports.book.terms')}</h2>
        <DataTable
          label={t('reports.book.terms')}
          rows={categories.map(({ code }) => getCategorySettings(book, code))}
          idOf={({ code }) => code}
          columns={termColumns}
        />
      </fieldset>
    </div>
  )
}

interface PartProps {
  book: ReportRoutingRules
  change: (part: Partial<ReportRoutingRules>) => void
}

const categoryOptions = Object.keys(categoryGroups).flatMap((group) => [
  group,
  ...categories.flatMap(({ code }) => (code.startsWith(group) ? [code] : [])),
])

const kindName = (code: string) =>
  categoryGroups[code] === undefined ? reportCategoryName(code) : translate('reports.book.group', { name: translate(categoryGroups[code]) })

function useConflictLabels(): ConflictLabels<ReportRoutingRules> {
  const t = useT()
  const formatRoute = ({ category, unit }: ReportRoute, n: number) =>
    `${n + 1}. ${category === '' ? t('reports.anyCategory') : kindName(category)} → ${t(handlingUnits[unit])}`
  const formatTerm = ({ code, time, timeIn, opens, closes, ended }: CategorySettings) =>
    [reportCategoryName(code), `${time} ${t(timeUnits[timeIn])}`, opens, closes, ended && t('reports.book.ended')]
      .filter(Boolean)
      .join(' · ')
  return {
    routes: { label: t('reports.book.routes'), format: (routes) => routes.map(formatRoute).join('\n') },
    terms: { label: t('reports.book.terms'), format: (terms) => terms.map(formatTerm).join('\n') },
    barred: { label: t('reports.book.barred'), format: (codes) => codes.map((code) => reportCategoryName(code)).join('\n') },
  }
}

function useRouteColumns({ book: { routes }, change }: PartProps): Column<ReportRoute & { n: number }>[] {
  const t = useT()
  const set = (n: number, part: Partial<ReportRoute>) =>
    change({ routes: routes.map((rule, i) => (i === n ? { ...rule, ...part } : rule)) })
  const [place, kind, ground, unit] = [t('reports.place'), t('reports.category'), t('reports.book.ownership'), t('reports.unit')]
  return [
    { key: 'n', title: t('reports.book.row'), number: true, cell: ({ n }) => n + 1 },
    {
      key: 'area',
      title: place,
      cell: ({ n, area }) => (
        <AreaField
          onlyHere
          aria-label={place}
          placeholder={t('reports.book.county')}
          code={area || null}
          onArea={(next) => set(n, { area: next?.code ?? '' })}
        />
      ),
    },
    {
      key: 'kind',
      title: kind,
      cell: ({ n, category }) => (
        <NativeSelect
          aria-label={kind}
          none={t('reports.anyCategory')}
          options={categoryOptions}
          nameOf={kindName}
          value={category}
          onChoose={(next = '') => set(n, { category: next })}
        />
      ),
    },
    {
      key: 'ground',
      title: ground,
      cell: ({ n, ownership }) => (
        <NativeSelect
          aria-label={ground}
          none={t('reports.book.any')}
          options={vocabulary<string>(ownerships)}
          value={ownership}
          onChoose={(next = '') => set(n, { ownership: next })}
        />
      ),
    },
    {
      key: 'unit',
      title: unit,
      cell: (rule) => (
        <NativeSelect
          aria-label={unit}
          options={vocabulary(handlingUnits)}
          value={rule.unit}
          onChoose={(next) => set(rule.n, { unit: next })}
        />
      ),
    },
    {
      key: 'gone',
      title: t('reports.remove'),
      cell: ({ n }) => (
        <Button type="link" onClick={() => change({ routes: routes.filter((_rule, i) => i !== n) })}>
          {t('reports.remove')}
        </Button>
      ),
    },
  ]
}

function useTermColumns({ book, change }: PartProps): Column<CategorySettings>[] {
  const t = useT()
  const set = (term: CategorySettings) => change({ terms: [...book.terms.filter(({ code }) => code !== term.code), term] })
  const setBarred = (code: string, is: boolean) =>
    change({ barred: is ? [...book.barred, code] : book.barred.filter((one) => one !== code) })
  const label = ({ code }: CategorySettings, key: TranslationKey) => ({ 'aria-label': `${reportCategoryName(code)} ${t(key)}` })
  return [
    { key: 'name', title: t('reports.category'), cell: ({ code }) => <b>{reportCategoryName(code)}</b> },
    { key: 'unit', title: t('reports.book.otherwise'), cell: ({ code }) => t(handlingUnits[categoryOf(code).unit]) },
    {
      key: 'time',
      title: t('reports.due'),
      cell: (term) => (
        <NumberField
          {...label(term, 'reports.due')}
          controls={false}
          min={1}
          max={240}
          precision={0}
          value={term.time}
          onChange={(time) => time !== null && set({ ...term, time })}
        />
      ),
    },
    {
      key: 'timeIn',
      title: t('reports.book.timeIn'),
      cell: (term) => (
        <NativeSelect
          {...label(term, 'reports.book.timeIn')}
          options={vocabulary(timeUnits)}
          value={term.timeIn}
          onChoose={(timeIn = 'hours') => set({ ...term, timeIn })}
        />
      ),
    },
    ...(
      [
        ['opens', 'reports.opens'],
        ['closes', 'reports.closes'],
      ] as const
    ).map(([key, labelKey]) => ({
      key,
      title: t(labelKey),
      cell: (term: CategorySettings) => (
        <Input
          {...label(term, labelKey)}
          maxLength={200}
          value={term[key]}
          onChange={({ target }) => set({ ...term, [key]: target.value })}
        />
      ),
    })),
    {
      key: 'barred',
      title: t('reports.book.barred'),
      cell: (term) => (
        <Checkbox
          {...label(term, 'reports.book.barred')}
          checked={book.barred.includes(term.code)}
          onChange={({ target }) => setBarred(term.code, target.checked)}
        />
      ),
    },
    {
      key: 'ended',
      title: t('reports.book.ended'),
      cell: (term) => (
        <Checkbox
          {...label(term, 'reports.book.ended')}
          checked={term.ended}
          onChange={({ target }) => set({ ...term, ended: target.checked })}
        />
      ),
    },
  ]
}
