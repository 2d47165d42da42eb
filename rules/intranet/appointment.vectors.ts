/**
 * Test vectors for appointments, derived from 公务员法 Art.43, 64, 74, 75 and 干部任用条例. Only intranet tests import them; no extranet
 * page may.
 */
import type { MoveFinding, Holder, Seat } from './moves.ts'

/** Members, quorum (two thirds, rounded up) and votes needed (more than half). Includes the sizes of standing committees. */
export const quorumVectors = [
  [3, 2, 2],
  [5, 4, 3],
  [7, 5, 4],
  [11, 8, 6],
  [23, 16, 12],
  [24, 16, 13],
  [50, 34, 26],
  [9, 6, 5],
  [12, 8, 7],
  [13, 9, 7],
] as const

/** Members, 同意, 不同意, 缓议, and the expected outcome. */
export const appointmentVoteVectors = [
  [11, 11, 0, 0, 'PASSED'],
  [11, 6, 2, 0, 'PASSED'],
  // Seven votes in favour are a majority, but the quorum is eight.
  [11, 7, 0, 0, 'INVALID'],
  // More than half of those present, not of all.
  [11, 5, 3, 0, 'REJECTED'],
  [11, 5, 2, 1, 'DEFERRED'],
  [11, 2, 6, 3, 'REJECTED'],
  [11, 0, 0, 8, 'DEFERRED'],
  // Exactly half is not a majority, but exactly two thirds is a quorum.
  [12, 6, 6, 0, 'REJECTED'],
  [12, 7, 1, 0, 'PASSED'],
  // Nine members, of whom two are absent and two are recused.
  [9, 5, 0, 0, 'INVALID'],
] as const

/** The kind of period, its start date and its last day. */
export const periodVectors = [
  ['recommended', '2026-03-10', '2027-03-09'],
  ['recommended', '2027-03-01', '2028-02-29'],
  // From a Monday; from a Friday; from a Sunday; across 清明 (4–6 April); across 国庆 (1–7 October; Saturday the 10th is a working day).
  ['notice', '2026-03-02', '2026-03-09'],
  ['notice', '2026-03-06', '2026-03-13'],
  ['notice', '2026-03-08', '2026-03-13'],
  ['notice', '2026-04-01', '2026-04-09'],
  ['notice', '2026-09-29', '2026-10-12'],
  ['trial', '2026-07-01', '2027-06-30'],
  ['trial', '2026-01-01', '2026-12-31'],
] as const

const seat = (id: string, unitId: string, rung: number, reportsTo: string | null, more: Partial<Seat> = {}): Seat => ({
  id,
  unitId,
  name: id,
  rung,
  places: 1,
  reportsTo,
  leads: rung > 0,
  guarded: false,
  region: null,
  abolished: false,
  ...more,
})

/** A county's government, two of its bureaus and a township. */
export const seats: readonly Seat[] = [
  seat('县长', '政府', 4, null, { region: '金平' }),
  seat('副县长', '政府', 3, '县长', { places: 2 }),
  seat('局长', '财政', 2, '副县长'),
  seat('副局长', '财政', 1, '局长', { places: 2 }),
  seat('预算股长', '财政', 0, '副局长'),
  seat('农业股长', '财政', 0, '局长'),
  seat('预算员', '财政', 0, '预算股长', { places: 3 }),
  seat('农业员', '财政', 0, '农业股长'),
  seat('会计', '财政', 0, '农业股长', { guarded: true }),
  seat('总师', '财政', 1, '局长', { abolished: true }),
  seat('林业局长', '林业', 2, '副县长'),
  seat('林业会计', '林业', 0, '林业局长', { guarded: true }),
  seat('镇长', '镇', 2, null, { region: '勐拉' }),
  seat('副镇长', '镇', 1, '镇长'),
]

/** The day of all moves. */
export const movedOn = '2026-06-15'

/** Builds a person who has held this seat since `from`. */
const holderOf = (id: string, seatId: string, more: Partial<Holder> = {}, from = '2015-01-01'): Holder => ({
  id,
  name: id,
  kin: [],
  home: '云南建水',
  offices: [{ seatId, rung: seats.find((one) => one.id === seatId)?.rung ?? 0, from, until: null }],
  ...more,
})
const kin = { kin: ['B'] }
const formerChiefUntil = (until: string) => ({
  offices: [
    { seatId: '局长', rung: 2, from: '2010-01-01', until },
    { seatId: '镇长', rung: 2, from: '2020-01-01', until: null },
  ],
})

