/** Annual assessment page (年度考核): all staff of a unit in one table. The default outcome is 称职, and the cap on 优秀 is displayed. */
import { Button, Input } from 'antd'
import { useState } from 'react'
import { openCase } from '#contract/core/cases'
import type { ReturnsOf } from '#contract/operation'
import { getYearlySheet } from '#contract/intranet/servants'
import { addMonths } from '#rules'
import { CaseDetailPane } from '../../console/core/cases/CaseDetailPane.tsx'
import { NativeSelect } from '../../console/ui/field/NativeSelect.tsx'
import { useDraft } from '../../console/ui/field/draft.ts'
import { Field, FormError } from '../../console/ui/field/Field.tsx'
import { useToday } from '../../console/ui/field/today.ts'
import { QueryBoundary } from '../../console/ui/QueryBoundary.tsx'
import { FilterFields, useFilters } from '../../console/ui/list/filters.tsx'
import { StatusBadge } from '../../console/ui/list/StatusBadge.tsx'
import { newId } from '../../shared/device.ts'
import { useT } from '../../shared/i18n.ts'
import { useAction, useOperation } from '../../shared/query.ts'
import { Empty } from '../../shared/states.tsx'
import { Watermark } from '../rights/Watermark.tsx'
import { useOffice } from './office.ts'
import { DataTable } from '../../console/ui/list/DataTable.tsx'

const selectableYearCount = 6

export function YearlyPage() {
  const t = useT()
  const { organisationId, asked: office, units } = useOffice()
  // The latest assessment year: the current year in December, otherwise the previous year.
  const latestYear = Number(addMonths(useToday(), 1).slice(0, 4)) - 1
  const years = Array.from({ length: selectableYearCount }, (_, n) => String(latestYear - n))
  const filters = useFilters({
    unit: { type: 'one of', label: t('servants.unit'), usual: units.options[0] ?? '', ...units },
    year: { type: 'one of', label: t('servants.year'), usual: String(latestYear), options: years, nameOf: String },
  })
  const { unit: unitId, year } = filters.chosen
  const request = useOperation(getYearlySheet, { params: { organisationId, unitId, year: Number(year) } }, { enabled: unitId !== '' })
  if (unitId === '') return <QueryBoundary request={office}>{() => <Empty text={t('servants.noUnits')} />}</QueryBoundary>
  return (
    <div className="page">
      <div className="toolbar">
        <FilterFields {...filters} />
      </div>
      <QueryBoundary request={request}>
        {(sheet) => (
          <div className="stack yearly">
            <Watermark text={sheet.watermark} />
            {sheet.caseId === null ? (
              <AssessmentTable key={`${unitId} ${year}`} sheet={sheet} unitId={unitId} year={year} />
            ) : (
              <div className="card">
                <CaseDetailPane organisationId={organisationId} caseId={sheet.caseId} />
              </div>
            )}
          </div>
        )}
      </QueryBoundary>
    </div>
  )
}

function AssessmentTable({ sheet, unitId, year }: { sheet: ReturnsOf<typeof getYearlySheet>; unitId: string; year: string }) {
  const t = useT()
  const { organisationId, units } = useOffice()
  const draft = useDraft<Record<string, string>>(`yearly.${unitId}.${year}`, {})
  const sending = useAction(openCase)
  const [caseId] = useState(newId)
  const rows = sheet.items.map((row) => ({ ...row, is: row.outcome ?? draft.value[row.id] ?? row.may[0] ?? '' }))
  const unassessed = rows.filter(({ outcome }) => outcome === null)
  const { approval = '' } = draft.value
  const { most, sentence } = approval.trim() === '' ? sheet.cap : sheet.approvedCap
  const count = rows.filter(({ is }) => is === 'EXCELLENT').length
  const nameOf = (outcome: string) => t(sheet.outcomes[outcome] ?? { zh: '', en: '' })
  function send() {
    const unit = { entryId: unitId, name: units.nameOf(unitId), organisationId }
    const answers = { unit, year, approval, outcomes: Object.fromEntries(unassessed.map(({ id, is }) => [id, is])) }
    void sending.run({ params: { organisationId, caseId }, body: { procedure: 'yearly-assessment', version: 1, answers } }).catch(() => {})
  }
  if (rows.length === 0) return <Empty text={t('servants.nobody')} />
  return (
    <>
      <p className="buttons" role="status">
        <StatusBadge tone={count > most ? 'late' : 'ok'}>{t('servants.excellent', { count, most })}</StatusBadge>{' '}
        <span className="quiet">{t(sentence)}</span>
      </p>
      <div className="card">
        <DataTable
          embedded
          label={t('servants.outcome')}
          rows={rows}
          idOf={({ id }) => id}
          columns={[
            { key: 'name', title: t('servants.name'), namesRow: true, cell: ({ name }) => name },
            {
              key: 'outcome',
              title: t('servants.outcome'),
              cell: ({ id, name, outcome, is, may }) =>
                outcome === null ? (
                  <NativeSelect
                    aria-label={t('servants.outcomeOf', { name })}
                    value={is}
                    options={may}
                    nameOf={nameOf}
                    onChoose={(chosen = is) => draft.change({ [id]: chosen })}
                  />
                ) : (
                  nameOf(outcome)
                ),
            },
            {
              key: 'note',
              title: t('servants.note'),
              cell: ({ outcome, is, why, ifUnfit }) => (
                <span className={is === 'UNFIT' ? 'late' : 'quiet'}>
                  {is === 'UNFIT' ? t(ifUnfit) : outcome === null ? why && t(why) : t('servants.onRecord')}
                </span>
              ),
            },
          ]}
        />
      </div>
      {unassessed.length > 0 && (
        <>
          {(count > sheet.cap.most || approval !== '') && (
            <Field label={t('servants.approval')}>
              <Input maxLength={60} value={approval} onChange={({ target }) => draft.change({ approval: target.value })} />
            </Field>
          )}
          <FormError problem={sending.problem} />
          <div className="buttons">
            <Button type="primary" loading={sending.busy} onClick={send}>
              {t('servants.send')}
            </Button>
          </div>
        </>
      )}
    </>
  )
}
