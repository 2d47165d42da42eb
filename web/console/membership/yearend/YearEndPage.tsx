/** Year-end work (年终工作): the totals of each phase, then what each subordinate unit has left, with reminders. */
import { BellOutlined } from '@ant-design/icons'
import { Alert, Button, Card, Popconfirm } from 'antd'
import { type ReactElement, type ReactNode, useState } from 'react'
import { Link } from 'wouter'
import { putYearEndReminders, type YearEndStep, yearEndSteps } from '#contract/membership/yearEnd'
import { formatDate, formatDateTime, formatMonthDay, dayOf } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { usePrintArea } from '../../../shared/print.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { useToday } from '../../ui/field/today.ts'
import { type ListColumn, DataTable } from '../../ui/list/DataTable.tsx'
import { ExportListButton } from '../../ui/list/ExportListButton.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListToolbar } from '../../ui/list/ListPage.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { phases, stepColumns, type Target, yearEndPath } from './columns.ts'
import { type Reminded, ReminderResult } from './ReminderResult.tsx'
import { describeStep, StepCell } from './StepCell.tsx'
import { useYearEnd, type YearEnd } from './useYearEnd.ts'
import { requestId } from '../../../shared/requestId.ts'
import './translations.ts'
import './yearEnd.css'

type Row = YearEnd['items'][number] & Pick<Target, 'kind'>

/** DUTY-YEAR-END lets last year's work run until the end of this month. */
const lastMonthOfSeason = '06'
const idOf = ({ kind, organisationId }: Row): string => `${kind} ${organisationId}`

function useYearFilter() {
  const t = useT()
  const today = useToday()
  const [last, current] = [String(Number(today.slice(0, 4)) - 1), today.slice(0, 4)]
  return useFilters({
    year: {
      type: 'one of',
      label: t('yearEnd.whichYear'),
      options: [current, last],
      nameOf: (year) => t('yearEnd.year', { year }),
      usual: today.slice(5, 7) <= lastMonthOfSeason ? last : current,
    },
  })
}

/** Lists the units, and then the total if there are several. */
function toRows({ items, total }: YearEnd, organisationId: string): Row[] {
  const rows = items.map((item): Row => ({
    ...item,
    kind: item.isBranch ? 'branch' : item.organisationId === organisationId ? 'own' : 'committee',
  }))
  const kind = rows.length === 1 ? (rows[0]?.kind ?? 'total') : 'total'
  const sum: Row = { organisationId, name: '', isBranch: false, cells: total, canRemind: false, reminder: null, kind }
  return kind === 'total' ? [...rows, sum] : rows
}

