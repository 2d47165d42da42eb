import { screen } from '@testing-library/dom'
import { expect, test } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import texts from '../../../shared/i18n/zh/console.json'
import { click, setUpPages, textsOf } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../../ui/navigation.ts'

registerFeatures(features)
const { render } = setUpPages(<Console />, { console: texts })

test('a heading sorts the members in both directions, and the address keeps the order', async () => {
  await render(`/console/o/${demoId('branch', '隔界村')}/members`, '李阿普')
  const years = () => textsOf('tr[data-id] td').flatMap((text) => /^\d{4}(?=年)/.exec(text) ?? [])
  const heading = await screen.findByText('入党日期')
  const ascending = years().toSorted()
  expect(years()).not.toEqual(ascending)
  await click(heading)
  await expect.poll(years).toEqual(ascending)
  await click(heading)
  await expect.poll(years).toEqual(ascending.toReversed())
  expect(location.search).toBe('?sort=-joinedOn')
})
