import { expect, test, vi } from 'vitest'
import './englishPlaceNames.ts'
import { placeName, withOriginalPlaceNames } from './placeName.ts'

vi.mock('../../i18n.ts', () => ({ currentLanguage: () => 'en' }))

test('an export keeps the registered name, and the page stays in English afterwards', () => {
  expect(withOriginalPlaceNames(() => placeName('金平县'))).toBe('金平县')
  expect(placeName('金平县')).toBe('Jinping County')
})
