import { expect, test } from 'vitest'
import { categories } from '#procedures/services'
import { serviceThemes } from './themes.ts'

test('every category belongs to exactly one theme', () => {
  expect(serviceThemes.flatMap(({ members }) => members).toSorted()).toEqual(categories.toSorted())
})
