import { fireEvent, screen, waitFor } from '@testing-library/dom'
import { expect, test } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import texts from '../../../shared/i18n/zh/console.json'
import { fill, setUpPages } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../navigation.ts'
import { pathTo } from '../urls.ts'

registerFeatures(features)
const { render } = setUpPages(<Console />, { console: texts })

const province = demoId('committee', '530000000000')
const hallsPath = pathTo(province, 'onlineHalls')
const listCards = (): HTMLElement[] => [...document.querySelectorAll<HTMLElement>('.cover-cards tr[data-id]:not([hidden])')]
const coverOf = (card: HTMLElement | undefined): HTMLImageElement => card?.querySelector('img') as HTMLImageElement

async function openCards(path: string): Promise<HTMLElement[]> {
  await render(`/console${path}`, '王海燕')
  await waitFor(() => expect(listCards().length).toBeGreaterThan(2))
  return listCards()
}

test.each([
  ['film', '/media', /\/api\//],
  ['hall', hallsPath, /\/api\/halls\/.*draft=true/],
  ['course', pathTo(province, 'study'), /\/api\/study\/packs\//],
])('a %s’s card shows its own picture', async (_kind, path, address) => {
  const [card] = await openCards(path)
  expect(coverOf(card).src).toMatch(address)
})

test('an illustration replaces a picture that does not load', async () => {
  const [card] = await openCards(hallsPath)
  fireEvent.error(coverOf(card))
  await waitFor(() => expect(coverOf(card).src).toContain('.svg'))
})

test('the search finds cards by their values, and not by their labels', async () => {
  await openCards(hallsPath)
  await fill('搜索关键词', '边境')
  await waitFor(() => expect(listCards().map((card) => card.querySelector('b')?.textContent)).toEqual(['一溪之隔：边境村寨展']))
  await fill('搜索关键词', '状态')
  await waitFor(() => expect(listCards()).toEqual([]))
})

test('arrow keys move along lines and columns, and Enter opens the card', async () => {
  const cards = await openCards(hallsPath)
  cards[0]?.parentElement?.style.setProperty('grid-template-columns', '200px 200px')
  cards[0]?.focus()
  const press = (key: string): number => {
    fireEvent.keyDown(document.activeElement as HTMLElement, { key })
    return cards.indexOf(document.activeElement as HTMLElement)
  }
  expect(['ArrowDown', 'ArrowUp', 'ArrowRight', 'ArrowUp', 'ArrowLeft'].map(press)).toEqual([2, 0, 1, 1, 0])
  press('Enter')
  await screen.findByText('打印二维码')
  expect(new URLSearchParams(location.search).get('hall')).toBe(cards[0]?.dataset['id'])
})
