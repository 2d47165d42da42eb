import { expect, onTestFinished, test, vi } from 'vitest'
import { setLanguage } from '../../i18n.ts'
import './englishPlaceNames.ts'
import { placeName, withOriginalPlaceNames } from './placeName.ts'

test('an export keeps the registered name, and the page stays in English afterwards', async () => {
  vi.stubGlobal('document', { documentElement: {} })
  onTestFinished(() => setLanguage('zh').then(() => void vi.unstubAllGlobals()))
  await setLanguage('en')
  expect(withOriginalPlaceNames(() => placeName('金平县'))).toBe('金平县')
  expect(placeName('金平县')).toBe('Jinping County')
})
