/** 数据总览, the first page of the data centre: totals with their trends, the user's pinned analyses, member structure and data quality. */
import type { ReactElement } from 'react'
import { Link, useLocation } from 'wouter'
import { listAnalyses, listCatalogue, type Model, type SubjectInfo } from '#contract/data/analytics'
import { toChartData } from '#contract/data/chartData'
import { getQualitySummary, ruleKinds } from '#contract/data/quality'
import { Sparkline } from '../../../shared/chart/Sparkline.tsx'
import { createQuestion } from '../../../shared/data/analytics/questions.ts'
import { useAnswer } from '../../../shared/data/analytics/useAnswer.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Panel } from '../../portal/overview/panels.tsx'
import { FigureCard, KeyFigures } from '../../ui/KeyFigures.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { pathTo } from '../../ui/urls.ts'
import { AnswerBoundary } from './AnswerBoundary.tsx'
import { AnswerCard } from './AnswerView.tsx'
import { AskBox } from './AskBox.tsx'
import { FigureTile } from './FigureTile.tsx'
import { WithModel } from './WithModel.tsx'

export const DataOverviewPage = (): ReactElement => <WithModel>{(model) => <Overview model={model} />}</WithModel>

function Overview({ model: { subjects } }: { model: Model }): ReactElement {
  const t = useT()
  const [, navigate] = useLocation()
  const isParty = usePermission()('read:overview')
  const pinned = useOperation(listAnalyses, { query: { pinnedTo: 'DASHBOARD' } }).data?.items ?? []
  const featured = subjects.find(({ key }) => key === 'members') ?? subjects[0]
  return (
    <div className="page overview">
      <AskBox onAsk={(ask) => navigate(`/analysis?${new URLSearchParams({ ask }).toString()}`)} />
      <KeyFigures isWide label={t('analytics.keyFigures')}>
        {subjects
          .filter(({ isSecondary }) => !isSecondary)
          .map((subject) => (
            <SubjectTile key={subject.key} subject={subject} />
          ))}
      </KeyFigures>
      {pinned.length > 0 && (
        <section className="unframed" aria-label={t('analytics.myDashboard')}>
          <div className="overview-columns">
            {pinned.map(({ id, title, question }) => (
              <AnswerCard key={id} title={title} question={question} analysisId={id} />
            ))}
          </div>
        </section>
      )}
      <div className="overview-columns">
        {featured?.dashboard.charts.slice(0, 2).map(({ title, dimensions, metrics }) => (
          <AnswerCard
            key={title.zh}
            title={t(title)}
            question={createQuestion({ subject: featured.key, dimensions, metrics, display: 'BAR' })}
          />
        ))}
        {isParty && <QualityPanel />}
        <CataloguePanel subjects={subjects} />
      </div>
    </div>
  )
}

function SubjectTile({ subject: { key, label, isStock, dashboard } }: { subject: SubjectInfo }): ReactElement {
  const t = useT()
  const question = createQuestion({
    subject: key,
    metrics: dashboard.metrics.slice(0, 1),
    dimensions: ['month'],
    period: 'LAST_12_MONTHS',
    compare: ['lastYear'],
  })
  const request = useAnswer(question)
  const { data: answer } = request
  if (answer === undefined)
    return (
      <FigureCard title={t(label)} value={null}>
        <AnswerBoundary request={request}>{() => null}</AnswerBoundary>
      </FigureCard>
    )
  const { series, isLastRunning = false } = toChartData(answer, 'LINE', 'zh')
  return (
    <FigureTile question={question} answer={answer} metric={0}>
      <Sparkline values={series[0]?.values ?? []} isLastRunning={isLastRunning} />
      <p className="tile-footer">
        <span className="quiet">{t(isStock ? 'analytics.now' : 'analytics.lastTwelve')}</span>
        <Link href={`/subjects?subject=${key}`}>{t(label)}</Link>
      </p>
    </FigureTile>
  )
}

function QualityPanel(): ReactElement {
  const t = useT()
  const organisationId = useSession().post?.organisationId ?? ''
  const rules = useOperation(getQualitySummary, { params: { organisationId } }).data?.items
  const countOf = (kind: string) => rules?.reduce((sum, rule) => sum + (rule.kind === kind ? rule.open : 0), 0)
  return (
    <Panel title={t('analytics.qualityTitle')}>
      <DescriptionList facts={ruleKinds.map((kind) => [t(ruleKinds.words[kind]), countOf(kind)])} />
      <Link href={pathTo(organisationId, 'quality')}>{t('analytics.openQuality')}</Link>
    </Panel>
  )
}

function CataloguePanel({ subjects }: Pick<Model, 'subjects'>): ReactElement {
  const t = useT()
  const tables = useOperation(listCatalogue, {}, { staleTime: Infinity }).data?.items
  return (
    <Panel title={t('analytics.catalogue.title')}>
      <DescriptionList
        facts={[
          [t('analytics.subject'), subjects.length],
          [t('analytics.metrics'), subjects.flatMap(({ metrics }) => metrics).length],
          [t('analytics.catalogue.tables'), tables?.length],
          [t('analytics.catalogue.columns'), tables?.flatMap(({ columns }) => columns).length],
        ]}
      />
      <span className="buttons">
        <Link href="/metrics">{t('analytics.openMetrics')}</Link>
        <Link href="/data-catalogue">{t('analytics.openCatalogue')}</Link>
      </span>
    </Panel>
  )
}
