import { expect, test } from 'vitest'
import { nextMark, remainingToMark } from './rollCall.ts'

// Regression: the cycle never returned to “not called”, so a mistaken start could not be undone.
test('tapping a name cycles through all attendance states', () => {
  const said = ['EXPECTED' as keyof typeof nextMark]
  for (let state = nextMark.EXPECTED; !said.includes(state) && said.length < 10; state = nextMark[state]) said.push(state)
  expect(said).toEqual(['EXPECTED', 'PRESENT_ONSITE', 'PRESENT_ONLINE', 'LEAVE', 'ABSENT'])
  expect(nextMark.ABSENT).toBe('EXPECTED')
})

// Regression: a member who contributed from a border patrol was marked as present in the room.
test('“all the others are here” skips marked members, guests and remote contributors', () => {
  const row = (memberId: string, state: 'EXPECTED' | 'LEAVE' = 'EXPECTED', expected = true) => ({ memberId, state, expected })
  const rows = [row('in the room'), row('on patrol'), row('on leave', 'LEAVE'), row('a guest', 'EXPECTED', false)]
  const said = { memberId: 'on patrol' } as Parameters<typeof remainingToMark>[0]['contributions'][number]
  expect(remainingToMark({ contributions: [said] }, rows)).toEqual([rows[0]])
})
