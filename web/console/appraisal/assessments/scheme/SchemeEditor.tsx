/** Scheme editor: the indicator tree with weights and their total, next to the form for the selected indicator. */
import { Button } from 'antd'
import { useState } from 'react'
import { bands, indicatorKinds } from '#contract/appraisal/assessments'
import { schemeText } from '#contract/appraisal/schemeTexts'
import { fullMarks, formatPoints } from '#rules'
import { useT } from '../../../../shared/i18n.ts'
import { Field } from '../../../ui/field/Field.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import { addIndicator, subtreeOf, type Fault, type Indicator, type Scheme, weightOf } from './edit.ts'
import { PointsField } from './PointsField.tsx'
import { IndicatorForm } from './IndicatorForm.tsx'

interface Props {
  scheme: Scheme
  faults: readonly Fault[]
  isLocked: boolean
  onChange: (scheme: Scheme) => void
}

function WeightTotal({ indicators }: { indicators: readonly Indicator[] }) {
  const t = useT()
  const [records, panel] = [weightOf(indicators, ['RECORDS']), weightOf(indicators, ['RUBRIC'])]
  const difference = records + panel - fullMarks
  return (
    <div className="apart scheme-sum" role="status">
      <span>
        <b>{t('schemes.edit.sum', { sum: formatPoints(records + panel) })}</b>{' '}
        <span className="quiet">{t('schemes.edit.sumOf', { records: formatPoints(records), panel: formatPoints(panel) })}</span>
      </span>
      <StatusBadge tone={difference === 0 ? 'ok' : 'late'}>
        {t(difference === 0 ? 'schemes.edit.fits' : difference < 0 ? 'schemes.edit.short' : 'schemes.edit.over', {
          off: formatPoints(Math.abs(difference)),
        })}
      </StatusBadge>
    </div>
  )
}

function BandThresholds({ scheme, faults, isLocked, onChange }: Props) {
  const t = useT()
  const fault = faults.find(({ field }) => field === 'bands')
  return (
    <fieldset className="card scheme-bands" disabled={isLocked} aria-label={t('schemes.edit.bands')}>
      {(['GOOD', 'FAIRLY_GOOD', 'AVERAGE'] as const).map((band) => (
        <Field key={band} label={`${t(bands.words[band])} ≥`}>
          <PointsField value={scheme.bands[band]} onChange={(from) => onChange({ ...scheme, bands: { ...scheme.bands, [band]: from } })} />
        </Field>
      ))}
      {(['deductions', 'bonus'] as const).map((cap) => (
        <Field key={cap} label={t(`schemes.edit.caps.${cap}`)}>
          <PointsField value={scheme.caps[cap]} onChange={(most) => onChange({ ...scheme, caps: { ...scheme.caps, [cap]: most } })} />
        </Field>
      ))}
      {fault !== undefined && (
        <p className="wrong" data-wide="">
          {t(fault.says)}
        </p>
      )}
    </fieldset>
  )
}

export function SchemeEditor(props: Props) {
  const { scheme, faults, isLocked, onChange } = props
  const [t, toast] = [useT(), useToast()]
  const { indicators } = scheme
  const [wanted, choose] = useState(() => faults.find(({ place }) => place !== null)?.place ?? 1)
  const chosen = Math.min(wanted, indicators.length - 1)
  const open = indicators[chosen]
  const change = (index: number, one: Indicator) =>
    onChange({ ...scheme, indicators: indicators.map((each, n) => (n === index ? one : each)) })
  function add(under?: Indicator) {
    const more = addIndicator(indicators, under)
    onChange({ ...scheme, indicators: more.indicators })
    choose(more.place)
  }
  function remove(one: Indicator) {
    const removed = subtreeOf(indicators, one)
    onChange({ ...scheme, indicators: indicators.filter((each) => !removed.includes(each)) })
    toast(t('schemes.edit.removed', { name: t(schemeText(one.name)) }), () => onChange(scheme))
  }
  return (
    <div className="scheme-editor">
      <div className="stack">
        <section className="card scheme-tree" aria-label={t('schemes.parts.indicators')}>
          <WeightTotal indicators={indicators} />
          <ul>
            {indicators.map((each, index) => {
              const { code, kind, weight, parent } = each
              const name = t(schemeText(each.name))
              const below = kind === 'GROUP' ? weightOf(subtreeOf(indicators, each)) : 0
              return (
                // oxlint-disable-next-line react/no-array-index-key -- a draft may have a code twice
                <li key={index} data-kind={kind} data-under={parent === null ? undefined : ''} aria-current={index === chosen}>
                  <button type="button" onClick={() => choose(index)}>
                    <span className="quiet">{code}</span> {name}
                  </button>
                  {faults.some((fault) => fault.place === index) && <span className="flag bad">{t('schemes.edit.faulty')}</span>}
                  {kind === 'GROUP' ? (
                    !isLocked && (
                      <button type="button" className="text" aria-label={`${name} ${t('schemes.edit.add')}`} onClick={() => add(each)}>
                        {t('schemes.edit.add')}
                      </button>
                    )
                  ) : (
                    <span className="quiet">{t(indicatorKinds.words[kind])}</span>
                  )}
                  {kind === 'GROUP' || kind === 'VETO' || isLocked ? (
                    <span className="hundredths">{below + weight === 0 ? '' : formatPoints(below + weight)}</span>
                  ) : (
                    <PointsField
                      aria-label={t('schemes.edit.weightOf', { name })}
                      value={weight}
                      onFocus={() => choose(index)}
                      onChange={(typed) => change(index, { ...each, weight: typed })}
                    />
                  )}
                </li>
              )
            })}
          </ul>
          {!isLocked && <Button onClick={() => add()}>{t('schemes.edit.addGroup')}</Button>}
        </section>
        <BandThresholds {...props} />
      </div>
      {open !== undefined && (
        <fieldset className="scheme-open" disabled={isLocked}>
          <IndicatorForm
            key={chosen}
            indicator={open}
            faults={faults.filter(({ place }) => place === chosen)}
            onChange={(one) => change(chosen, one)}
            onRemove={() => remove(open)}
          />
        </fieldset>
      )}
    </div>
  )
}
