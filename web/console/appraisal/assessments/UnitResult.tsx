/** One unit's result as the office sees it: draft or sent feedback, findings, appeals and rectification items. */
import { Button, Checkbox } from 'antd'
import { useState } from 'react'
import type { z } from 'zod'
import type { Indicator } from '#contract/appraisal/assessments'
import { schemeText } from '#contract/appraisal/schemeTexts'
import type { ReturnsOf } from '#contract/operation'
import { getResult, getResultPaper, listResultRows, putFinding, tellResult } from '#contract/appraisal/results'
import { formatPoints, draftFeedbackText } from '#rules'
import {
  Appeals,
  ResultLines,
  ResultSummary,
  type ResultVersion,
  RectificationList,
  WrittenFeedback,
} from '../../../shared/appraisal/assessments/assessed/Feedback.tsx'
import { callForFile } from '../../../shared/client.ts'
import { formatDate } from '../../../shared/dates.ts'
import { newId } from '../../../shared/device.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { NumberField } from '../../ui/field/NumberField.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import type { SelectedAssessment } from './WithAssessment.tsx'

interface Params {
  organisationId: string
  sessionId: string
}
type ResultDetail = ReturnsOf<typeof getResult>
type IndicatorDefinition = z.output<typeof Indicator>

export function UnitResult({ assessment: { scheme, state, organisationId }, sessionId }: SelectedAssessment & { sessionId: string }) {
  const t = useT()
  const params = { organisationId, sessionId }
  const request = useOperation(getResult, { params })
  const manualIndicators = scheme.indicators.filter(
    ({ kind, formula }) => ['DEDUCTION', 'BONUS', 'VETO'].includes(kind) && formula === undefined,
  )
  return (
    <QueryBoundary request={request}>
      {(result) => {
        const { draft, seen, versions, measured } = result
        const feedback = draft ?? versions[0]
        return (
          <>
            {feedback === undefined ? (
              <p className="quiet">{t('results.unsettled')}</p>
            ) : (
              <ResultSummary feedback={feedback} scheme={scheme} />
            )}
            {state === 'BEGUN' &&
              manualIndicators.map((each) => <FindingForm key={each.code} params={params} indicator={each} result={result} />)}
            {draft !== null && <FeedbackForm params={params} feedback={draft} seen={seen} />}
            {draft === null && feedback !== undefined && <WrittenFeedback feedback={feedback} />}
            <Appeals result={result} />
            {feedback && (
              <ResultLines feedback={feedback} scheme={scheme} measured={measured} rows={{ operation: listResultRows, params }} />
            )}
            <RectificationList items={result.mending} />
            <RectificationList items={result.lastYear} ofLastYear />
            <FeedbackLetters params={params} result={result} />
          </>
        )
      }}
    </QueryBoundary>
  )
}

