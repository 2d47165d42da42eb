/** Settings for the branch's recurring gatherings and the town's market days. */
import { useState } from 'react'
import { segmentKinds } from '#contract/party-life/meetings'
import { getPlanBasis, marketWishes, putMarketDays, putSeries } from '#contract/party-life/plans'
import { formatMarket } from '#rules'
import { dynamicKey, useLocalize, useT } from '../../../shared/i18n.ts'
import { optionsFrom, errorPathsOf, useFormValues } from '../../../shared/questions.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import type { Basis } from '../../../shared/party-life/plans/basis.ts'
import { monthName, seriesQuestions, toRecurringGathering, toSeriesValues } from '../../../shared/party-life/plans/seriesForm.ts'
import { postHasPermission } from '../meetings/meeting/gathering.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Chips } from '../../ui/Chips.tsx'
import { addDays, today } from '../../ui/days.ts'
import { Fields } from '../../ui/form/Fields.tsx'
import { Page } from '../../ui/Page.tsx'
import { SeriesFields } from './SeriesFields.tsx'
import { SeriesLine } from './SeriesLine.tsx'
import type { ConflictLabels } from '../../../shared/form/EditConflict.tsx'
import { Form, FormPage } from '../../ui/form/Form.tsx'
import { newIdFor, useDraft } from '../../../shared/form/draft.ts'
import './year.css'

type Series = Basis['series'][number]

export function SeriesPage() {
  const t = useT()
  const { post } = useSession()
  const request = useOperation(getPlanBasis, { params: { organisationId: post?.organisationId ?? '' }, query: {} })
  /** The id of a series, or 'new'. */
  const [editing, setEditing] = useState<string>()
  if (request.data !== undefined && editing !== undefined) {
    const close = () => setEditing(undefined)
    return <SeriesForm basis={request.data} series={request.data.series.find(({ id }) => id === editing)} onClose={close} />
  }
  return (
    <Page title={t('mobile.series.title')} back="/year">
      {postHasPermission(post, 'write:plan') ? (
        <QueryBoundary request={request}>
          {(basis) => (
            <>
              {basis.series.map((series) => (
                <article key={series.id} className="card">
                  <SeriesLine series={series} />
                  <button type="button" className="text" onClick={() => setEditing(series.id)}>
                    {t('mobile.series.edit')}
                  </button>
                </article>
              ))}
              {basis.series.length === 0 && <Empty text={t('mobile.series.empty')} />}
              <button type="button" className="button outline" onClick={() => setEditing('new')}>
                {t('mobile.series.add')}
              </button>
              <MarketForm basis={basis} />
            </>
          )}
        </QueryBoundary>
      ) : (
        <Empty text={t('mobile.year.notYours')} />
      )}
    </Page>
  )
}

interface SeriesFormProps {
  basis: Basis
  series: Series | undefined
  onClose: () => void
}

function SeriesForm({ basis, series, onClose }: SeriesFormProps) {
  const t = useT()
  const [seriesId] = useState(() => series?.id ?? newIdFor(`series.${basis.organisationId}`))
  const answers = useDraft(`series.${seriesId}`, toSeriesValues(series ?? { title: t('seriesForm.usualTitle') }))
  const { value: values } = answers
  const { run, busy, problem } = useAction(putSeries)
  const fieldError = (name: string) => problem?.of(`body.${name}`)

  function close(): void {
    answers.clear()
    onClose()
  }

  function save(until: string | null) {
    const { kinds, groupId, from = today(), version } = values
    const group = kinds.includes('GROUP_MEETING') ? groupId || null : null
    const body = { ...toRecurringGathering(values), groupId: group, from, until, version }
    run({ params: { organisationId: basis.organisationId, seriesId }, body }).then(close, () => {})
  }

  const fields = seriesQuestions(t, values, basis.groups)
  const labels: ConflictLabels<typeof values> = {
    ...fields,
    kinds: { label: t('seriesForm.kinds'), format: (chosen) => chosen.map((kind) => t(segmentKinds.words[kind])).join('\n') },
    months: { label: t('seriesForm.inMonths'), format: (chosen) => chosen.map((month) => monthName(t, month)).join(' ') },
    until: t('mobile.series.end'),
  }
  return (
    <FormPage
      id="series"
      title={t(series === undefined ? 'mobile.series.add' : 'mobile.series.edit')}
      back="/year/series"
      answers={answers}
      conflictLabels={labels}
      errorFields={['body.kinds', 'body.months', ...errorPathsOf(fields)]}
      action={{ busy, problem }}
      extra={
        <button type="button" className="button outline" onClick={close}>
          {t('mobile.series.back')}
        </button>
      }
      submitLabel={t('mobile.series.save')}
      onSend={() => save(values.until ?? null)}
    >
      <SeriesFields answers={answers} groups={basis.groups} error={fieldError} />
      {series !== undefined && (series.until === null || series.until > maxDay(today(), series.from)) && (
        <button type="button" className="text more" onClick={() => save(maxDay(addDays(today(), -1), series.from))}>
          {t('mobile.series.end')}
        </button>
      )}
    </FormPage>
  )
}

