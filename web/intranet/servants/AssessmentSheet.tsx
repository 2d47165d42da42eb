/** The sheet of a unit's yearly or quarterly assessment: a table to fill in, or its case while it awaits the head. */
import { Button, Input } from 'antd'
import { useState } from 'react'
import { openCase } from '#contract/core/cases'
import type { ReturnsOf } from '#contract/operation'
import type { getQuarterlySheet, getYearlySheet } from '#contract/intranet/servants'
import { CaseDetailPane } from '../../console/core/cases/CaseDetailPane.tsx'
import { NativeSelect } from '../../console/ui/field/NativeSelect.tsx'
import { useDraft } from '../../shared/form/draft.ts'
import { Field } from '../../console/ui/field/Field.tsx'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { StatusBadge } from '../../console/ui/list/StatusBadge.tsx'
import { newId } from '../../shared/device.ts'
import { useT } from '../../shared/i18n.ts'
import { useAction } from '../../shared/query.ts'
import { Empty } from '../../shared/states.tsx'
import { Watermark } from '../rights/Watermark.tsx'
import { useOffice } from './office.ts'
import { DataTable } from '../../console/ui/list/DataTable.tsx'

type YearlySheet = ReturnsOf<typeof getYearlySheet>
type QuarterlySheet = ReturnsOf<typeof getQuarterlySheet>

interface AssessmentSheetProps {
  sheet: Omit<QuarterlySheet, 'items'> &
    Partial<Pick<YearlySheet, 'approvedCap'>> & { items: (QuarterlySheet['items'][number] & Partial<YearlySheet['items'][number]>)[] }
  unitId: string
  year: string
  /** Absent for the yearly assessment. */
  quarter?: string
}

export function AssessmentSheet(props: AssessmentSheetProps) {
  const { organisationId } = useOffice()
  const { watermark, caseId } = props.sheet
  return (
    <div className="stack yearly">
      <Watermark text={watermark} />
      {caseId === null ? (
        <AssessmentTable {...props} />
      ) : (
        <div className="card">
          <CaseDetailPane organisationId={organisationId} caseId={caseId} />
        </div>
      )}
    </div>
  )
}

function AssessmentTable({ sheet, unitId, year, quarter }: AssessmentSheetProps) {
  const t = useT()
  const { organisationId, units } = useOffice()
  const draft = useDraft<Record<string, string>>(`${quarter ?? 'yearly'}.${unitId}.${year}`, {})
  const sending = useAction(openCase)
  const [caseId] = useState(newId)
  const rows = sheet.items.map((row) => ({ ...row, is: row.outcome ?? draft.value[row.id] ?? row.may[0] ?? '' }))
  const unassessed = rows.filter(({ outcome }) => outcome === null)
  const { approval = '' } = draft.value
  const { most, sentence } = approval.trim() === '' ? sheet.cap : (sheet.approvedCap ?? sheet.cap)
  const count = rows.filter(({ is }) => is === 'EXCELLENT' || is === 'GOOD').length
  const nameOf = (outcome: string) => t(sheet.outcomes[outcome] ?? { zh: '', en: '' })
  function send() {
    const unit = { entryId: unitId, name: units.nameOf(unitId), organisationId }
    const answers = {
      unit,
      year,
      ...(quarter === undefined ? { approval } : { quarter }),
      outcomes: Object.fromEntries(unassessed.map(({ id, is }) => [id, is])),
    }
    const procedure = quarter === undefined ? 'yearly-assessment' : 'quarterly-assessment'
    void sending.run({ params: { organisationId, caseId }, body: { procedure, version: 1, answers } }).catch(() => {})
  }
  const quartersColumn = {
    key: 'quarters',
    title: t('servants.quarters'),
    cell: ({ quarters = [] }: (typeof rows)[number]) => quarters.map((outcome) => (outcome ? t(outcome) : '—')).join(' / '),
  }
  if (rows.length === 0) return <Empty text={t('servants.nobody')} />
  return (
    <>
      <p className="buttons" role="status">
        <StatusBadge tone={count > most ? 'late' : 'ok'}>
          {t(quarter === undefined ? 'servants.excellent' : 'servants.good', { count, most })}
        </StatusBadge>{' '}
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
            ...(rows.some(({ quarters }) => quarters?.some(Boolean)) ? [quartersColumn] : []),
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
                  {is === 'UNFIT' && ifUnfit ? t(ifUnfit) : outcome === null ? why && t(why) : t('servants.onRecord')}
                </span>
              ),
            },
          ]}
        />
      </div>
      {unassessed.length > 0 && (
        <>
          {quarter === undefined && (count > sheet.cap.most || approval !== '') && (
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