function FindingForm({ params, indicator, result }: { params: Params; indicator: IndicatorDefinition; result: ResultDetail }) {
  const t = useT()
  const { code, kind, weight } = indicator
  const name = t(schemeText(indicator.name))
  const last = result.findings.findLast((each) => each.code === code)
  const [findingId, setFindingId] = useState<string>()
  const draft = useDraft(`finding.${params.sessionId}.${code}`, {
    value: kind === 'VETO' ? 0 : (last?.value ?? 0),
    holds: kind === 'VETO' && Boolean(last?.value),
    reason: '',
    lastReason: last && `${last.reason} · ${last.byName}`,
    version: last?.version ?? 0,
  })
  const action = useAction(putFinding)
  const found = !last?.value
    ? t('results.none')
    : kind === 'VETO'
      ? t('results.vetoed')
      : `${kind === 'BONUS' ? '+' : '−'}${formatPoints(last.value)}`
  function open() {
    // A veto is opened in order to reverse it.
    if (kind === 'VETO' && !draft.changed) draft.change({ holds: !draft.saved.holds })
    setFindingId(newId())
  }
  if (findingId === undefined)
    return (
      <div className="apart">
        <p>
          {name} <span className="tag">{found}</span> <span className="quiet">{draft.saved.lastReason}</span>
        </p>
        {last?.byAppeal !== true && (
          <Button size="small" aria-label={`${t('results.find')} ${name}`} onClick={open}>
            {t('results.find')}
          </Button>
        )}
      </div>
    )
  const change = (value: number | null) => draft.change({ value: Math.round((value ?? 0) * 100) })
  const field = <NumberField min={0} max={weight / 100} step={0.5} value={draft.value.value / 100} onChange={change} />
  const leave = () => setFindingId(undefined)
  return (
    <div className="inset">
      <Form
        label={name}
        draft={draft}
        fields={{
          holds: kind === 'VETO' && { type: 'yes/no', label: t('results.holds', { name }) },
          value: kind !== 'VETO' && { type: 'own', label: t('results.howMany', { name, most: formatPoints(weight) }), field },
          reason: { type: 'text', label: t('results.reason'), longest: 500, lines: 2, wide: true },
        }}
        conflictLabels={{ value: { label: name, format: (value) => formatPoints(value) }, lastReason: t('results.reason') }}
        action={action}
        submitLabel={t('results.keepFinding')}
        onSend={({ value, holds, reason, version }) =>
          action.run({ params: { ...params, findingId }, body: { code, value: kind === 'VETO' ? Number(holds) : value, reason, version } })
        }
        onDone={leave}
        onLeave={leave}
      />
    </div>
  )
}

function FeedbackForm({ params, feedback: { lines, strengths, help }, seen }: { params: Params; feedback: ResultVersion; seen: number }) {
  const t = useT()
  const proposed = lines.filter((line) => line.toMend).map(({ code }) => code)
  const draft = useDraft(`telling.${params.sessionId}`, { strengths, help, toMend: proposed, version: seen })
  const action = useAction(tellResult)
  const short = lines.filter(({ isShort, kind }) => isShort && kind !== 'BONUS')
  const textsFor = (codes: string[]) => draftFeedbackText(lines.map((line) => ({ ...line, toMend: codes.includes(line.code) })))
  /** Updates the suggested texts to match the selection, unless the user has edited them. */
  const choose = (toMend: string[]) =>
    draft.change((now) => {
      const follow = (key: 'strengths' | 'help') => (now[key] === textsFor(now.toMend)[key] ? textsFor(toMend) : now)[key]
      return { toMend, strengths: follow('strengths'), help: follow('help') }
    })
  return (
    <Form
      label={t('results.tell')}
      draft={draft}
      fields={{
        strengths: { type: 'text', label: t('results.words.strengths'), longest: 6000, lines: 2, wide: true },
        help: { type: 'text', label: t('results.words.help'), longest: 20_000, lines: 2, wide: true },
      }}
      action={action}
      submitLabel={t('results.tell')}
      sure={t('results.tellMeans')}
      conflictLabels={{
        toMend: {
          label: t('results.mending'),
          format: (codes) => lines.flatMap(({ code, name }) => (codes.includes(code) ? [t(schemeText(name))] : [])).join('\n'),
        },
      }}
      onSend={({ version, ...written }) => action.run({ params, body: { ...written, seen: version } })}
    >
      {short.length > 0 && (
        <fieldset>
          <legend>{t('results.mending')}</legend>
          <Checkbox.Group
            data-wide=""
            options={short.map(({ code, name }) => ({ value: code, label: t(schemeText(name)) }))}
            value={draft.value.toMend}
            onChange={choose}
          />
        </fieldset>
      )}
    </Form>
  )
}

function FeedbackLetters({ params, result: { versions } }: { params: Params; result: ResultDetail }) {
  const [t, language] = [useT(), useLanguage()]
  const { take, taking, problem } = useFileDownload((number: number) => callForFile(getResultPaper, { params, query: { number } }))
  return (
    <>
      {versions.map(({ number, toldOn, byName }) => (
        <div key={number} className="apart">
          <span className="quiet">{t('results.toldOn', { number, day: formatDate(toldOn, language), name: byName })}</span>
          <Button size="small" loading={taking === number} onClick={() => take(number)}>
            {t('results.letter')}
          </Button>
        </div>
      ))}
      <FormError problem={problem} />
    </>
  )
}