const maxDay = (a: string, b: string) => (a > b ? a : b)

const marketCycles = ['NONE', 'LUNAR_TEN', 'SOLAR_TEN', 'BRANCH', 'EVERY'] as const
type MarketCycle = (typeof marketCycles)[number]
const digits = [1, 2, 3, 4, 5, 6, 7, 8, 9, 0]
const earthlyBranches = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]

interface MarketValues {
  by: MarketCycle
  numbers: number[]
  days: number
  from: string
  wish: Basis['marketWish']
  version: number
}

function toMarketRule({ by, numbers, days, from }: MarketValues): Basis['market'] {
  if (by === 'NONE') return null
  if (by === 'EVERY') return { by, days, from }
  return by === 'BRANCH' ? { by, branches: numbers } : { by, ends: numbers }
}

function MarketForm({ basis }: { basis: Basis }) {
  const t = useT()
  const localize = useLocalize()
  const { organisationId, market, marketWish, version } = basis
  const answers = useFormValues<MarketValues>({
    by: market?.by ?? 'NONE',
    numbers: market === null || market.by === 'EVERY' ? [] : market.by === 'BRANCH' ? market.branches : market.ends,
    days: 6,
    from: today(),
    wish: marketWish,
    ...(market?.by === 'EVERY' && market),
    version,
  })
  const { value: values, base, saved, change, rebase } = answers
  // The form is always open, so it follows the stored values until the user changes it.
  if (values === base && values.version < version) rebase(saved, saved)
  const { by, numbers, wish } = values
  const { run, busy, problem } = useAction(putMarketDays)
  const choices = by === 'BRANCH' ? earthlyBranches : by === 'LUNAR_TEN' || by === 'SOLAR_TEN' ? digits : []
  const numberName = (value: number) => t(dynamicKey(by === 'BRANCH' ? `mobile.market.branch.b${value}` : `mobile.market.digit.d${value}`))
  const cycleField = {
    type: 'one of',
    label: t('mobile.market.by'),
    ...optionsFrom(marketCycles.map((recurrence) => [recurrence, t(`mobile.market.ways.${recurrence}`)])),
    also: () => ({ numbers: [] }),
  } as const
  const labels: ConflictLabels<MarketValues> = {
    by: cycleField,
    numbers: {
      label: t('mobile.market.title'),
      format: (chosen) => {
        const rule = toMarketRule(chosen === numbers ? values : saved)
        return rule === null ? '' : localize(formatMarket(rule))
      },
    },
    days: t('mobile.market.days'),
    from: t('mobile.market.from'),
    wish: { type: 'one of', label: t('mobile.market.wish'), options: marketWishes },
  }

  async function save() {
    const body = { market: toMarketRule(values), marketWish: by === 'NONE' ? ('NONE' as const) : wish, version: values.version }
    const stored = { ...values, version: (await run({ params: { organisationId }, body })).version }
    rebase(stored, stored)
  }

  return (
    <Form
      className="card"
      fields={{
        days: by === 'EVERY' && { type: 'count', label: t('mobile.market.days'), short: true, sentAs: 'market.days' },
        from: by === 'EVERY' && { type: 'day', label: t('mobile.market.from'), short: true, sentAs: 'market.from' },
        wish: by !== 'NONE' && { type: 'one of', label: t('mobile.market.wish'), options: marketWishes, spread: true },
      }}
      answers={answers}
      conflictLabels={labels}
      action={{ busy, problem }}
      ready={choices.length === 0 || numbers.length > 0}
      submitLabel={t('mobile.market.save')}
      submitClass="outline"
      onSend={save}
    >
      <h2>{t('mobile.market.title')}</h2>
      <p className="quiet">{market === null ? t('mobile.market.none') : localize(formatMarket(market))}</p>
      <Fields {...answers} fields={{ by: cycleField }} />
      {choices.length > 0 && (
        <Chips
          label={t('mobile.market.title')}
          quiet
          chosen={numbers}
          options={choices.map((value) => ({ value, name: numberName(value) }))}
          onChange={(chosen) => change({ numbers: chosen })}
        />
      )}
    </Form>
  )
}