/** Notation: `A 局长` moves A to 局长, `A +局长` adds a concurrent office, and `A -` leaves without a new office. */
export const moveVectors: readonly (readonly [
  name: string,
  holders: readonly Holder[],
  moves: readonly string[],
  gives: readonly MoveFinding['kind'][],
])[] = [
  ['to a vacant place', [holderOf('A', '副局长')], ['A 局长'], []],
  ['to an occupied position', [holderOf('A', '副局长'), holderOf('B', '局长')], ['A 局长'], ['FULL']],
  ['the second of two places', [holderOf('A', '副镇长'), holderOf('B', '副局长')], ['A 副局长'], []],
  ['a third holder for two places', [holderOf('A', '副镇长'), holderOf('B', '副局长'), holderOf('C', '副局长')], ['A 副局长'], ['FULL']],
  ['two for the last place', [holderOf('A', '副镇长'), holderOf('B', '副局长')], ['A 局长', 'B 局长'], ['FULL', 'FULL']],
  ['a chain', [holderOf('A', '副局长'), holderOf('B', '局长'), holderOf('C', '预算股长')], ['A 局长', 'C 副局长', 'B 镇长'], []],
  ['a swap', [holderOf('A', '局长'), holderOf('B', '镇长')], ['A 镇长', 'B 局长'], []],
  ['a concurrent office creates no vacancy', [holderOf('A', '副局长'), holderOf('B', '局长')], ['B +镇长', 'A 局长'], ['FULL']],
  ['replacing a holder who leaves', [holderOf('A', '副局长'), holderOf('B', '局长')], ['B -', 'A 局长'], []],
  ['to an abolished position', [holderOf('A', '副镇长')], ['A 总师'], ['ABOLISHED']],
  ['to a position already held', [holderOf('A', '局长')], ['A 局长'], ['HELD']],
  ['a wife as her husband’s deputy', [holderOf('A', '副镇长', kin), holderOf('B', '局长')], ['A 副局长'], ['ABOVE']],
  [
    'kinship recorded only in the relative’s file',
    [holderOf('A', '副镇长'), holderOf('B', '局长', { kin: ['A'] })],
    ['A 副局长'],
    ['ABOVE'],
  ],
  ['a father above his son', [holderOf('A', '镇长', kin), holderOf('B', '副局长')], ['A 局长'], ['ABOVE']],
  ['the chief, and a section under his deputy', [holderOf('A', '镇长', kin), holderOf('B', '预算股长')], ['A 局长'], ['ABOVE']],
  ['a deputy, and a section under the chief', [holderOf('A', '副镇长', kin), holderOf('B', '农业股长')], ['A 副局长'], ['ABOVE']],
  ['the chief, and a clerk two tiers down', [holderOf('A', '镇长', kin), holderOf('B', '预算员')], ['A 局长'], []],
  ['the chief, and the accountant two tiers down', [holderOf('A', '镇长', kin), holderOf('B', '会计')], ['A 局长'], ['GUARDED']],
  ['an accountant where her brother is deputy', [holderOf('A', '林业会计', kin), holderOf('B', '副局长')], ['A 会计'], ['GUARDED']],
  ['an accountant in another bureau', [holderOf('A', '镇长', kin), holderOf('B', '林业会计')], ['A 局长'], []],
  ['two deputies', [holderOf('A', '副镇长', kin), holderOf('B', '副局长')], ['A 副局长'], ['SAME_LEADER']],
  ['two sections under one team', [holderOf('A', '林业会计', kin), holderOf('B', '农业股长')], ['A 预算股长'], ['SAME_LEADER']],
  ['two clerks of one section', [holderOf('A', '林业会计', kin), holderOf('B', '预算员')], ['A 预算员'], ['SAME_LEADER']],
  ['clerks of two sections', [holderOf('A', '林业会计', kin), holderOf('B', '农业员')], ['A 预算员'], []],
  ['chiefs of two bureaus', [holderOf('A', '镇长', kin), holderOf('B', '林业局长')], ['A 局长'], []],
  ['a bureau under a kinsman in the government', [holderOf('A', '镇长', kin), holderOf('B', '副县长')], ['A 局长'], ['ABOVE']],
  ['the kinsman leaves in the same chain', [holderOf('A', '副镇长', kin), holderOf('B', '局长')], ['A 副局长', 'B 林业局长'], []],
  ['two relatives move, with one finding', [holderOf('A', '副镇长', kin), holderOf('B', '镇长')], ['A 副局长', 'B 局长'], ['ABOVE']],
  ['head of one’s own township', [holderOf('A', '局长', { home: '云南金平勐拉' })], ['A 镇长'], ['REGION']],
  ['deputy head of one’s own township', [holderOf('A', '副局长', { home: '云南金平勐拉' })], ['A 副镇长'], []],
  ['head of another township of one’s county', [holderOf('A', '局长', { home: '云南金平' })], ['A 镇长'], []],
  ['two years as deputy to the day', [holderOf('A', '副局长', {}, '2024-06-15')], ['A 局长'], ['EARLY']],
  ['one day short of two years as deputy', [holderOf('A', '副局长', {}, '2024-06-16')], ['A 局长'], ['YEARS', 'EARLY']],
  ['three years as chief to the day', [holderOf('A', '局长', {}, '2023-06-15')], ['A 副县长'], []],
  ['one day short of three years as chief', [holderOf('A', '局长', {}, '2023-06-16')], ['A 副县长'], ['YEARS', 'EARLY']],
  ['a clerk of two years', [holderOf('A', '预算员', {}, '2024-01-01')], ['A 副镇长'], ['YEARS']],
  ['a level is skipped', [holderOf('A', '预算股长')], ['A 镇长'], ['SKIPS']],
  ['the last day of a sanction', [holderOf('A', '副局长', { sanctionUntil: '2026-06-15' })], ['A 局长'], ['SANCTION']],
  ['the day after a sanction ends', [holderOf('A', '副局长', { sanctionUntil: '2026-06-14' })], ['A 局长'], []],
  ['at the same level during a sanction', [holderOf('A', '副局长', { sanctionUntil: '2027-01-01' })], ['A 副镇长'], []],
  ['on probation', [holderOf('A', '副局长', { trialUntil: '2026-12-31' }, '2026-01-01')], ['A 局长'], ['ON_TRIAL', 'YEARS', 'EARLY']],
  ['back to an office held for ten years', [holderOf('A', '镇长', formerChiefUntil('2019-12-31'))], ['A 局长'], ['SERVED']],
  ['back to an office held one day short of ten years', [holderOf('A', '镇长', formerChiefUntil('2019-12-30'))], ['A 局长'], []],
]
