import { fireEvent, screen } from '@testing-library/dom'
import { expect, test } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import texts from '../../../shared/i18n/zh/console.json'
import { click, pressKey, setUpPages, textsOf } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../navigation.ts'

registerFeatures(features)
const { render } = setUpPages(<Console />, { console: texts })

const path = `/console/o/${demoId('committee', '530000000000')}/questions`
const listStems = (): string[] => textsOf('tr[data-id] > :first-child')
const listHeadings = (): string[] => textsOf('.rows thead th')
const findHeading = async (name: string) => (await screen.findByText(name, { selector: 'th span' })).closest('th') as HTMLElement
const pinyin = new Intl.Collator('zh')
const isAscending = (stems: string[]) =>
  stems.length > 2 && stems.every((stem, n) => pinyin.compare(stems[n - 1]?.charAt(0) ?? '', stem.charAt(0)) <= 0)

test('a heading sorts up, down and back, keeps the focus, and the address follows', async () => {
  await render(path, '王海燕')
  const heading = await findHeading('题干')
  const usual = listStems()
  expect(isAscending(usual)).toBe(false)
  heading.focus()
  fireEvent.keyDown(heading, { key: 'Enter', keyCode: 13 })
  await expect.poll(() => isAscending(listStems())).toBe(true)
  expect([location.search, heading.getAttribute('aria-sort'), document.activeElement]).toEqual(['?sort=stem', 'ascending', heading])
  await click(heading)
  await expect.poll(() => isAscending(listStems().toReversed())).toBe(true)
  expect(location.search).toBe('?sort=-stem')
  await click(heading)
  await expect.poll(listStems).toEqual(usual)
  expect(location.search).toBe('')
})

test('an address restores the order and the columns', async () => {
  await render(`${path}?sort=stem&hideColumns=topic,stem`, '王海燕')
  await expect.poll(() => isAscending(listStems())).toBe(true)
  expect(listHeadings()).toContain('题干')
  expect(listHeadings()).not.toContain('专题')
})

test('the sort of another list is ignored', async () => {
  await render(`${path}?sort=-dueOn`, '王海燕')
  await findHeading('题干')
  expect(document.querySelector('[aria-sort]')).toBeNull()
})

test('the column settings hide and restore a column, and Escape returns to their button', async () => {
  await render(path, '王海燕')
  await findHeading('题干')
  const all = listHeadings()
  await click(screen.getByLabelText('列设置'))
  const checkbox = await screen.findByLabelText(/^专题/, { selector: '.column-chooser input' })
  await click(checkbox)
  await expect.poll(listHeadings).toEqual(all.filter((title) => title !== '专题'))
  expect(location.search).toBe('?hideColumns=topic')
  await click(screen.getByText('恢复默认'))
  await expect.poll(listHeadings).toEqual(all)
  checkbox.focus()
  pressKey('Escape')
  await expect.poll(() => document.querySelector('.column-chooser fieldset')).toBeNull()
  expect(document.activeElement?.getAttribute('aria-label')).toBe('列设置')
})
