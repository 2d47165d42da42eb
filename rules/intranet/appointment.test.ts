import { expect, test } from 'vitest'
import { decisionOn, findingsOf, kinInLine, noticeUntil, onTrialUntil, recommendedUntil } from './appointment.ts'
import { days, movedOn, moves, quorums, seats, votes } from './appointment.vectors.ts'

const when = { on: movedOn, at: '532530' }
const outcomeOf = (members: number, agree: number, disagree: number, defer = 0) =>
  decisionOn({ members, agree, disagree, defer }, when).outcome
const read = (move: string) => {
  const [holderId = '', to = ''] = move.split(' ')
  return { holderId, seatId: to === '-' ? null : to.replace('+', ''), keeps: to.startsWith('+') }
}
const vector = (name: string) => moves.find(([called]) => called === name) ?? ['', [], [], []]

test.each(quorums)('a committee of %i needs %i present and %i in favour', (members, come, agree) => {
  expect([
    outcomeOf(members, agree, come - agree),
    outcomeOf(members, agree - 1, come - agree + 1),
    outcomeOf(members, come - 1, 0),
  ]).toEqual(['PASSED', 'REJECTED', 'INVALID'])
})

test.each(votes)('outcome for %i members with %i in favour, %i against and %i for deferral', (members, agree, disagree, defer, outcome) => {
  expect(outcomeOf(members, agree, disagree, defer)).toBe(outcome)
})

test.each(days)('the %s period from %s ends on %s', (what, first, last) => {
  expect({ recommended: recommendedUntil, notice: noticeUntil, trial: onTrialUntil }[what](first, when.at).day).toBe(last)
})

test.each(moves)('a move: %s', (_name, holders, written, gives) => {
  expect(findingsOf(seats, holders, written.map(read), when).map(({ kind }) => kind)).toEqual(gives)
})

test('a finding shows its calculation and cites its article', () => {
  const [, holders, written] = vector('a third holder for two places')
  expect(findingsOf(seats, holders, written.map(read), when)[0]?.sentence.zh).toBe(
    '副局长职数2名，调整后有3人，超出1人。《公务员法》第四十三条',
  )
})

test('finds relatives in a direct reporting line without any move', () => {
  expect(kinInLine(seats, vector('two relatives move, with one finding')[1], when).map(({ sentence }) => sentence.zh)).toEqual([
    'A（副镇长）与B（镇长）是亲属，有直接上下级领导关系，应当回避。《公务员法》第七十四条',
  ])
})
