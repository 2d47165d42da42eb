/** Form for the indicator that is selected in the scheme editor. */
import { Button, Input } from 'antd'
import { bands, indicatorKinds } from '#contract/appraisal/assessments'
import { schemeText } from '#contract/appraisal/schemeTexts'
import { pointsForShare } from '#rules'
import { pointsToMark } from '../../../../shared/appraisal/assessments/marks.ts'
import { useT } from '../../../../shared/i18n.ts'
import { NativeSelect } from '../../../ui/field/NativeSelect.tsx'
import { Field } from '../../../ui/field/Field.tsx'
import { LongText } from '../../../ui/field/LongText.tsx'
import { changeIndicatorKind, type Fault, type Indicator } from './edit.ts'
import { FormulaField } from './FormulaField.tsx'
import { PointsField } from './PointsField.tsx'

type Level = NonNullable<Indicator['rubric']>[number]

function RubricEditor({ levels, weight, onChange }: { levels: readonly Level[]; weight: number; onChange: (levels: Level[]) => void }) {
  const t = useT()
  const change = (n: number, part: Partial<Level>) => onChange(levels.map((level, m) => (m === n ? { ...level, ...part } : level)))
  return (
    <div className="field" role="group" aria-label={t('schemes.edit.rubric')}>
      <span className="label">{t('schemes.edit.rubric')}</span>
      {levels.map(({ from, words }, n) => (
        // oxlint-disable-next-line react/no-array-index-key -- every field is editable, so only the index is stable
        <div key={n} className="rubric-level">
          <PointsField
            aria-label={t('schemes.edit.levelFrom', { n: n + 1 })}
            value={pointsForShare(from, weight)}
            max={weight}
            onChange={(typed) => weight > 0 && change(n, { from: pointsToMark(typed, weight) })}
          />
          <Input
            aria-label={t('schemes.edit.levelWords', { n: n + 1 })}
            maxLength={200}
            value={words}
            onChange={({ target }) => change(n, { words: target.value })}
          />
          <button type="button" className="text quiet" onClick={() => onChange(levels.filter((_level, m) => m !== n))}>
            {t('schemes.edit.remove')}
          </button>
        </div>
      ))}
      <Button disabled={levels.length >= 8} onClick={() => onChange([...levels, { from: 0, words: '' }])}>
        {t('schemes.edit.addLevel')}
      </Button>
    </div>
  )
}

interface Props {
  indicator: Indicator
  faults: readonly Fault[]
  onChange: (indicator: Indicator) => void
  onRemove: () => void
}

export function IndicatorForm({ indicator, faults, onChange, onRemove }: Props) {
  const t = useT()
  const { code, name, kind, about = '', rubric = [], atMost = 'POOR' } = indicator
  const change = (part: Partial<Indicator>) => onChange({ ...indicator, ...part })
  const faultOf = (field: string) => faults.find((fault) => fault.field === field)
  const errorOf = (field: string) => faults.filter((fault) => fault.field === field).map(({ says }) => t(says))[0]
  return (
    <section className="card" aria-label={t('schemes.edit.chosen')}>
      <div className="apart">
        <h2>
          {code} {t(schemeText(name))}
        </h2>
        <button type="button" className="text" onClick={onRemove}>
          {t(kind === 'GROUP' ? 'schemes.edit.removeGroup' : 'schemes.edit.removeOne')}
        </button>
      </div>
      <div className="scheme-fields">
        <Field label={t('schemes.edit.name')} error={errorOf('name')}>
          <Input autoComplete="off" maxLength={60} value={name} onChange={({ target }) => change({ name: target.value })} />
        </Field>
        {kind !== 'GROUP' && (
          <Field label={t('schemes.edit.kind')}>
            <NativeSelect
              value={kind}
              options={indicatorKinds.filter((each) => each !== 'GROUP')}
              nameOf={(each) => t(indicatorKinds.words[each])}
              onChoose={(chosen = kind) => onChange(changeIndicatorKind(indicator, chosen))}
            />
          </Field>
        )}
        {kind === 'VETO' && (
          <Field label={t('schemes.edit.atMost')}>
            <NativeSelect
              value={atMost}
              options={bands.slice(1)}
              nameOf={(each) => t(bands.words[each])}
              onChoose={(chosen) => change({ atMost: chosen })}
            />
          </Field>
        )}
      </div>
      {kind !== 'GROUP' && (
        <Field label={t('schemes.edit.about')} error={errorOf('about')}>
          <LongText lines={1} maxLength={300} value={about} onText={(text) => change({ about: text === '' ? undefined : text })} />
        </Field>
      )}
      {kind === 'RUBRIC' && <RubricEditor levels={rubric} weight={indicator.weight} onChange={(levels) => change({ rubric: levels })} />}
      {faults
        .filter(({ field }) => !['name', 'about', 'formula'].includes(field))
        .map(({ says }) => (
          <p key={says.en} className="wrong">
            {t(says)}
          </p>
        ))}
      {kind !== 'GROUP' && kind !== 'RUBRIC' && (
        <FormulaField indicator={indicator} fault={faultOf('formula')} onChange={(formula) => change({ formula })} />
      )}
    </section>
  )
}
