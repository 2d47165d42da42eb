/** Variations of the big screen's story that need no layout or colours. */
import { screen } from '@testing-library/dom'
import { expect, test } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import texts from '../shared/i18n/zh/screen.json'
import { click, press, pressKey, setUpPages, textsOf } from '../test/renderPages.tsx'
import { Screen } from './Screen.tsx'

const { render } = setUpPages(<Screen />, { screen: texts })
const renderProvince = () => render(`/screen/o/${demoId('committee', '530000000000')}`, '王海燕')

test('every figure opens a panel with its definition, calculation, scope, source, freshness and rows', async () => {
  await renderProvince()
  const counters = ['duties', 'gatherings', 'attendance']
  for (const figure of [...counters, 'branches', 'members', 'floating', 'todayGatherings', 'todaySignIns']) {
    await click(await screen.findByTestId(`${counters.includes(figure) ? 'counter' : 'fact'}-${figure}`))
    const panel = `[data-opening="${figure}"]`
    await expect.poll(() => textsOf(`${panel} .rows`), { message: figure }).not.toEqual([])
    for (const term of ['指标说明', '计算方式', '统计范围', '数据来源', '更新时间'])
      expect(
        textsOf(`${panel} dt`).filter((text) => text.includes(term)),
        `${figure}: ${term}`,
      ).toHaveLength(1)
    pressKey('Escape')
    await expect.poll(() => textsOf(panel)).toEqual([])
  }
})

test('organisations are sorted by area, never by value', async () => {
  await renderProvince()
  await click(await screen.findByTestId('fact-members'))
  await expect.poll(() => textsOf('.opening-rows tbody tr').length).toBeGreaterThan(15)
  const names = textsOf('.opening-rows tbody th').flatMap((name) => /昆明|曲靖|玉溪|昭通|红河|迪庆/.exec(name)?.[0] ?? [])
  expect(names).toEqual(['昆明', '曲靖', '玉溪', '昭通', '红河', '迪庆'])
  expect(textsOf('th button, th[aria-sort]'), 'nothing sorts by value').toEqual([])
})

test('a board’s centre turns its pages, drills down and switches to the map', async () => {
  await render('/screen/boards/education', '王海燕')
  const nextPage = await screen.findByRole('button', { name: /下一页/ })
  const firstTitles = textsOf('.cover-panel strong')
  await click(nextPage)
  await expect.poll(() => textsOf('.cover-panel strong')).not.toEqual(firstTitles)
  await press('红河州')
  await screen.findByRole('button', { name: '金平县' })
  await press('下级分布')
  await screen.findByRole('region', { name: '党课分布' })
})

test('a finished period has no time, and a current total has one', async () => {
  await render('/screen/boards/party?period=LAST_YEAR', '王海燕')
  await expect.poll(() => textsOf('[data-figure=meetings] > small')).toEqual(['上年'])
  expect(textsOf('[data-figure=members] > small')[0]).toContain('当前 · 截至')
})

test('值班调度 opens as many incidents as it counts', async () => {
  await render('/screen/governance', '段永平')
  const figure = await screen.findByLabelText(/^值班调度 在办事件/)
  await click(figure)
  expect(Number(figure.textContent)).toBeGreaterThan(0)
  await expect.poll(() => textsOf('.records tbody tr').length).toBe(Number(figure.textContent))
})
