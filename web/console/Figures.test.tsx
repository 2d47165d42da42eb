/** A figure opens the rows that it counts, or says why this user may not see them. */
import { createRoot } from 'react-dom/client'
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { listCases } from '#contract/core/cases'
import { getOverview } from '#contract/portal/overview'
import { getTalentOverview } from '#contract/public-services/talents'
import { demoId } from '#modules/directory/organisations'
import { setClock } from '#platform'
import texts from '../shared/i18n/zh/console.json'
import { setUpPages, textsOf } from '../test/renderPages.tsx'
import { Console } from './Console.tsx'
import { features } from './features.ts'
import { PartyFigures } from './portal/overview/PartyFigures.tsx'
import { registerFeatures } from './ui/navigation.ts'

// The simulated DOM cannot draw.
vi.mock('../shared/chart/TrendChart.tsx', () => ({ TrendChart: () => null }))
vi.mock('../shared/directory/maps/MapView.tsx', () => ({ MapView: () => null }))

registerFeatures(features)
const { render, signInApi } = setUpPages(<Console />, { console: texts })

const hrefOf = (text: string) => [...document.querySelectorAll('a')].find(({ textContent }) => textContent.includes(text))?.href

test.each([
  ['governance-overview', '全县明细仅限县级受理中心'],
  ['reports', '全县明细仅限县级受理中心'],
  ['services-overview', '明细仅限经办的政府机构'],
  ['cases', '不含“服务概览”统计的群众办件'],
])('/%s tells a county committee why it cannot list the area’s records', async (page, reason) => {
  await render(`/console/${page}`, '杨志强')
  await expect.poll(() => textsOf('.note').join()).toContain(reason)
})

test.each([
  ['services-overview', 'services/532530000000'],
  [`o/${demoId('committee', '532530102000')}/overview`, 'party/532530102000'],
])('/%s opens its board in the chosen period', async (page, board) => {
  await render(`/console/${page}?period=LAST_YEAR`, '杨志强')
  await expect.poll(() => hrefOf('打开大屏')).toContain(`/screen/boards/${board}?period=LAST_YEAR`)
})

test.each([
  ['THIS_MONTH', true],
  ['THIS_YEAR', false],
] as const)('when the period is one month long, %s compares with last month: %s', async (period, compares) => {
  const person = await signInApi('杨志强', 'ORG_DEPARTMENT')
  const overview = await person.call(getOverview, {
    params: { organisationId: demoId('committee', '532530000000') },
    query: { period: 'THIS_MONTH' },
  })
  const sameDay = { day: '2026-12-03', gatherings: 35, expected: 0, present: 0, dutiesMet: 0, duties: 0, rates: overview.rates }
  const container = document.createElement('div')
  const root = createRoot(container)
  onTestFinished(() => root.unmount())
  root.render(<PartyFigures overview={{ ...overview, sameDay }} period={period} />)
  await expect.poll(() => container.textContent).toContain('参会率')
  expect(container.textContent.includes('上月同期')).toBe(compares)
})

test('the dues of a year before the books began are no data, and not 0', async () => {
  await render(`/console/o/${demoId('committee', '532530102000')}/dues?year=${new Date().getFullYear() - 4}`, '杨志强')
  await expect.poll(() => textsOf('.key-figures [data-empty]').length).toBe(3)
  await expect.poll(() => textsOf('.dues-summary tr[data-id]').length).toBeGreaterThan(1)
  expect(textsOf('.dues-summary').join()).not.toContain('0.00')
})

test('the list of warnings names the state of each duty', async () => {
  await render(`/console/o/${demoId('committee', '532530102000')}/duties?view=help`, '杨志强')
  await expect.poll(() => textsOf('tr[data-id] > :nth-child(4)')).toEqual(expect.arrayContaining(['逾期', '即将到期']))
})

test('the case list counts one named group of procedures, never the sum of all', async () => {
  await render('/console/cases', '杨志强')
  await expect.poll(() => hrefOf('本月受理')).toContain('system=')
})

test('the party tiles link to their own members and confirmed meetings', async () => {
  await render('/console', '杨志强')
  await expect.poll(() => hrefOf('正式党员')).toContain('stage=MEMBER&membership=NORMAL')
  expect(hrefOf('本月组织生活')).toMatch(/heldIn=\d{4}-\d\d&state=ON_RECORD/)
})

test('each case figure of the talent overview opens as many rows as it counts', async () => {
  await render('/console/talent-overview', '杨志强')
  await expect.poll(() => hrefOf('本年专家服务')).toBeDefined()
  const person = await signInApi('杨志强', 'ORG_DEPARTMENT')
  const params = { organisationId: demoId('committee', '532530000000') }
  const figures = await person.call(getTalentOverview, { params })
  for (const [name, procedure, count] of [
    ['在办项目申报', 'talent-programme', figures.openApplications],
    ['待落实人才需求', 'talent-need', figures.openNeeds],
    ['本年专家服务', 'expert-visit', figures.visitsThisYear],
  ] as const) {
    const filter = Object.fromEntries(new URL(hrefOf(name) ?? '').searchParams)
    const { items } = await person.call(listCases, { params, query: { ...filter, view: 'all', below: 'yes', procedure } })
    expect([filter['closed'], items.length], name).toEqual([expect.any(String), count])
  }
})

test('the workbench names the part of the area that it counts, and says why reports do not open', async () => {
  await render('/console', '杨志强')
  await expect.poll(() => textsOf('.today-figures h3')).toContain('培训（党组织受理）')
  expect(textsOf('.today-figures + p').join()).toContain('全县明细仅限县级受理中心')
})

// Last, because it advances the clock past the demo's records.
describe('in a month without records', () => {
  beforeAll(() => setClock(new Date(`${new Date().getFullYear() + 1}-06-15T10:00+08:00`)))

  test.each([
    [`o/${demoId('committee', '532530000000')}/overview`, '组织生活（场）'],
    ['services-overview', '受理（件）'],
  ])('the table of %s has no zeros under its empty key figure', async (page, column) => {
    await render(`/console/${page}?period=THIS_MONTH`, '杨志强')
    await expect.poll(() => textsOf('main').join()).toContain('下级情况')
    expect(textsOf('.key-figures [data-empty]')).not.toEqual([])
    const index = textsOf('.overview-panel thead th').findIndex((title) => title.includes(column))
    expect([...new Set(textsOf(`.overview-panel tr[data-row-key] > :nth-child(${index + 1})`))]).toEqual(['—'])
  })
})
