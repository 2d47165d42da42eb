/** 主题看板: each subject's key figures, trend, units and charts, as its module declares them. */
import { Button } from 'antd'
import type { ReactElement } from 'react'
import { useLocation } from 'wouter'
import type { Model, SubjectInfo } from '#contract/data/analytics'
import { defaultPeriod, trendPeriodOf } from '#contract/data/periods'
import type { Question } from '#contract/data/question'
import { createQuestion } from '../../../shared/data/analytics/questions.ts'
import { useAnswer } from '../../../shared/data/analytics/useAnswer.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { printView } from '../../../shared/print.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { useToday } from '../../ui/field/today.ts'
import { KeyFigures } from '../../ui/KeyFigures.tsx'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { AnswerBoundary } from './AnswerBoundary.tsx'
import { AnswerCard, ScopeTrail } from './AnswerView.tsx'
import { FigureTile } from './FigureTile.tsx'
import { parsePeriod, periodText } from './links.ts'
import { PeriodField } from './PeriodField.tsx'
import { WithModel } from './WithModel.tsx'

export const SubjectsPage = (): ReactElement => <WithModel>{(model) => <Subjects model={model} />}</WithModel>

/** Returns this page's path with some parameters changed. */
function pathWith(changes: Record<string, string | undefined>): string {
  const params = Object.entries({ ...Object.fromEntries(new URLSearchParams(location.search)), ...changes })
  return `/subjects?${new URLSearchParams(params.filter((entry): entry is [string, string] => entry[1] !== undefined)).toString()}`
}

function Subjects({ model: { subjects } }: { model: Model }): ReactElement {
  const t = useT()
  const chosen = useUrlState().get('subject') ?? 'members'
  const subject = subjects.find(({ key }) => key === chosen) ?? subjects[0]
  const links = subjects.map(({ key, label }) => ({ key, href: pathWith({ subject: key }), name: t(label), current: key === subject?.key }))
  return (
    <>
      <TabLinks isBar label={t('analytics.subject')} links={links} />
      <div className="page overview">{subject && <Dashboard key={subject.key} subject={subject} />}</div>
    </>
  )
}

function Dashboard({ subject: { key, isStock, metrics: all, dashboard } }: { subject: SubjectInfo }): ReactElement {
  const t = useT()
  const address = useUrlState()
  const [, navigate] = useLocation()
  const today = useToday()
  const [unitId, period = isStock ? 'THIS_MONTH' : defaultPeriod(today)] = [address.get('unit'), parsePeriod(address.get('period'))]
  const ask = (parts: Partial<Question>) => createQuestion({ subject: key, metrics: dashboard.metrics, period, unitId, ...parts })
  const totals = ask({ compare: ['lastYear', 'previous'] })
  const request = useAnswer(totals)
  const openUnit = (unit: string | undefined) => navigate(pathWith({ unit }))
  const main = dashboard.metrics.slice(0, 1)
  const name = all.filter((each) => main.includes(each.key)).map(({ label }) => t(label))[0]
  return (
    <>
      <div className="overview-scope">
        {request.data && <ScopeTrail answer={request.data} onOpenUnit={openUnit} />}
        {request.data && <span className="quiet">{t('analytics.updated', { time: dateTimeText(request.data.asOf) })}</span>}
        <PeriodField period={period} onPeriod={(next) => address.set({ period: periodText(next) })} />
        <Button onClick={printView}>{t('analytics.print')}</Button>
      </div>
      <AnswerBoundary request={request}>
        {(answer) => (
          <>
            {answer.isScopeReplaced && <p className="note">{t('analytics.scopeReplaced', { name: placeName(answer.trail[0]?.name) })}</p>}
            <KeyFigures isWide label={t('analytics.keyFigures')}>
              {answer.metrics.map((metric, n) => (
                <FigureTile key={metric.key} question={totals} answer={answer} metric={n} />
              ))}
            </KeyFigures>
            <div className="overview-columns">
              <AnswerCard
                title={t('analytics.trendOf', { name })}
                question={ask({
                  metrics: main,
                  dimensions: ['month'],
                  period: trendPeriodOf(period),
                  compare: ['lastYear'],
                  display: isStock ? 'LINE' : 'BAR',
                })}
              />
              <AnswerCard
                title={t('analytics.mapOf', { name })}
                question={ask({ metrics: main, dimensions: ['unit'], display: 'MAP' })}
                onOpenUnit={openUnit}
              />
              {dashboard.charts.map(({ title, dimensions, metrics }) => (
                <AnswerCard key={title.zh} title={t(title)} question={ask({ dimensions, metrics, display: 'BAR' })} />
              ))}
            </div>
            <AnswerCard
              title={t('analytics.byUnit')}
              question={ask({ dimensions: ['unit'], compare: ['lastYear', 'previous'] })}
              onOpenUnit={openUnit}
            />
          </>
        )}
      </AnswerBoundary>
    </>
  )
}
