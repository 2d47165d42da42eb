import { expect, test } from 'vitest'
import { translate } from '../../shared/i18n.ts'
import { type Duty, suggestDutyAction } from '../../shared/party-life/duties/duties.ts'
import { formatDuty } from './formatDuty.ts'

const june = { kind: 'THEME_DAY', state: 'DUE_SOON', period: '2026-06', periodStart: '2026-06-01', periodEnd: '2026-06-30' } as Duty

test.each([
  ['2026-06-22', '2026-06-27'],
  ['2026-07-01', '2026-06-30'],
])('on %s, the task for June opens a meeting on %s', (today, day) => {
  const { action } = formatDuty(june, suggestDutyAction(june, [], today), { t: translate, say: () => '', language: 'zh' })
  expect(action?.href).toBe(`/meetings/plan?kind=THEME_DAY&day=${day}`)
})
