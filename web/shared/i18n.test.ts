import { expect, expectTypeOf, test } from 'vitest'
import { addTranslations, dynamicKey, type TranslationKey, translate } from './i18n.ts'

test('a translation is found by its full key, and inserted values are not treated as placeholders', () => {
  addTranslations({ tried: { one: '{{name}}有{{n}}件{{rest}}', more_other: '另有{{count}}件' } }, {})
  expect(translate(dynamicKey('tried.one'), { name: '{{n}}$&', n: 0, rest: undefined })).toBe('{{n}}$&有0件')
  expect(translate(dynamicKey('tried.more'), { count: 1 })).toBe('另有1件')
  expect(translate(dynamicKey('tried.none'))).toBe('tried.none')
})

// Checked by the type checker.
expectTypeOf<'shared.name'>().toExtend<TranslationKey>()
expectTypeOf<'shared.nmae'>().not.toExtend<TranslationKey>()
