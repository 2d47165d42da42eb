import { expect, test } from 'vitest'
import { evaluateAppointmentVote, checkMoves, findKinConflicts, noticeUntil, officeProbationEnd, recommendedUntil } from './appointment.ts'
import { periodVectors, movedOn, moveVectors, quorumVectors, seats, appointmentVoteVectors } from './appointment.vectors.ts'

const when = { on: movedOn, at: '532530' }
const outcomeOf = (members: number, agree: number, disagree: number, defer = 0) =>
  evaluateAppointmentVote({ members, agree, disagree, defer }, when).outcome
const parseMove = (move: string) => {
  const [holderId = '', to = ''] = move.split(' ')
  return { holderId, seatId: to === '-' ? null : to.replace('+', ''), keeps: to.startsWith('+') }
}
const findMoveVector = (name: string) => moveVectors.find(([called]) => called === name) ?? ['', [], [], []]

test.each(quorumVectors)('a committee of %i needs %i present and %i in favour', (members, present, agree) => {
  expect([
    outcomeOf(members, agree, present - agree),
    outcomeOf(members, agree - 1, present - agree + 1),
    outcomeOf(members, present - 1, 0),
  ]).toEqual(['PASSED', 'REJECTED', 'INVALID'])
})

test.each(appointmentVoteVectors)(
  'outcome for %i members with %i in favour, %i against and %i for deferral',
  (members, agree, disagree, defer, outcome) => {
    expect(outcomeOf(members, agree, disagree, defer)).toBe(outcome)
  },
)

test.each(periodVectors)('the %s period from %s ends on %s', (what, first, last) => {
  expect({ recommended: recommendedUntil, notice: noticeUntil, trial: officeProbationEnd }[what](first, when.at).day).toBe(last)
})

test.each(moveVectors)('a move: %s', (_name, holders, written, expected) => {
  expect(checkMoves(seats, holders, written.map(parseMove), when).map(({ kind }) => kind)).toEqual(expected)
})

test('a finding shows its calculation and cites its article', () => {
  const [, holders, written] = findMoveVector('a third holder for two places')
  expect(checkMoves(seats, holders, written.map(parseMove), when)[0]?.sentence.zh).toBe(
    '副局长职数2名，调整后有3人，超出1人。《公务员法》第四十三条',
  )
})

test('finds relatives in a direct reporting line without any move', () => {
  expect(
    findKinConflicts(seats, findMoveVector('two relatives move, with one finding')[1], when).map(({ sentence }) => sentence.zh),
  ).toEqual(['A（副镇长）与B（镇长）是亲属，有直接上下级领导关系，应当回避。《公务员法》第七十四条'])
})

test('a waiting period that ends tomorrow has one day left', () => {
  const [, holders, written] = findMoveVector('one day short of two years as deputy')
  expect(checkMoves(seats, holders, written.map(parseMove), when)[0]?.sentence.en).toContain('in 1 day;')
})
