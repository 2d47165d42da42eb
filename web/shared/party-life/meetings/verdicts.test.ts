import { expect, test } from 'vitest'
import { describeVerdict } from './verdicts.ts'

const echoKey = (key: unknown): string => (typeof key === 'string' ? key : '')

test('a missing quorum is a failure only after the gathering has ended', () => {
  const verdict = { valid: false, ruleId: 'MEET-GENERAL-Q', present: 0, eligible: 11, need: 6 }
  expect(describeVerdict(verdict, 'IN_PROGRESS', echoKey)).toMatchObject({
    tone: 'wait',
    word: 'quorum.checkingIn',
    summary: 'quorum.waiting',
  })
  expect(describeVerdict(verdict, 'DRAFT_MINUTES', echoKey)).toMatchObject({ tone: 'late', summary: 'quorum.required' })
})
