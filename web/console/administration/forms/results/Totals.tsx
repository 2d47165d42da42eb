import { Button, Progress } from 'antd'
import type { ReactElement } from 'react'
import type { ChartData } from '#contract/data/chartData'
import { type getTotals, replyStates } from '#contract/administration/forms'
import type { ReturnsOf } from '#contract/operation'
import { Chart } from '../../../../shared/data/analytics/Chart.tsx'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { printView } from '../../../../shared/print.ts'
import { Empty } from '../../../../shared/states.tsx'
import { FigureCard, KeyFigures } from '../../../ui/KeyFigures.tsx'
import { DataTable } from '../../../ui/list/DataTable.tsx'

type FormTotals = ReturnsOf<typeof getTotals>
type FieldTotal = FormTotals['fields'][number]['columns'][number]

/** A single choice with more options is drawn as bars. */
const maxSlices = 6

/** Progress, the sums of number fields, and a chart for each choice. The columns of a table count as fields. */
export function Totals({
  totals,
  isApprovedOnly,
  missingPath,
}: {
  totals: FormTotals
  isApprovedOnly: boolean
  missingPath: string
}): ReactElement {
  const t = useT()
  const { counted, states, withheld, units } = totals
  const pending = states.find(({ state }) => state === 'PENDING')?.count ?? 0
  const labelOf = ({ label, versionNote }: Pick<FieldTotal, 'label' | 'versionNote'>): string =>
    versionNote === null ? label : t('formDesigner.withNote', { label, note: t(versionNote) })
  const fields = totals.fields
    .flatMap((field): FieldTotal[] => [
      field,
      ...field.columns.map((column) => ({ ...column, key: `${field.key} ${column.key}`, label: `${labelOf(field)} / ${column.label}` })),
    ])
    .map((field) => ({ ...field, label: labelOf(field), options: field.options.map((option) => ({ ...option, label: labelOf(option) })) }))
  const numbers = fields.filter((field) => field.numbers !== null)
  const choices = fields.filter(({ options, answered }) => options.length > 0 && answered > 0)
  return (
    <div className="page stack form-totals">
      <KeyFigures>
        <FigureCard title={t('formDesigner.counted')} value={counted} />
        {units && <FigureCard title={t('formDesigner.expected')} value={units.expected} />}
        {units && <FigureCard title={t('formDesigner.tabs.missing')} value={units.missing} href={missingPath} />}
        {states
          .filter(({ state, count }) => state !== 'SUBMITTED' && count > 0)
          .map(({ state, count }) => (
            <FigureCard key={state} title={t(replyStates.words[state])} value={count} />
          ))}
      </KeyFigures>
      <div className="card">
        {units && units.expected > 0 && (
          <Progress
            aria-label={t('formDesigner.progress')}
            status="normal"
            percent={Math.floor((100 * (units.expected - units.missing)) / units.expected)}
          />
        )}
        <div className="apart">
          <p className="quiet">{t(isApprovedOnly ? 'formDesigner.approvedHint' : 'formDesigner.countedHint')}</p>
          <div className="buttons">
            <Button onClick={printView}>{t('formDesigner.printTotals')}</Button>
          </div>
        </div>
        {pending > 0 && <p className="note">{t('formDesigner.pendingHint', { pending })}</p>}
      </div>
      {numbers.length + choices.length === 0 && <Empty text={t(withheld ? 'formDesigner.withheld' : 'formDesigner.noTotals')} />}
      {numbers.length > 0 && <NumberTotals fields={numbers} />}
      <div className="form-charts">
        {choices.map((field) => (
          <ChoiceTotals key={field.key} field={field} />
        ))}
      </div>
    </div>
  )
}

function NumberTotals({ fields }: { fields: readonly FieldTotal[] }): ReactElement {
  const t = useT()
  const language = useLanguage()
  return (
    <div className="card">
      <h3>{t('formDesigner.numbers')}</h3>
      <DataTable
        embedded
        label={t('formDesigner.numbers')}
        rows={fields}
        idOf={({ key }) => key}
        columns={[
          { key: 'label', title: t('formDesigner.label'), namesRow: true, cell: ({ label }) => label },
          ...(['sum', 'average', 'min', 'max'] as const).map((key) => ({
            key,
            title: t(`formDesigner.measures.${key}`),
            number: true,
            cell: ({ numbers }: FieldTotal) =>
              numbers?.[key].toLocaleString(language, { maximumFractionDigits: key === 'average' ? 2 : 6 }),
          })),
          { key: 'answered', title: t('formDesigner.answered'), number: true, cell: ({ answered }) => answered },
        ]}
      />
    </div>
  )
}

function ChoiceTotals({ field: { label, type, options, answered } }: { field: FieldTotal }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const kind = type === 'SINGLE' && options.length <= maxSlices ? 'PIE' : 'BAR'
  const drawn = options.filter(({ count }) => kind === 'BAR' || count > 0)
  const values = drawn.map(({ count }) => count)
  const data: ChartData = {
    kind,
    categories: drawn.map((option) => ({ name: option.label })),
    series: [{ name: t('formDesigner.answered'), format: 'count', values, texts: values.map(String) }],
    omitted: 0,
    summed: [],
  }
  return (
    <div className="card">
      <h3>{label}</h3>
      <Chart data={data} />
      <DataTable
        embedded
        label={label}
        rows={options}
        idOf={({ key }) => key}
        columns={[
          { key: 'label', title: t('formDesigner.options'), namesRow: true, cell: (option) => option.label },
          { key: 'count', title: t('formDesigner.answered'), number: true, cell: ({ count }) => count },
          {
            key: 'share',
            title: t('formDesigner.percentage'),
            number: true,
            cell: ({ count }) => (count / answered).toLocaleString(language, { style: 'percent', maximumFractionDigits: 1 }),
          },
        ]}
      />
    </div>
  )
}
