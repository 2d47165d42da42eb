import { expect, test } from 'vitest'
import { lifeEventsOn } from '#procedures/definitions'
import { categories } from '#procedures/services'
import { today } from '../../../shared/dates.ts'
import { findServiceIcon } from './serviceIcons.ts'

const entries = [
  ...lifeEventsOn(today()).map(({ code }) => ({ code, category: null })),
  ...categories.map((category) => ({ code: 'service.any', category })),
]

test('every life event and category has an icon', () => {
  expect(entries.length).toBeGreaterThan(categories.length)
  expect(entries.filter((entry) => findServiceIcon(entry) === undefined)).toEqual([])
})

test('no two life events or categories share an icon', () => {
  const byIcon = Map.groupBy(entries, (entry) => findServiceIcon(entry)?.join())
  expect([...byIcon.values()].filter((users) => users.length > 1)).toEqual([])
})
