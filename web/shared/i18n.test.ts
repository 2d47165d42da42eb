import { expect, test } from 'vitest'
import { addTranslations, translate } from './i18n.ts'

test('a text is found by its whole key, and what is filled in is never read as a place', () => {
  addTranslations({ tried: { one: '{{name}}有{{n}}件{{rest}}', more_other: '另有{{count}}件' } }, {})
  expect(translate('tried.one', { name: '{{n}}$&', n: 0, rest: undefined })).toBe('{{n}}$&有0件')
  expect(translate('tried.more', { count: 1 })).toBe('另有1件')
  expect(translate('tried.none')).toBe('tried.none')
})
