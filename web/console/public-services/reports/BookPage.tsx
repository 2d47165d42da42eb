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
  type Book,
  categories,
  categoryOf,
  groups,
  ownerships,
  type Route,
  type Term,
  termOf,
  timeUnits,
  type Unit,
  units,
} from '#procedures/reports'
import { type TranslationKey, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { nameOf } from '../../../shared/public-services/reports/marks.ts'
import { Choice } from '../../ui/field/Choice.tsx'
import { useDraft } from '../../ui/field/draft.ts'
import { FormError } from '../../ui/field/Field.tsx'
import { NumberField } from '../../ui/field/NumberField.tsx'
import { AreaField } from '../../party-life/floating/AreaField.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { type Column, Rows } from '../../ui/list/Rows.tsx'

type Books = ReturnsOf<typeof getBook>

export function BookPage({ organisationId }: { organisationId: string }) {
  return (
    <QueryBoundary asked={useOperation(getBook, { params: { organisationId } })}>
      {(books) => <Editing key={books.versions[0]?.version} organisationId={organisationId} books={books} />}
    </QueryBoundary>
  )
}

function Editing({ organisationId, books: { versions, mayPublish } }: { organisationId: string; books: Books }) {
  const t = useT()
  const version = versions[0]?.version ?? 0
  const draft = useDraft(`book.${organisationId}.${version}`, versions[0]?.book as Book)
  const book = draft.value
  const [from, setFrom] = useState(String(version))
  const [trial, setTrial] = useState<ReturnsOf<typeof putBook>>()
  const putting = useAction(putBook)
  const send = (isTrial: boolean) =>
    void putting
      .run({ params: { organisationId }, body: { book, version, trial: isTrial } })
      .then(isTrial ? setTrial : () => draft.clear(), () => {})
  function change(part: Partial<Book>) {
    setTrial(undefined)
    draft.change(part)
  }
  const ofRoutes = useRouteColumns({ book, change })
  const ofTerms = useTermColumns({ book, change })
  const called = (unit: string) => t(units[unit as Unit])
  const numbered = (n: string | undefined) => versions.find((one) => String(one.version) === n)
  return (
    <div className="stack">
      <div className="buttons">
        <Choice
          aria-label={t('reports.book.versions')}
          value={from}
          options={versions.map((one) => String(one.version))}
          nameOf={(n) => (n === '0' ? t('reports.book.usual') : t('reports.book.version', numbered(n)))}
          onChoose={(n = '0') => {
            setFrom(n)
            change(numbered(n)?.book as Book)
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
      <FormError problem={putting.problem} />
      {trial !== undefined && (
        <div className="card" role="status">
          <b>{t('reports.book.tried', trial)}</b>
          {trial.differing.map(({ category, before, after, fixedBy, count }) => (
            <p key={category + before + after + fixedBy}>
              {t('reports.book.differs', {
                what: nameOf(category),
                n: count,
                before: called(before),
                after: called(after),
                fixedBy: called(fixedBy),
              })}
            </p>
          ))}
        </div>
      )}
      <fieldset className="report-book" disabled={!mayPublish}>
        <h2>{t('reports.book.routes')}</h2>
        <p className="quiet">{t('reports.book.order')}</p>
        <Rows
          label={t('reports.book.routes')}
          rows={book.routes.map((rule, n) => ({ ...rule, n }))}
          idOf={({ n }) => String(n)}
          columns={ofRoutes}
        />
        <p>
          <Button onClick={() => change({ routes: [...book.routes, { area: '', category: '', ownership: '', unit: 'TOWNSHIP' }] })}>
            {t('reports.book.add')}
          </Button>
        </p>
        <h2>{t('reports.book.terms')}</h2>
        <Rows
          label={t('reports.book.terms')}
          rows={categories.map(({ code }) => termOf(book, code))}
          idOf={({ code }) => code}
          columns={ofTerms}
        />
      </fieldset>
    </div>
  )
}

interface PartProps {
  book: Book
  change: (part: Partial<Book>) => void
}

const kinds = Object.keys(groups).flatMap((group) => [group, ...categories.flatMap(({ code }) => (code.startsWith(group) ? [code] : []))])

function useRouteColumns({ book: { routes }, change }: PartProps): Column<Route & { n: number }>[] {
  const t = useT()
  const set = (n: number, part: Partial<Route>) => change({ routes: routes.map((rule, i) => (i === n ? { ...rule, ...part } : rule)) })
  const kindName = (code: string) => (groups[code] === undefined ? nameOf(code) : t('reports.book.group', { name: t(groups[code]) }))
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
        <Choice
          aria-label={kind}
          none={t('reports.anyCategory')}
          options={kinds}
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
        <Choice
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
        <Choice aria-label={unit} options={vocabulary(units)} value={rule.unit} onChoose={(next) => set(rule.n, { unit: next })} />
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

function useTermColumns({ book, change }: PartProps): Column<Term>[] {
  const t = useT()
  const set = (term: Term) => change({ terms: [...book.terms.filter(({ code }) => code !== term.code), term] })
  const bar = (code: string, is: boolean) => change({ barred: is ? [...book.barred, code] : book.barred.filter((one) => one !== code) })
  const label = ({ code }: Term, key: TranslationKey) => ({ 'aria-label': `${nameOf(code)} ${t(key)}` })
  return [
    { key: 'name', title: t('reports.category'), cell: ({ code }) => <b>{nameOf(code)}</b> },
    { key: 'unit', title: t('reports.book.otherwise'), cell: ({ code }) => t(units[categoryOf(code).unit]) },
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
        <Choice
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
    ).map(([key, words]) => ({
      key,
      title: t(words),
      cell: (term: Term) => (
        <Input {...label(term, words)} maxLength={200} value={term[key]} onChange={({ target }) => set({ ...term, [key]: target.value })} />
      ),
    })),
    {
      key: 'barred',
      title: t('reports.book.barred'),
      cell: (term) => (
        <Checkbox
          {...label(term, 'reports.book.barred')}
          checked={book.barred.includes(term.code)}
          onChange={({ target }) => bar(term.code, target.checked)}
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
