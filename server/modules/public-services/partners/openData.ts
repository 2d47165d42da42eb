/** Open data on public reports: CSV, GeoJSON, a data dictionary and RSS feeds. */
import { setImmediate as others } from 'node:timers/promises'
import { csvDialects, toCsv, toCsvLines } from '#contract/csv'
import { actsAsCounty } from '#modules/directory/areas'
import { numberInParts } from '#contract/core/cases'
import * as contract from '#contract/public-services/partners'
import { handle, type RouteHandler, sql } from '#platform'
import { findProcedure } from '#procedures/definitions'
import { categories, categoryOf } from '#procedures/reports'
import { isOfMonth, isShownIn, type PublicReport, readPublic } from '#modules/public-services/reports'
import { startOfDay } from './open311Public.ts'
import { buildXml } from './xml.ts'

/** Far more than a county has in a month. */
const maxRows = 100_000
const maxFeedItems = 50

/** The files and their dictionary are made from this one list. */
const columns: [name: string, of: (report: PublicReport) => string | number | null, zh: string, en: string][] = [
  [
    'number',
    (r) => numberInParts(r.number),
    '编号；不含不予受理、转办、重复和撤回件',
    'Report number; excludes rejected, referred, merged and withdrawn reports',
  ],
  ['made_on', (r) => r.madeOn, '反映日期，北京时间', 'Date reported, Asia/Shanghai'],
  ['category', (r) => r.category, '类别代码', 'Category code'],
  ['category_name', (r) => categoryOf(r.category).words.zh, '类别', 'Category name in Chinese'],
  ['state', (r) => r.state, '下载时的状态代码', 'Status code at download'],
  ['is_open', (r) => Number(r.isOpen), '1：在办；0：已结案', '1: open; 0: closed'],
  [
    'area',
    (r) => r.areaName,
    '村（社区）；不足5件的仅显示乡镇',
    'Village or community; the township for a village with under five reports',
  ],
  ['east', (r) => r.spot?.[0] ?? null, '东经，约200米精度，仅城镇社区', 'Longitude, to about 200 metres, urban areas only'],
  ['north', (r) => r.spot?.[1] ?? null, '北纬，精度同上', 'Latitude, same precision'],
  ['unit', (r) => r.unitName, '承办单位，可能为空', 'Assigned unit; may be empty'],
  ['others', (r) => r.others, '“我也遇到”的次数', '“Me too” count'],
  ['summary', (r) => r.summary, '受理中心审核后公开的文字', 'Text approved for publication by the intake centre'],
]

const csvType = 'text/csv; charset=utf-8'
const { openData: dialect } = csvDialects

const names = columns.map(([name]) => name)
const valuesOf = (report: PublicReport) => columns.map(([, of]) => of(report))
const cellsOf = (report: PublicReport) => Object.fromEntries(columns.map(([name, of]) => [name, of(report)]))
const featureOf = (report: PublicReport) => ({
  type: 'Feature',
  geometry: report.spot && { type: 'Point', coordinates: report.spot },
  properties: cellsOf(report),
})

/** Feed readers treat the description as HTML, so it is escaped a second time. */
const toFeedItem = (report: PublicReport, link: string, language: 'zh' | 'en') => ({
  title: [categoryOf(report.category).words[language], report.areaName, report.stateWords[language]].join(' · '),
  link: `${link}#${report.id}`,
  description: report.summary.replaceAll('&', '&amp;').replaceAll('<', '&lt;'),
  guid: { '@_isPermaLink': 'false', '#text': `urn:uuid:${report.id}` },
  pubDate: new Date(startOfDay(report.madeOn)).toUTCString(),
})

/** Serializes rows in batches and yields to other requests in between. A large county's month takes half a second. */
async function serializeInBatches<T>(rows: readonly PublicReport[], write: (batch: PublicReport[]) => T): Promise<T[]> {
  const written: T[] = []
  for (let n = 0; n < rows.length; n += 100) written.push(await others(write(rows.slice(n, n + 100))))
  return written
}

export const openDataRoutes: RouteHandler[] = [
  handle(
    contract.getOpenData,
    async (ctx, { params: { county, month, ending }, answer }) => {
      await ctx.get(sql`select from areas.area where code = ${`${county}000000`} and ${actsAsCounty('area')}`)
      const rows = await readPublic(ctx, sql`r.county = ${county} and ${isOfMonth(ctx, month)}`, maxRows)
      const name = `reports-${county}-${month}.${ending}`
      if (ending === 'csv') {
        const lines = await serializeInBatches(rows, (batch) => Buffer.from(toCsvLines(batch.map(valuesOf), dialect)))
        return answer.bytes(Buffer.concat([Buffer.from(toCsv([names], dialect)), ...lines]), csvType, name)
      }
      const features = await serializeInBatches(rows, (batch) => batch.map((report) => JSON.stringify(featureOf(report))).join())
      answer.bytes(Buffer.from(`{"type":"FeatureCollection","features":[${features.join()}]}`), 'application/geo+json', name)
    },
    { atOnce: 1, mostWaiting: 50 },
  ),
  handle(contract.getOpenDictionary, async (_ctx, { answer }) => {
    const rows = [
      ...columns.map(([column, , zh, en]) => ({ column, code: '', zh, en })),
      ...categories.map(({ code, words }) => ({ column: 'category', code, ...words })),
      ...Object.entries(findProcedure('report')?.states ?? {}).map(([code, { words }]) => ({ column: 'state', code, ...words })),
    ]
    const lines = rows.map(({ column, code, zh, en }) => [column, code, zh, en])
    answer.bytes(Buffer.from(toCsv([['column', 'code', 'zh', 'en'], ...lines], dialect)), csvType, 'reports-dictionary.csv')
  }),
  handle(contract.getReportFeed, async (ctx, { params: { code }, origin, answer, caller: { language } }) => {
    const { name } = await ctx.get(sql<{ name: string }>`
      select short_name as name from areas.area where code = ${code} and level in ('COUNTY', 'TOWNSHIP', 'VILLAGE')`)
    const [title, link] = [
      { zh: `${name}的随手拍`, en: `Reports in ${name}` }[language],
      `${origin}/nearby?area=${code}&name=${encodeURIComponent(name)}`,
    ]
    const item = (await readPublic(ctx, isShownIn(code), maxFeedItems)).map((report) => toFeedItem(report, link, language))
    const rss = { '@_version': '2.0', channel: { title, link, description: title, language, item } }
    answer.bytes(Buffer.from(buildXml({ rss })), 'application/rss+xml; charset=utf-8')
  }),
]
