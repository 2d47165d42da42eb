/** Reads every registered figure that one viewer can see: on tiles and boards, in the data centre, in its export and in the linked list. */
import { expect, vi } from 'vitest'
import { listAssessments } from '#contract/appraisal/assessments'
import { listProgress } from '#contract/appraisal/sessions'
import { type BoardChart, getBoard } from '#contract/command/boards'
import { getCommandDesk, listIncidents } from '#contract/command/incidents'
import { listCases } from '#contract/core/cases'
import { answerQuestion, exportAnswer, getModel, locateRecords } from '#contract/data/analytics'
import { toChartData } from '#contract/data/chartData'
import { type DashboardPeriod, relativePeriods } from '#contract/data/periods'
import { questionLimits } from '#contract/data/question'
import { listMembers } from '#contract/directory/members'
import { searchOrganisations } from '#contract/directory/organisations'
import type { Operation } from '#contract/operation'
import { countDuties } from '#contract/party-life/supervision'
import { dutyGroups } from '#contract/party-life/duties'
import { listFloating } from '#contract/party-life/floating'
import { listGatherings } from '#contract/party-life/meetings'
import { listLedgers } from '#contract/party-life/study'
import * as declared from '#contract/portal/measures'
import { countCases, getGovernance, getGovernanceTrend, getOverview } from '#contract/portal/overview'
import { listReports } from '#contract/public-services/dispatch'
import { dayOf } from '#rules'
import { readSheetCells } from '../drivers/statistics.ts'
import type { Desk } from '../fixtures/offices.ts'

export interface Reading {
  /** The period and the name, such as `本月 主题党日`. Readings with the same text must have the same value. */
  figure: string
  source: 'tile' | 'board' | 'chart' | 'data centre' | 'export' | 'list'
  value: number | null
}

/** Names may differ in their measure word, as in 党员 and 党员数, and in nothing else. */
const identify = (period: string, name: string) =>
  `${period} ${name.replaceAll(/本月|随手拍(?=(本月)?重复)|(办件|件数|次数|场次|人次|数)$/g, '')}`

const toReadings = (source: Reading['source'], values: Record<string, number | null>): Reading[] =>
  Object.entries(values).map(([figure, value]) => ({ figure, source, value }))

/** Pages through a list, and counts its rows or adds up one of their fields. */
async function sumList({ person }: Desk, { operation, params, query, adds }: declared.Records): Promise<number> {
  let sum = 0
  for (let cursor: string | null | undefined; cursor !== null;) {
    const page = await person.call(operation, { params, query: { ...query, cursor } as never })
    const { items, next } = page as { items: Record<string, number>[]; next: string | null }
    for (const row of items) sum += adds === undefined ? 1 : (row[adds] ?? Number.NaN)
    cursor = next
  }
  return sum
}

/** The operation behind each console list that a figure links to. The page passes its query string on. */
const listOperations: Record<string, Operation> = {
  cases: listCases,
  floating: listFloating,
  gatherings: listGatherings,
  incidents: listIncidents,
  members: listMembers,
  organisations: searchOrganisations,
  reports: listReports,
}

/** Metrics that add up a field of the listed rows. */
const summedFields = new Set(['expected', 'present'])

/** @returns no reading if the link does not lead to a list of records */
async function readLinkedList(desk: Desk, figure: string, metricKey: string, href: string): Promise<Reading[]> {
  const [path = '', search] = href.split('?')
  const operation = listOperations[path.split('/').at(-1) ?? '']
  if (operation === undefined) return []
  const { at, ...query } = Object.fromEntries(new URLSearchParams(search?.replace('view=list', '')))
  const params = { organisationId: at ?? /\/o\/([\w-]+)/.exec(path)?.[1] ?? desk.organisationId }
  if (operation === searchOrganisations) query['under'] = params.organisationId
  const value = await sumList(desk, { operation, params, query, ...(summedFields.has(metricKey) && { adds: metricKey }) })
  return [{ figure, source: 'list', value }]
}

/** Reads the tiles of 党建概览 with their lists. */
export async function readPartyTiles(desk: Desk): Promise<Reading[]> {
  const { person, organisationId } = desk
  const { measures, month } = await person.call(getOverview, { params: { organisationId } })
  const readings: Reading[] = []
  for (const name of declared.measureNames) {
    const { span, words, lists } = declared.measures[name]
    const figure = identify({ now: '当前', month: '本月', day: '今日' }[span], words.zh)
    if (measures[name] !== null) readings.push({ figure, source: 'tile', value: measures[name] })
    readings.push({ figure, source: 'list', value: await sumList(desk, lists({ organisationId, month, day: dayOf(new Date()) })) })
  }
  return readings
}

