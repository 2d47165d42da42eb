/**
 * Roster and grades page (名册和职级): civil servants and their unit's grade quota. The side pane shows how one person's qualifying years
 * are calculated.
 */
import { Button } from 'antd'
import { useState } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { getRegistrationPaper, getServantsBook, listServants } from '#contract/intranet/servants'
import { addMonths, addYears, endOfMonth } from '#rules'
import { NewCaseForm } from '../../console/core/cases/NewCaseForm.tsx'
import { CaseDetailPane } from '../../console/core/cases/CaseDetailPane.tsx'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { useToday } from '../../console/ui/field/today.ts'
import { DescriptionList } from '../../console/ui/list/DescriptionList.tsx'
import { useFilters } from '../../console/ui/list/filters.tsx'
import { ListPage } from '../../console/ui/list/ListPage.tsx'
import type { Tone } from '../../console/ui/list/StatusBadge.tsx'
import type { ListColumn } from '../../console/ui/list/DataTable.tsx'
import { callForFile } from '../../shared/client.ts'
import { formatDate } from '../../shared/dates.ts'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { dynamicKey, translate, useLanguage, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import { useFileDownload } from '../../shared/download.ts'
import { Watermark } from '../rights/Watermark.tsx'
import { useOffice } from './office.ts'
import { DataTable } from '../../console/ui/list/DataTable.tsx'
import { renderStatus, type Status, statusCell } from '../../console/ui/list/renderCell.tsx'
import { dateText } from '../../console/ui/dates.ts'

type ServantList = ReturnsOf<typeof listServants>
type Servant = ServantList['items'][number]

const viewFilters = {
  all: () => true,
  due: ({ next }: Servant, today: string) => next.from !== null && next.from <= today,
  trial: ({ trialUntil }: Servant) => trialUntil !== null,
  retiring: ({ retires }: Servant, today: string) => retires !== null && retires.month <= addYears(today, 1),
  unfit: ({ unfit }: Servant) => unfit !== null,
}

/** Returns the day of the list, which is in the URL unless it is today. */
function useListDay(): string {
  const today = useToday()
  return useFilters({ on: { type: 'day', label: '' } }).chosen.on ?? today
}

export function ServantsPage() {
  const t = useT()
  const day = useListDay()
  const { organisationId, units } = useOffice()
  const filters = useFilters({
    unit: { type: 'one of', label: t('servants.unit'), none: t('servants.allUnits'), ...units },
    view: {
      type: 'one of',
      label: t('servants.view'),
      options: Object.keys(viewFilters) as (keyof typeof viewFilters)[],
      nameOf: (view: string) => t(dynamicKey(`servants.views.${view}`)),
      usual: 'all',
      spread: true,
    },
    on: { type: 'day', label: t('dossier.asOf') },
  })
  const columns = useColumns()
  const { unit, view, on } = filters.chosen
  const query = { unitId: unit, on }
  const request = useOperation(listServants, { params: { organisationId }, query })
  const { data } = request
  const workbook = useFileDownload(() => callForFile(getServantsBook, { params: { organisationId }, query }))
  const items = data?.items.filter((servant) => viewFilters[view](servant, day)) ?? []
  return (
    <ListPage
      label={t('servants.title')}
      filters={filters}
      request={{ ...request, data: data && { items } }}
      totals={data && t('servants.count', { count: items.length })}
      empty={t('servants.none')}
      renderActions={() => (
        <Button loading={workbook.taking !== undefined} onClick={() => workbook.take('EXCEL')}>
          {t('servants.excel')}
        </Button>
      )}
      adds={{ words: t('servants.register') }}
      idOf={({ id }) => id}
      columns={columns}
      panes={{
        servant(id, open) {
          const servant = data?.items.find((each) => each.id === id)
          return servant && { title: servant.name, body: <ServantDetail servant={servant} onCase={(caseId) => open('case', caseId)} /> }
        },
        case: (id) => ({ title: t('servants.case'), body: <CaseDetailPane organisationId={organisationId} caseId={id} /> }),
        new: (_id, open) => ({
          title: t('servants.register'),
          body: <NewCaseForm organisationId={organisationId} procedure="servant-registration" onOpened={(id) => open('case', id)} />,
        }),
      }}
    >
      <FormError problem={workbook.problem} />
      {data && <Watermark text={data.watermark} />}
      {data && (unit === undefined ? <p className="quiet">{t('servants.quota.choose')}</p> : <QuotaTable lines={data.quota} />)}
    </ListPage>
  )
}

function useColumns(): ListColumn<Servant>[] {
  const t = useT()
  const { units } = useOffice()
  const day = useListDay()
  return [
    { key: 'name', title: t('servants.name'), isBold: true, cell: ({ name }) => name },
    { key: 'unit', title: t('servants.unit'), cell: ({ unitId }) => placeName(units.nameOf(unitId)), hideWhenNarrow: true },
    { key: 'office', title: t('servants.office'), cell: ({ offices }) => offices.join('，') || '—', hideWhenNarrow: true },
    { key: 'grade', title: t('servants.grade'), cell: ({ grade }) => (grade ? t(grade) : '—') },
    { key: 'standing', title: t('servants.standing'), ...statusCell((servant) => describePromotion(servant, day)) },
    { key: 'retires', title: t('servants.retires'), cell: ({ retires }) => retires?.month ?? '—', hideWhenNarrow: true },
  ]
}

function QuotaTable({ lines }: { lines: ServantList['quota'] }) {
  const t = useT()
  return (
    <div className="card quota">
      <DataTable
        embedded
        label={t('servants.quota.title')}
        rows={lines}
        idOf={({ words }) => words.zh}
        columns={[
          { key: 'title', title: t('servants.quota.title'), namesRow: true, cell: ({ words }) => t(words) },
          { key: 'sum', title: t('servants.quota.sum'), number: true, cell: ({ sum }) => t(sum) },
          { key: 'most', title: t('servants.quota.most'), number: true, cell: ({ most }) => most },
          { key: 'held', title: t('servants.quota.held'), number: true, cell: ({ held }) => held },
          {
            key: 'free',
            title: t('servants.quota.free'),
            number: true,
            cell: ({ most, held }) => <span className={held > most ? 'late' : undefined}>{most - held}</span>,
          },
        ]}
      />
    </div>
  )
}

function getPromotionStatus(
  { cases, trialUntil, unfit, next: { from, room } }: Servant,
  today: string,
): [is: string, tone: Tone, day?: string] {
  if (cases.length > 0) return ['busy', 'accent']
  if (trialUntil !== null) return ['trial', trialUntil < today ? 'late' : 'calm', trialUntil]
  if (unfit !== null) return ['unfit', 'late']
  if (from === null) return ['stopped', 'wait']
  if (from > today) return ['later', 'calm', from]
  return room?.met ? ['due', 'ok'] : ['full', 'wait']
}

function describePromotion(servant: Servant, today: string): Status {
  const [status, tone, day] = getPromotionStatus(servant, today)
  const { grade } = servant.next
  return [tone, translate(dynamicKey(`servants.is.${status}`), { day: day && dateText(day), grade: grade && translate(grade) })]
}

function ServantDetail({ servant, onCase }: { servant: Servant; onCase: (caseId: string | undefined) => void }) {
  const t = useT()
  const language = useLanguage()
  const day = useListDay()
  const { organisationId, units } = useOffice()
  const [startedProcedure, startProcedure] = useState<string>()
  const { id: cadreId, grade, offices, trialUntil, next, unfit, retires, cases } = servant
  const paper = useFileDownload(() => callForFile(getRegistrationPaper, { params: { organisationId, cadreId }, query: { on: day } }))
  if (startedProcedure !== undefined)
    return (
      <>
        <h3>{t(dynamicKey(`servants.begin.${startedProcedure}`))}</h3>
        <NewCaseForm
          organisationId={organisationId}
          procedure={startedProcedure}
          known={{ person: { entryId: cadreId, name: servant.name, organisationId } }}
          onOpened={onCase}
          onClose={() => startProcedure(undefined)}
        />
      </>
    )
  const [status] = getPromotionStatus(servant, day)
  // A promotion may be decided for next month.
  const canPromote = status === 'due' || status === 'full' || (status === 'later' && (next.from ?? '') <= endOfMonth(addMonths(day, 1)))
  const primaryProcedures =
    status === 'due' ? ['grade-promotion'] : status === 'trial' && (trialUntil ?? '') < day ? ['servant-probation'] : []
  return (
    <div className="stack">
      <DescriptionList
        facts={[
          [t('servants.unit'), units.nameOf(servant.unitId)],
          offices.length > 0 && [t('servants.office'), offices.join('，')],
          [t('servants.grade'), grade && t(grade)],
          !servant.isRegistrationUndated && [t('servants.registeredOn'), formatDate(servant.registeredOn, language)],
          servant.changesOn !== null && [t('servants.changesOn'), formatDate(servant.changesOn, language)],
          [t('servants.retires'), retires && t(retires.sentence)],
        ]}
      />
      <section className="card" aria-label={t('servants.years')}>
        {renderStatus(describePromotion(servant, day))}
        {unfit && <p>{t(unfit)}</p>}
        <ol className="reckoning">
          {[...next.lines, ...(next.room ? [next.room.sentence] : [])].map((line) => (
            <li key={line.zh}>{t(line)}</li>
          ))}
        </ol>
        {status === 'due' && <p className="quiet">{t('servants.noClaim')}</p>}
      </section>
      <div className="buttons">
        {cases.map(({ id }) => (
          <Button key={id} type="primary" onClick={() => onCase(id)}>
            {t('servants.openCase')}
          </Button>
        ))}
        {[...new Set([...primaryProcedures, ...(canPromote ? ['grade-promotion'] : [])]), 'servant-change', 'servant-resignation'].map(
          (code) => (
            <Button key={code} type={primaryProcedures.includes(code) ? 'primary' : 'default'} onClick={() => startProcedure(code)}>
              {t(dynamicKey(`servants.begin.${code}`))}
            </Button>
          ),
        )}
        {trialUntil === null && (
          <Button loading={paper.taking !== undefined} onClick={() => paper.take('PDF')}>
            {t('servants.paper')}
          </Button>
        )}
      </div>
      <FormError problem={paper.problem} />
    </div>
  )
}
