/** A unit's own result. The unit can read it, download the letter, appeal an indicator or accept the result. */
import { type ReactNode, useState } from 'react'
import type { z } from 'zod'
import type { Assessment } from '#contract/appraisal/assessments'
import { openCase } from '#contract/core/cases'
import { acceptResult, getOwnResult, getOwnResultPaper, resultStates } from '#contract/appraisal/results'
import { holds } from '#contract/roles'
import { listUnitRows } from '#contract/appraisal/schemes'
import { callForFile, type Problem } from '../../../client.ts'
import { showDay } from '../../../dates.ts'
import { newId } from '../../../device.ts'
import { useLanguage, useT } from '../../../i18n.ts'
import { useAction, useOperation } from '../../../query.ts'
import { useSession } from '../../../session.tsx'
import { Failed, Loading } from '../../../states.tsx'
import { useFile } from '../../../download.ts'
import { Appeals, Lines, Outcome, type RenderCase, ToMend, type Whole, Words } from './Feedback.tsx'

type Params = {
  organisationId: string
  sessionId: string
}

const Refused = ({ problem }: { problem: Problem | null }) =>
  problem && (
    <p className="bad" role="alert">
      {problem.message}
    </p>
  )

function Appeal({ params: { organisationId, sessionId }, number, code }: { params: Params; number: number; code: string }) {
  const t = useT()
  const { run, busy, problem } = useAction(openCase)
  const [said, setSaid] = useState<{ caseId: string; grounds: string } | null>(null)
  if (said === null)
    return (
      <button type="button" className="text" onClick={() => setSaid({ caseId: newId(), grounds: '' })}>
        {t('results.appeal')}
      </button>
    )
  const { caseId, grounds } = said
  const body = { procedure: 'assessment-appeal', version: 1, answers: { about: { sessionId, number, code }, grounds } }
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        run({ params: { organisationId, caseId }, body }).catch(() => {})
      }}
    >
      <textarea
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- it appears because it was asked for
        autoFocus
        required
        rows={3}
        maxLength={2000}
        aria-label={t('results.grounds')}
        placeholder={t('results.grounds')}
        value={grounds}
        onChange={({ target }) => setSaid({ caseId, grounds: target.value })}
      />
      <p className="quiet">{t('results.appealMeans')}</p>
      <Refused problem={problem} />
      <div className="acts">
        <button type="submit" className="button" disabled={busy}>
          {t('results.sendAppeal')}
        </button>
        <button type="button" className="text" onClick={() => setSaid(null)}>
          {t('results.notNow')}
        </button>
      </div>
    </form>
  )
}

/** Asks for confirmation, because accepting ends the appeal period. */
function Accept({ params, number }: { params: Params; number: number }) {
  const t = useT()
  const { run, busy, problem } = useAction(acceptResult)
  const [isAsking, setAsking] = useState(false)
  if (!isAsking)
    return (
      <button type="button" className="button outline" onClick={() => setAsking(true)}>
        {t('results.accept')}
      </button>
    )
  return (
    <div className="inset" role="group" aria-label={t('results.accept')}>
      <p role="alert">{t('results.acceptMeans')}</p>
      <Refused problem={problem} />
      <div className="acts">
        <button type="button" className="button" disabled={busy} onClick={() => void run({ params, body: { number } }).catch(() => {})}>
          {t('results.acceptNow')}
        </button>
        <button type="button" className="text" onClick={() => setAsking(false)}>
          {t('results.notNow')}
        </button>
      </div>
    </div>
  )
}

function Letters({ params, result: { versions } }: { params: Params; result: Whole }) {
  const t = useT()
  const { take, taking, problem } = useFile((number: number) => callForFile(getOwnResultPaper, { params, query: { number } }))
  return (
    <div className="acts">
      {versions.map(({ number }, n) => (
        <button key={number} type="button" className="text" disabled={taking === number} onClick={() => take(number)}>
          {t(n === 0 ? 'results.letter' : 'results.earlier', { number })}
        </button>
      ))}
      <Refused problem={problem} />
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
  const [told] = result.versions
  const lastYear = <ToMend items={result.lastYear} ofLastYear renderCase={renderCase} />
  if (told === undefined)
    return (
      <>
        {lastYear}
        {children}
      </>
    )
  const { number } = told
  const isAppealed = (code: string) =>
    appeals.some((each) => each.code === code && (each.state === 'ASKED' || (each.number === number && each.state !== 'WITHDRAWN')))
  return (
    <>
      <section className={state === 'TOLD' ? 'card wait-edge' : 'card'} aria-label={t('results.title')}>
        <h2>{t('results.title')}</h2>
        <Outcome feedback={told} scheme={scheme}>
          <span className="tag">{t(resultStates.words[state])}</span>
        </Outcome>
        {(state === 'REOPENED' || state === 'CHANGED') && <p className="wait">{t('results.again')}</p>}
        <Words feedback={told} />
        <Letters params={params} result={result} />
      </section>
      <Appeals result={result} renderCase={renderCase} />
      <section className="card" aria-label={t('results.lines')}>
        <h2>{t('results.lines')}</h2>
        <p className="quiet">
          {appealUntil === null ? t('results.opens') : t('results.appealUntil', { day: showDay(appealUntil, language) })}
        </p>
        <Lines
          feedback={told}
          scheme={scheme}
          measured={measured}
          rows={{ operation: listUnitRows, params }}
          renderAct={({ code, isShort }) =>
            isAppealed(code) ? (
              <p className="quiet" role="status">
                {t('results.appealed')}
              </p>
            ) : (
              isShort && appealUntil !== null && <Appeal key={number} params={params} number={number} code={code} />
            )
          }
        />
        {state === 'TOLD' && post !== null && holds(post.role, 'decide:case', true) && <Accept params={params} number={number} />}
      </section>
      <ToMend items={result.mending} renderCase={renderCase} />
      {lastYear}
    </>
  )
}