/** Reads the tiles of 治理概览 and 服务概览, and the report counts of the workbench. */
export async function readAreaTiles({ person, organisationId }: Desk): Promise<Reading[]> {
  const params = { organisationId }
  const { systems, reports } = await person.call(getGovernance, { params })
  const workbench = (await person.call(countCases, { params })).reports?.figures
  const cases = systems.find(({ code }) => code === declared.residentSystem)?.figures
  const community = systems.find(({ code }) => code === 'community')?.figures
  const tile = (name: string, value: number | null = null): Reading => ({
    figure: identify(name.includes('本月') ? '本月' : '当前', name),
    source: 'tile',
    value,
  })
  return [
    ...(['open', 'opened', 'closed'] as const).map((name) => tile(`共建议事${declared.caseMeasures[name].words.zh}`, community?.[name])),
    ...declared.caseMeasureNames.map((name) => tile(declared.caseMeasures[name].words.zh, cases?.[name])),
    ...[reports, workbench].flatMap((counts) =>
      declared.reportMeasureNames.map((name) => tile(`随手拍${declared.reportMeasures[name].words.zh}`, counts?.[name])),
    ),
  ]
}

/** Reads the tiles of 值班台. */
export async function readDutyDesk({ person }: Desk): Promise<Reading[]> {
  const { figures } = await person.call(getCommandDesk)
  return toReadings('tile', {
    '当前 在办事件': figures.open,
    '当前 超时事件': figures.overdue,
    '本月 接报事件': figures.receivedThisMonth,
    '本月 办结事件': figures.closedThisMonth,
    '本月 签收用时': figures.minutesToAcknowledge,
    '本月 办结用时': figures.minutesToClose,
  })
}

/** Adds up the study ledgers, which only each branch's secretary may read. */
export async function readLedgers(secretaries: readonly Desk[]): Promise<Reading[]> {
  const ledgers = await Promise.all(
    secretaries.map(({ person, organisationId }) => person.call(listLedgers, { params: { organisationId } })),
  )
  const learners = ledgers.flatMap(({ items }) => items).filter(({ gatherings, classes }) => gatherings + classes > 0)
  return toReadings('list', {
    '本年 学时': learners.reduce((sum, { learning }) => sum + learning.tenths, 0) / 10,
    '本年 参学': learners.reduce((sum, { gatherings, classes }) => sum + gatherings + classes, 0),
    '本年 参学党员': learners.length,
  })
}

/** Counts the rows of 考核进度 in the office's latest assessment. */
export async function readAssessmentProgress({ person, organisationId }: Desk): Promise<Reading[]> {
  const { items } = await person.call(listAssessments, { params: { organisationId } })
  const { items: sessions } = await person.call(listProgress, { params: { organisationId, assessmentId: items[0]?.id ?? '' } })
  return toReadings('list', {
    [`${items[0]?.year}年度 被考核单位`]: sessions.length,
    [`${items[0]?.year}年度 已排日程`]: sessions.filter(({ startsAt }) => startsAt !== null).length,
  })
}

/** Names a month's point as the tile of that month is named. */
const nameMonth = (month: string) => (month === dayOf(new Date()).slice(0, 7) ? '本月' : month)

/** Reads what a chart draws: each month of a trend, or the sum of a ring. A gap stands for no records. */
function readChart({ answer, display }: BoardChart, period: string): Reading[] {
  if (answer === null) return []
  const { kind, series } = toChartData(answer, display, 'zh')
  const months = answer.dimensions[0]?.key === 'month' ? answer.dimensions[0].values : []
  return series.flatMap(({ values, texts }, n): Reading[] => {
    const { label, isAdditive } = answer.metrics[n] ?? expect.unreachable()
    const read = (name: string, value: number | null): Reading => ({ figure: identify(name, label.zh), source: 'chart', value })
    if (kind !== 'PIE')
      return months.flatMap(({ key }, m) => (texts[m] === '*' ? [] : read(nameMonth(key), values[m] ?? (isAdditive ? 0 : null))))
    return texts.includes('*')
      ? []
      : [
          read(
            answer.isStock ? '当前' : period,
            values.reduce((sum: number, value) => sum + (value ?? 0), 0),
          ),
        ]
  })
}

/** Reads the figures and charts of all boards in their own periods and in requested ones, and the lists behind their counts. */
export async function readBoards(desk: Desk): Promise<Reading[]> {
  const readings: Reading[] = []
  for (const { key: board } of (await desk.person.call(getBoard)).boards)
    for (const period of [undefined, 'THIS_MONTH', 'THIS_YEAR', 'LAST_YEAR'] as const) {
      const readComplete = async () => {
        const read = await desk.person.call(getBoard, { query: { board, period } })
        return read.figures.every(({ asOf }) => asOf !== null) && read.charts.every(({ isPending }) => !isPending) && read
      }
      const { figures, charts, period: followed } = await vi.waitUntil(readComplete, { timeout: 60_000 })
      if (followed !== undefined) readings.push(...charts.flatMap((chart) => readChart(chart, relativePeriods.words[followed].zh)))
      for (const { metric, period: label, value, isHidden, href } of figures) {
        const figure = identify(label.zh, metric.label.zh)
        if (!isHidden) readings.push({ figure, source: 'board', value })
        if (href !== null && metric.format === 'count') readings.push(...(await readLinkedList(desk, figure, metric.key, href)))
      }
    }
  return readings
}

