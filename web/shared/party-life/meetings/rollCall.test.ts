import { expect, test } from 'vitest'
import { nextMark, restOf } from './rollCall.ts'

// Was: “not called” never came back, so that a gathering begun by mistake could not be taken back.
test('tapping a name goes round through everything a recorder can say', () => {
  const said = ['EXPECTED' as keyof typeof nextMark]
  for (let state = nextMark.EXPECTED; !said.includes(state) && said.length < 10; state = nextMark[state]) said.push(state)
  expect(said).toEqual(['EXPECTED', 'PRESENT_ONSITE', 'PRESENT_ONLINE', 'LEAVE', 'ABSENT'])
  expect(nextMark.ABSENT).toBe('EXPECTED')
})

// Was: whoever had written from the border patrol stood as in the room.
test('“all the others are here” leaves out who was called, who is a guest and who spoke from the way', () => {
  const row = (memberId: string, state: 'EXPECTED' | 'LEAVE' = 'EXPECTED', expected = true) => ({ memberId, state, expected })
  const rows = [row('in the room'), row('on patrol'), row('on leave', 'LEAVE'), row('a guest', 'EXPECTED', false)]
  const said = { memberId: 'on patrol' } as Parameters<typeof restOf>[0]['contributions'][number]
  expect(restOf({ contributions: [said] }, rows)).toEqual([rows[0]])
})
