import { expect, test } from 'vitest'
import { containsWords } from './index.ts'

const cells = ['“草果烘干”补贴ＡＰＰ', '金组〔2026〕3号', '300.00', '5%']

test.each(['草果烘干补贴', 'App [2026]', '２０２６', '〔', '%', '300.0', ''])('a filter finds "%s"', (search) => {
  expect(containsWords(cells, search)).toBe(true)
})

test.each(['_', '《》', '30.00', '3%', 'app金组', '草果 茶叶'])('a filter does not find "%s"', (search) => {
  expect(containsWords(cells, search)).toBe(false)
})