/** Reads the overviews' tiles for this year and last year, and the points of their trends. */
export async function readOverviewPeriods({ person, organisationId }: Desk): Promise<Reading[]> {
  const params = { organisationId }
  const readings: Reading[] = []
  for (const period of ['THIS_YEAR', 'LAST_YEAR'] as const) {
    const name = relativePeriods.words[period].zh
    const { measures, rates } = await person.call(getOverview, { params, query: { period } })
    const { systems, reports } = await person.call(getGovernance, { params, query: { period } })
    const cases = systems.find(({ code }) => code === declared.residentSystem)?.figures
    const incidents = systems.find(({ code }) => code === 'command')?.figures
    const values = {
      组织生活: measures.gatherings,
      参会率: rates.attendance?.value,
      受理: cases?.opened,
      办结: cases?.closed,
      接报事件: incidents?.opened,
      随手拍接收: reports?.received,
    }
    for (const [figure, value = null] of Object.entries(values)) readings.push({ figure: `${name} ${figure}`, source: 'tile', value })
  }
  for (const { month, systems, reports } of (await person.call(getGovernanceTrend, { params })).series) {
    const name = nameMonth(month)
    readings.push(
      ...toReadings('chart', { [`${name} 受理`]: systems[declared.residentSystem]?.opened ?? 0, [`${name} 随手拍接收`]: reports }),
    )
  }
  return readings
}

/** Reads each month's completion as the party overview draws it, and as the duty list of that month counts it. */
export async function readCompletion({ person, organisationId }: Desk): Promise<Reading[]> {
  const params = { organisationId }
  const readings: Reading[] = []
  for (const { month, rates } of (await person.call(getOverview, { params })).series) {
    const { items } = await person.call(countDuties, { params, query: { endsIn: month, reach: 'below' } })
    const sumOf = (states: readonly string[]) => items.reduce((sum, { state, count }) => sum + (states.includes(state) ? count : 0), 0)
    const [figure, share] = nameMonth(month) === '本月' ? ['本月 进度', rates.progress] : [`${month} 完成率`, rates.completion]
    const listed = sumOf(dutyGroups.ASKED) === 0 ? null : sumOf(dutyGroups.DONE) / sumOf(dutyGroups.ASKED)
    readings.push({ figure, source: 'chart', value: share?.value ?? null }, { figure, source: 'list', value: listed })
  }
  return readings
}

/** Reads each month of every subject that counts events, to compare the charts with. */
export async function readMonths({ person }: Desk): Promise<Reading[]> {
  const readings: Reading[] = []
  for (const { key: subject, metrics: all } of (await person.call(getModel)).subjects.filter(({ isStock }) => !isStock)) {
    const keys = all.slice(0, questionLimits.metrics).map(({ key }) => key)
    const { metrics, rows } = await person.call(answerQuestion, {
      body: { question: { subject, metrics: keys, dimensions: ['month'], period: 'LAST_12_MONTHS' } },
    })
    for (const {
      keys: [month],
      figures,
    } of rows)
      for (const [n, { value, isHidden }] of figures.entries())
        if (month && !isHidden)
          readings.push({ figure: identify(nameMonth(month), metrics[n]?.label.zh ?? ''), source: 'data centre', value })
  }
  return readings
}

async function readQuestion(desk: Desk, question: { subject: string; metrics: string[]; period: DashboardPeriod }): Promise<Reading[]> {
  const { metrics, rows, isStock } = await desk.person.call(answerQuestion, { body: { question } })
  const [, cells = []] = await readSheetCells((await desk.person.ask(exportAnswer, { body: { question } })).body)
  const readings: Reading[] = []
  for (const [n, { key, label, format }] of metrics.entries()) {
    const { value = null, isHidden } = rows[0]?.figures[n] ?? {}
    if (isHidden) continue
    const figure = identify(isStock ? '当前' : relativePeriods.words[question.period].zh, label.zh)
    readings.push({ figure, source: 'data centre', value })
    readings.push({ figure, source: 'export', value: cells[n] === '暂无数据' ? null : Number(cells[n]) })
    if (format !== 'count') continue
    // With `ignored`, the page says why the list differs.
    const { href, ignored } = await desk.person.call(locateRecords, { body: { question: { ...question, metrics: [key] } } })
    if (href === null || ignored.length > 0) continue
    const listed = await readLinkedList(desk, figure, key, href)
    if (listed.length === 0) throw new Error(`Add the list behind ${href} to listOperations.`)
    readings.push(...listed)
  }
  return readings
}

/** Reads every metric of every subject for this month, this year and last year, with its export and its list. The facts must be built. */
export async function readDataCentre(desk: Desk): Promise<Reading[]> {
  const readings: Reading[] = []
  for (const { key: subject, metrics, isStock } of (await desk.person.call(getModel)).subjects)
    for (const period of isStock ? (['THIS_MONTH'] as const) : (['THIS_MONTH', 'THIS_YEAR', 'LAST_YEAR'] as const))
      for (let n = 0; n < metrics.length; n += questionLimits.metrics) {
        const keys = metrics.slice(n, n + questionLimits.metrics).map(({ key }) => key)
        readings.push(...(await readQuestion(desk, { subject, metrics: keys, period })))
      }
  return readings
}
