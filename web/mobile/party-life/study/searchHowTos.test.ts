import { expect, test } from 'vitest'
import { howTos, nationalDefault, rule } from '#rules'
import { features } from '../../features.ts'
import { searchHowTos } from './searchHowTos.ts'

const find = (text: string) => searchHowTos(howTos, text).map(({ ruleId }) => ruleId)

test('an answer is found by a keyword, by several words and by a whole question', () => {
  expect(find('打工')).toEqual(['FLOW-REG'])
  expect(find('党费 农民')).toEqual(['FEE-FARMER'])
  expect(find('预备党员多久能转正')).toContain('DEV-21')
  expect(find('交党费')).toContain('FEE-FARMER')
  expect(find('zzz')).toEqual([])
  expect(find('')).toHaveLength(howTos.length)
})

test('every answer names an existing rule and an existing page', () => {
  const patterns = features
    .flatMap(({ pages }) => pages)
    .map(
      ({ path }) =>
        new RegExp(
          `^${path
            .replace('/*?', '(/.*)?')
            .replaceAll(/\/:\w+\?/g, '(/[^/]+)?')
            .replaceAll(/:\w+/g, '[^/]+')}$`,
        ),
    )
  for (const { ruleId } of howTos) expect(rule(ruleId, nationalDefault).source).not.toBe('')
  expect(howTos.filter(({ href }) => !patterns.some((pattern) => pattern.test(href)))).toEqual([])
})
