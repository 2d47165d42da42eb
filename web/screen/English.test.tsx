/** Built-in content has no Chinese characters in English. */
import { screen } from '@testing-library/dom'
import { expect, onTestFinished, test } from 'vitest'
import { getBoard } from '#contract/command/boards'
import { incidentCategories } from '#contract/command/incidents'
import { listDemoPeople } from '#contract/portal/identity'
import { demoId } from '#modules/directory/organisations'
import { categories as reportCategories } from '#procedures/reports'
import { categories as serviceCategories } from '#procedures/services'
import { setLanguage } from '../shared/i18n.ts'
import texts from '../shared/i18n/zh/screen.json'
import { click, setUpPages, textsOf } from '../test/renderPages.tsx'
import { Screen } from './Screen.tsx'
import '../shared/directory/areas/englishPlaceNames.ts'

const { render, signInApi } = setUpPages(<Screen />, { screen: texts })

const findUntranslated = (data: unknown): string[] => JSON.stringify(data).match(/"en":"[^"]*\p{Script=Han}[^"]*"/gu) ?? []

test('the figures and charts of the built-in boards have English labels', async () => {
  const viewer = await signInApi('王海燕', 'ORG_DEPARTMENT')
  const { boards } = await viewer.call(getBoard, { query: {} })
  for (const { key: board } of boards.filter(({ key }) => key !== 'analyses')) {
    const { title, figures, charts } = await viewer.call(getBoard, { query: { board } })
    expect(findUntranslated([title, figures, charts]), board).toEqual([])
  }
})

test('the demo users and the built-in categories have English labels', async () => {
  const viewer = await signInApi('王海燕', 'ORG_DEPARTMENT')
  const { items } = await viewer.call(listDemoPeople)
  expect(items[0]?.labels.post.en).toBe('Gejie Village Branch · Secretary')
  expect(findUntranslated([items, incidentCategories.words, reportCategories, serviceCategories.words])).toEqual([])
})

test('a table of places follows a change of language', async () => {
  await render(`/screen/o/${demoId('committee', '530000000000')}`, '王海燕')
  await click(await screen.findByTestId('fact-members'))
  const names = () => textsOf('.opening-rows tbody th').join()
  await expect.poll(names).toContain('红河州委')
  onTestFinished(() => setLanguage('zh'))
  await setLanguage('en')
  await expect.poll(names).toContain('Honghe Prefecture Committee')
  expect(names()).not.toMatch(/\p{Script=Han}/u)
})