export function YearEndPage({ organisation }: { organisation: Organisation }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { post } = useSession()
  const today = useToday()
  const filters = useYearFilter()
  const params = { organisationId: organisation.id, year: filters.chosen.year }
  const year = Number(params.year)
  const { quick, slow, yearEnd } = useYearEnd(params)
  const reminding = useAction(putYearEndReminders)
  const [reminded, setReminded] = useState<Reminded[]>()
  const rows = yearEnd === undefined ? [] : toRows(yearEnd, organisation.id)
  const title = t('yearEnd.title', { name: placeName(organisation.shortName), year })

  const remind = (unitId?: string): Promise<void> =>
    reminding.run({ params: { ...params, batchId: requestId('remind', params, unitId) }, body: { unitId } }).then(
      ({ items }) => setReminded(items),
      () => {},
    )

  const targetOf = ({ organisationId, kind }: Row): Target => ({
    organisationId,
    year,
    kind,
    isHome: organisationId === post?.organisationId,
  })
  const uncounted = t(slow.isFetching ? 'yearEnd.counting' : 'yearEnd.notCounted')
  const stepColumn = (step: YearEndStep): ListColumn<Row> => ({
    key: step,
    title: t(yearEndSteps.words[step]),
    cell(row) {
      const cell = row.cells[step]
      return cell ? <StepCell step={step} cell={cell} target={targetOf(row)} /> : <span className="quiet">{uncounted}</span>
    },
    value(row) {
      const cell = row.cells[step]
      return cell
        ? describeStep({ step, cell, target: targetOf(row) })
            .join(' ')
            .trim()
        : uncounted
    },
  })

  const nameOf = ({ kind, name }: Row): string => (kind === 'total' || kind === 'own' ? t(`yearEnd.${kind}`) : placeName(name))
  function renderName(row: Row): ReactNode {
    if (row.kind === 'total') return <b>{nameOf(row)}</b>
    return row.kind === 'committee' ? (
      <Link href={yearEndPath({ organisationId: row.organisationId, year })}>{nameOf(row)}</Link>
    ) : (
      nameOf(row)
    )
  }

  const renderReminder = ({ reminder }: Row): ReactNode =>
    reminder === null ? (
      <span className="quiet">—</span>
    ) : (
      <time dateTime={reminder.at} title={`${reminder.organisationName} ${reminder.name} ${formatDateTime(reminder.at, language)}`}>
        {formatMonthDay(dayOf(new Date(reminder.at)), language)}
      </time>
    )

  const renderAction = ({ organisationId, name, canRemind }: Row): ReactNode =>
    canRemind && (
      <Button
        size="small"
        aria-label={t('yearEnd.remindUnit', { name })}
        disabled={reminding.busy}
        onClick={() => void remind(organisationId)}
      >
        {t('yearEnd.remind')}
      </Button>
    )

  const steps = yearEnd?.isTooLarge === true ? (['LOCK'] as const) : yearEndSteps
  const columns: ListColumn<Row>[] = [
    { key: 'name', title: t('yearEnd.unit'), cell: renderName, value: nameOf, namesRow: true },
    ...steps.map(stepColumn),
    {
      key: 'reminder',
      title: t('yearEnd.lastReminder'),
      cell: renderReminder,
      value: ({ reminder }) => reminder && dayOf(new Date(reminder.at)),
    },
    { key: 'action', title: t('yearEnd.action'), cell: renderAction, exportAs: {} },
  ]
  // Without the page's heading, which would fill a portrait sheet before the landscape ones.
  const [areaRef] = usePrintArea()
  const canRemind = rows.some((row) => row.canRemind)
  const sum = rows.at(-1)
  return (
    <div ref={areaRef} className="page year-end">
      <ListToolbar
        request={quick}
        filters={filters}
        acts={
          <>
            <Popconfirm title={t('yearEnd.confirmAll')} disabled={!canRemind} onConfirm={() => void remind()}>
              <Button type="primary" icon={<BellOutlined aria-hidden />} disabled={!canRemind} loading={reminding.busy}>
                {t('yearEnd.remindAll')}
              </Button>
            </Popconfirm>
            <ExportListButton label={title} request={{ ...quick, data: { items: rows } }} columns={columns} idOf={idOf} />
          </>
        }
      />
      <FormError problem={reminding.problem ?? slow.error ?? undefined} />
      <h2 className="on-paper">{t('yearEnd.printed', { title, day: formatDate(today, language) })}</h2>
      <QueryBoundary request={quick}>
        {(loaded) => (
          <div className="stack">
            {loaded.isBeforeGoLive && <Alert type="info" showIcon title={t('yearEnd.beforeGoLive', { year })} />}
            {loaded.isTooLarge ? (
              <Alert type="info" showIcon title={t('yearEnd.tooLarge')} />
            ) : (
              <Phases yearEnd={loaded} renderStep={(step) => sum && stepColumn(step).cell(sum)} />
            )}
            <DataTable label={title} columns={columns} rows={rows} idOf={idOf} embedded />
            <p className="quiet">{t('yearEnd.legend')}</p>
          </div>
        )}
      </QueryBoundary>
      {reminded && <ReminderResult rows={reminded} onClose={() => setReminded(undefined)} />}
    </div>
  )
}

function Phases({ yearEnd, renderStep }: { yearEnd: YearEnd; renderStep: (step: YearEndStep) => ReactNode }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { year, lockBy, annualWorkBy } = yearEnd
  const values = {
    year,
    next: String(Number(year) + 1),
    lockBy: formatDate(lockBy, language),
    annualWorkBy: formatDate(annualWorkBy, language),
  }
  return (
    <div className="year-end-phases">
      {phases.map((phase) => (
        <Card key={phase} size="small" title={t(`yearEnd.phases.${phase}`, values)}>
          <dl>
            {yearEndSteps
              .filter((step) => stepColumns[step].phase === phase)
              .map((step) => (
                <div key={step}>
                  <dt>{t(yearEndSteps.words[step])}</dt>
                  <dd>{renderStep(step)}</dd>
                </div>
              ))}
          </dl>
          <p className="quiet">{t(`yearEnd.hints.${phase}`, values)}</p>
        </Card>
      ))}
    </div>
  )
}
