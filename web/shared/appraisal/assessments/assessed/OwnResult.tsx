/** A unit's own result. The unit can read it, download the letter, appeal an indicator or accept the result. */
import { type ReactNode, useState } from 'react'
import type { z } from 'zod'
import type { Assessment } from '#contract/appraisal/assessments'
import { openCase } from '#contract/core/cases'
import { acceptResult, getOwnResult, getOwnResultPaper, resultStates } from '#contract/appraisal/results'
import { holds } from '#contract/roles'
import { listUnitRows } from '#contract/appraisal/schemes'
import { callForFile } from '../../../client.ts'
import { formatDate } from '../../../dates.ts'
import { newId } from '../../../device.ts'
import { InlineField, InlineForm } from '../../../form/InlineForm.tsx'
import { ProblemMessage } from '../../../form/ProblemMessage.tsx'
import { useDraft } from '../../../form/draft.ts'
import { useLanguage, useT } from '../../../i18n.ts'
import { useAction, useOperation } from '../../../query.ts'
import { useSession } from '../../../session.tsx'
import { Failed, Loading } from '../../../states.tsx'
import { useFileDownload } from '../../../download.ts'
import { Appeals, ResultLines, ResultSummary, type RenderCase, RectificationList, type ResultDetail, WrittenFeedback } from './Feedback.tsx'

type Params = {
  organisationId: string
  sessionId: string
}

function AppealForm({ params: { organisationId, sessionId }, number, code }: { params: Params; number: number; code: string }) {
  const t = useT()
  const action = useAction(openCase)
  const draft = useDraft(`appeal.${sessionId}.${number}.${code}`, { grounds: '' })
  /** Null while the form is closed. */
  const [caseId, setCaseId] = useState(() => (draft.changed ? newId() : null))
  if (caseId === null)
    return (
      <button type="button" className="text" onClick={() => setCaseId(newId())}>
        {t('results.appeal')}
      </button>
    )
  function close(): void {
    draft.clear()
    setCaseId(null)
  }
  const body = { procedure: 'assessment-appeal', version: 1, answers: { about: { sessionId, number, code }, ...draft.value } }
  return (
    <InlineForm
      submitLabel={t('results.sendAppeal')}
      cancel={{ label: t('results.notNow'), onClick: close }}
      action={action}
      onSend={() => action.run({ params: { organisationId, caseId }, body }).then(close)}
    >
      <InlineField
        label={t('results.grounds')}
        hidesLabel
        placeholder={t('results.grounds')}
        name="answers.grounds"
        rows={3}
        required
        takesFocus={!draft.changed}
        maxLength={2000}
        value={draft.value.grounds}
        onChange={(grounds) => draft.set({ grounds })}
      />
      <p className="quiet">{t('results.appealMeans')}</p>
    </InlineForm>
  )
}

/** Asks for confirmation, because accepting ends the appeal period. */
function AcceptResultButton({ params, number }: { params: Params; number: number }) {
  const t = useT()
  const { run, busy, problem } = useAction(acceptResult)
  const [isConfirming, setConfirming] = useState(false)
  if (!isConfirming)
    return (
      <button type="button" className="button outline" onClick={() => setConfirming(true)}>
        {t('results.accept')}
      </button>
    )
  return (
    <div className="inset" role="group" aria-label={t('results.accept')}>
      <p role="alert">{t('results.acceptMeans')}</p>
      <ProblemMessage problem={problem} />
      <div className="acts">
        <button type="button" className="button" disabled={busy} onClick={() => void run({ params, body: { number } }).catch(() => {})}>
          {t('results.acceptNow')}
        </button>
        <button type="button" className="text" onClick={() => setConfirming(false)}>
          {t('results.notNow')}
        </button>
      </div>
    </div>
  )
}

function LetterDownloads({ params, result: { versions } }: { params: Params; result: ResultDetail }) {
  const t = useT()
  const { take, taking, problem } = useFileDownload((number: number) => callForFile(getOwnResultPaper, { params, query: { number } }))
  return (
    <div className="acts">
      {versions.map(({ number }, n) => (
        <button key={number} type="button" className="text" disabled={taking === number} onClick={() => take(number)}>
          {t(n === 0 ? 'results.letter' : 'results.earlier', { number })}
        </button>
      ))}
      <ProblemMessage problem={problem} />
    </div>
  )
}

interface Props {
  assessment: z.output<typeof Assessment>
  params: Params
  renderCase: RenderCase
  /** Shown until the result is released: the unit's current score. */
  children: ReactNode
}

export function OwnResult({ assessment: { scheme }, params, renderCase, children }: Props) {
  const [t, language] = [useT(), useLanguage()]
  const { post } = useSession()
  const { data: result, error, refetch } = useOperation(getOwnResult, { params })
  if (result === undefined) return error === null ? <Loading /> : <Failed problem={error} retry={() => void refetch()} />
  const { state, appealUntil, appeals, measured } = result
  const [latest] = result.versions
  const lastYear = <RectificationList items={result.lastYear} ofLastYear renderCase={renderCase} />
  if (latest === undefined)
    return (
      <>
        {lastYear}
        {children}
      </>
    )
  const { number } = latest
  const isAppealed = (code: string) =>
    appeals.some((each) => each.code === code && (each.state === 'ASKED' || (each.number === number && each.state !== 'WITHDRAWN')))
  return (
    <>
      <section className={state === 'TOLD' ? 'card wait-edge' : 'card'} aria-label={t('results.title')}>
        <h2>{t('results.title')}</h2>
        <ResultSummary feedback={latest} scheme={scheme}>
          <span className="tag">{t(resultStates.words[state])}</span>
        </ResultSummary>
        {(state === 'REOPENED' || state === 'CHANGED') && <p className="wait">{t('results.again')}</p>}
        <WrittenFeedback feedback={latest} />
        <LetterDownloads params={params} result={result} />
      </section>
      <Appeals result={result} renderCase={renderCase} />
      <section className="card" aria-label={t('results.lines')}>
        <h2>{t('results.lines')}</h2>
        <p className="quiet">
          {appealUntil === null ? t('results.opens') : t('results.appealUntil', { day: formatDate(appealUntil, language) })}
        </p>
        <ResultLines
          feedback={latest}
          scheme={scheme}
          measured={measured}
          rows={{ operation: listUnitRows, params }}
          renderAct={({ code, isShort }) =>
            isAppealed(code) ? (
              <p className="quiet" role="status">
                {t('results.appealed')}
              </p>
            ) : (
              isShort && appealUntil !== null && <AppealForm key={number} params={params} number={number} code={code} />
            )
          }
        />
        {state === 'TOLD' && post !== null && holds(post.role, 'decide:case', true) && (
          <AcceptResultButton params={params} number={number} />
        )}
      </section>
      <RectificationList items={result.mending} renderCase={renderCase} />
      {lastYear}
    </>
  )
}
