/** The board of the analyses that the unit has pinned (专题分析). Anyone in the room sees it, so small groups are always hidden. */
import type { ReactElement } from 'react'
import { type Analysis, listAnalyses } from '#contract/data/analytics'
import { describePeriod, figureLabels, hasHiddenFigures } from '#contract/data/figures'
import { AnswerChart } from '../../shared/data/analytics/AnswerChart.tsx'
import { useAnswer } from '../../shared/data/analytics/useAnswer.ts'
import { formatTime } from '../../shared/dates.ts'
import { useLanguage, useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import type { Post } from '../../shared/session.tsx'
import { Empty, Failed, Loading } from '../../shared/states.tsx'
import { BoardSwitcher } from '../BoardSwitcher.tsx'
import { ScreenHeader } from '../overview/ScreenHeader.tsx'
import { ScreenFooter } from '../ScreenFooter.tsx'
import '../../shared/data/analytics/translations.ts'
import './analyses.css'

const refetchMilliseconds = 10_000

export function AnalysesBoard({ post }: { post: Post }): ReactElement {
  const t = useT()
  const { data, error, dataUpdatedAt } = useOperation(
    listAnalyses,
    { query: { pinnedTo: 'SCREEN' } },
    { refetchInterval: refetchMilliseconds },
  )
  const placeholder = data ? <Empty text={t('charts.noPins')} /> : error ? <Failed problem={error} /> : <Loading />
  return (
    <div className="board">
      <ScreenHeader
        trail={[{ id: post.organisationId, name: post.organisationName }]}
        freshness={data ? { at: dataUpdatedAt, lagMilliseconds: 0, broken: error !== null } : null}
      >
        <BoardSwitcher post={post} organisationId={post.organisationId} shown="analyses" />
      </ScreenHeader>
      {data?.items.length ? (
        <main className="analyses-board" data-count={data.items.length}>
          {data.items.map((analysis) => (
            <AnalysisPanel key={analysis.id} analysis={analysis} />
          ))}
        </main>
      ) : (
        <main className="notice">{placeholder}</main>
      )}
      <ScreenFooter hint={false} />
    </div>
  )
}

function AnalysisPanel({ analysis: { title, question } }: { analysis: Analysis }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const { data: answer, error, progress } = useAnswer(question, true)
  return (
    <section aria-label={title}>
      <h2>{title}</h2>
      {answer === undefined ? (
        <p className="answer-none">{progress ?? error?.message ?? t('shared.loading')}</p>
      ) : (
        <>
          <AnswerChart answer={answer} display={question.display} />
          <p className="answer-note">
            {[
              answer.trail.at(-1)?.name,
              describePeriod(answer, language),
              t('screen.boards.updated', { time: formatTime(answer.asOf, language) }),
            ].join('　')}
            {hasHiddenFigures(answer) && ` ${t(figureLabels.hiddenNote)}`}
          </p>
        </>
      )}
    </section>
  )
}
