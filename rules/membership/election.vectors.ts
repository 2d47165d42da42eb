/**
 * Test vectors for elections, derived from 《中国共产党基层组织选举工作条例》. Candidates are numbered from 0, followed by write-in
 * candidates.
 */
import { evaluateCount, evaluateSitting, type Round, type Tally } from './electionCount.ts'
import { electionTiming, checkTermExtension } from './electionDays.ts'
import { compareByStrokes } from './strokes.ts'

const when = { on: '2026-03-10', at: '532530' }

/** Quorums: four fifths for an election and half for a meeting. Passing a motion or holding an admission meeting needs more than half. */
export const quorumVectors: [withVote: number, elect: number, meet: number, pass: number][] = [
  [3, 3, 2, 2],
  [5, 4, 3, 3],
  [7, 6, 4, 4],
  [11, 9, 6, 6],
  [23, 19, 12, 12],
  [24, 20, 12, 13],
  [50, 40, 25, 26],
]

/** Candidates exceed seats by one fifth, rounded up. Source: 基层组织选举工作条例. */
export const candidateVectors: [seats: number, candidates: number][] = [
  [3, 4],
  [5, 6],
  [7, 9],
]

export interface CountVector {
  name: string
  /** Voters expected and present. */
  heads: [number, number]
  seats: number
  /** Ballots issued, returned and invalid. */
  papers: [number, number, number]
  agree: number[]
  abstain?: number[]
  writtenIn?: number[]
  runoff?: true
  /** The expected result: `void`, the invalid field, or the elected and tied candidates. */
  gives: string | { elected: number[]; tied: number[] }
  /** Text expected on the counting sheet, without spaces. */
  says?: string
}

const won = (elected: number[], tied: number[] = []) => ({ elected, tied })

export const countVectors: CountVector[] = [
  // 11 expected: 6 × 2 = 12 > 11.
  {
    name: 'three of four',
    heads: [11, 11],
    seats: 3,
    papers: [11, 11, 0],
    agree: [11, 10, 9, 3],
    gives: won([0, 1, 2]),
    says: '至少6票（6×2＞11）',
  },
  // 5 is a majority of the 9 present, but 5 × 2 = 10 ≤ 11.
  {
    name: 'half of those expected, not of those present',
    heads: [11, 9],
    seats: 3,
    papers: [9, 9, 0],
    agree: [9, 9, 5, 4],
    gives: won([0, 1]),
    says: '应选3人，当选2人，尚缺1人',
  },
  // 20 × 2 = 40 is not more than 40, so 21 votes are needed.
  { name: 'exactly half', heads: [40, 40], seats: 3, papers: [40, 40, 0], agree: [40, 21, 20, 19], gives: won([0, 1]), says: '差1票过半' },
  {
    name: '41 ballots from 40 voters',
    heads: [40, 40],
    seats: 3,
    papers: [40, 41, 0],
    agree: [],
    gives: 'void',
    says: '收回41张，多于发出的40张',
  },
  {
    name: '41 handed out to 40, and all back',
    heads: [40, 40],
    seats: 3,
    papers: [41, 41, 0],
    agree: [],
    gives: 'void',
    says: '多于投票的40人',
  },
  { name: '41 handed out to 40, and 40 back', heads: [40, 40], seats: 3, papers: [41, 40, 0], agree: [30, 30, 30, 30], gives: 'handedOut' },
  // 38 − 2 = 36 valid ballots; 36 + 30 + 22 + 20 = 108 = 36 × 3.
  {
    name: 'two ballots not returned, two invalid',
    heads: [40, 40],
    seats: 3,
    papers: [40, 38, 2],
    agree: [36, 30, 22, 20],
    gives: won([0, 1, 2]),
    says: '有效票38－2＝36张',
  },
  // All four have at least 21 votes, so the top three are elected.
  {
    name: 'more candidates with a majority than seats',
    heads: [40, 40],
    seats: 3,
    papers: [40, 40, 0],
    agree: [25, 35, 30, 28],
    gives: won([1, 2, 3]),
    says: '名次在3名以后',
  },
  {
    name: 'a tie for the last seat',
    heads: [11, 11],
    seats: 3,
    papers: [11, 11, 0],
    agree: [11, 10, 6, 6],
    gives: won([0, 1], [2, 3]),
    says: '对该2人再次投票，应选1人',
  },
  { name: 'a tie that does not matter', heads: [11, 11], seats: 3, papers: [11, 11, 0], agree: [9, 9, 9, 6], gives: won([0, 1, 2]) },
  // 5 votes are below the required 6, so there is no run-off.
  {
    name: 'a tie below half',
    heads: [11, 11],
    seats: 3,
    papers: [11, 11, 0],
    agree: [11, 11, 5, 5],
    gives: won([0, 1]),
    says: '不足的名额另行选举',
  },
  // 4 × 30 = 120 = 40 × 3.
  {
    name: 'all four tied',
    heads: [40, 40],
    seats: 3,
    papers: [40, 40, 0],
    agree: [30, 30, 30, 30],
    gives: won([], [0, 1, 2, 3]),
    says: '对该4人再次投票，应选3人',
  },
  // Against: 0 + 0 + 7 + 8 = 15 ≥ 4 written in; 4 < 6.
  {
    name: 'written in, and too few',
    heads: [11, 11],
    seats: 3,
    papers: [11, 11, 0],
    agree: [11, 11, 4, 3],
    writtenIn: [4],
    gives: won([0, 1]),
  },
  // 11 + 10 + 3 + 2 + 7 = 33; 7 ≥ 6.
  {
    name: 'written in, and elected',
    heads: [11, 11],
    seats: 3,
    papers: [11, 11, 0],
    agree: [11, 10, 3, 2],
    writtenIn: [7],
    gives: won([0, 1, 4]),
    says: '（另选）7',
  },
  // 11 + 11 + 7 + 5 = 34 > 11 × 3.
  { name: 'one vote more than ballots hold', heads: [11, 11], seats: 3, papers: [11, 11, 0], agree: [11, 11, 7, 5], gives: 'votes' },
  // 11 − 1 = 10 valid ballots.
  { name: 'votes from an invalid ballot', heads: [11, 11], seats: 3, papers: [11, 11, 1], agree: [11, 8, 6, 4], gives: '0' },
  { name: 'more invalid than returned', heads: [11, 11], seats: 3, papers: [11, 5, 6], agree: [0, 0, 0, 0], gives: 'invalid' },
  // Of 5 voters, 3 agree and 2 abstain. A write-in requires a vote against, and there is none.
  {
    name: 'an abstaining voter cannot add a write-in',
    heads: [5, 5],
    seats: 1,
    papers: [5, 5, 0],
    agree: [3],
    abstain: [2],
    writtenIn: [1],
    gives: 'votes',
  },
  // 3 × 2 = 6 > 5; against 5 − 3 − 1 = 1.
  {
    name: 'a secretary without a committee',
    heads: [5, 5],
    seats: 1,
    papers: [5, 5, 0],
    agree: [3],
    abstain: [1],
    gives: won([0]),
    says: '311当选',
  },
  // 2 of the 4 present; 2 × 2 = 4 ≤ 5.
  { name: 'the only candidate fails', heads: [5, 4], seats: 1, papers: [4, 4, 0], agree: [2], gives: won([]), says: '当选0人' },
  // 24 expected need 13; 20 + 20 + 18 + 16 + 13 + 12 = 99 ≤ 100.
  {
    name: 'five of six',
    heads: [24, 20],
    seats: 5,
    papers: [20, 20, 0],
    agree: [20, 20, 18, 16, 13, 12],
    gives: won([0, 1, 2, 3, 4]),
    says: '至少13票',
  },
  // 17 is below 21, but both candidates had a majority in the previous round.
  { name: 'a run-off', heads: [40, 32], seats: 1, papers: [32, 32, 0], agree: [15, 17], runoff: true, gives: won([1]) },
  {
    name: 'a run-off that is tied again',
    heads: [40, 32],
    seats: 1,
    papers: [32, 32, 0],
    agree: [16, 16],
    runoff: true,
    gives: won([], [0, 1]),
  },
  {
    name: 'a run-off allows no write-ins',
    heads: [11, 11],
    seats: 1,
    papers: [11, 11, 0],
    agree: [5, 4],
    writtenIn: [2],
    runoff: true,
    gives: 'votes',
  },
]

/** @param ids the candidates' ids, followed by those of the write-in candidates */
export function tallyOf(
  { papers: [handedOut, returned, invalid], agree, abstain = [], writtenIn = [] }: CountVector,
  ids: readonly string[],
): Tally {
  return {
    handedOut,
    returned,
    invalid,
    votes: [...agree, ...writtenIn].map((votes, n) => ({ memberId: ids[n] ?? '', agree: votes, abstain: abstain[n] ?? 0 })),
  }
}

const numberedIds = (length: number) => Array.from({ length }, (_, n) => `${n}`)

export function runCountVector(vector: CountVector): CountVector['gives'] {
  const { heads, seats, agree, runoff } = vector
  const round: Round = { office: 'MEMBER', seats, candidates: numberedIds(agree.length), body: 'MEETING', why: runoff ? 'TIE' : 'FIRST' }
  const { isVoid, amiss, elected, tied } = evaluateCount(
    round,
    { eligible: heads[0], present: heads[1] },
    tallyOf(vector, numberedIds(20)),
    when,
  )
  const inOrder = (ids: string[]) => ids.map(Number).sort((a, b) => a - b)
  return isVoid ? 'void' : (amiss?.field ?? won(inOrder(elected), inOrder(tied)))
}

/** The first electors in the list are present. The superior consents to excluding the last ones. */
export const sittingVectors: [electors: number, present: number, consented: number, agree: number, expected: number, mayElect: boolean][] =
  [
    // 9 × 5 = 45 ≥ 44; 8 × 5 = 40 < 44.
    [11, 9, 0, 0, 11, true],
    [11, 8, 0, 0, 11, false],
    // 32 × 5 = 160 = 40 × 4.
    [40, 32, 0, 0, 40, true],
    [40, 31, 0, 0, 40, false],
    // 6 votes (> 11 ÷ 2) exclude one elector; 8 × 5 = 40 ≥ 10 × 4.
    [11, 8, 1, 6, 10, true],
    // 5 votes are too few to exclude the elector.
    [11, 8, 1, 5, 11, false],
    // Two of the three excludable electors are present, so 11 − 1 are expected.
    [11, 10, 3, 10, 10, true],
    // Two of a committee of three: 10 < 12.
    [3, 2, 0, 0, 3, false],
  ]

export function runSittingVector([electors, present, consented, agree]: (typeof sittingVectors)[number]): [number, boolean] {
  const ids = numberedIds(electors)
  const { eligible, met } = evaluateSitting(
    { electors: ids, present: ids.slice(0, present), consented: ids.slice(electors - consented), agree },
    when,
  )
  return [eligible, met]
}

export const electionDayVectors: [endsOn: string, asked: 'election' | 'extension', day: string, gives: string][] = [
  // A year before is 2028-05-20, six months before 2028-11-20.
  ['2029-05-20', 'election', '2028-05-19', 'TOO_EARLY'],
  ['2029-05-20', 'election', '2028-05-20', 'EARLY'],
  ['2029-05-20', 'election', '2028-11-19', 'EARLY'],
  ['2029-05-20', 'election', '2028-11-20', 'ON_TIME'],
  ['2029-05-20', 'election', '2029-05-21', 'LATE'],
  ['2029-05-20', 'extension', '2030-05-20', 'granted'],
  ['2029-05-20', 'extension', '2030-05-21', 'refused'],
  // 2029 has no 29 February: the year ends on the 28th.
  ['2028-02-29', 'extension', '2029-03-01', 'refused'],
]

export function runElectionDayVector([nominalEndOn, kind, day]: (typeof electionDayVectors)[number]): string {
  const term = { nominalEndOn, extendedTo: null }
  return kind === 'election' ? electionTiming(term, day, when).is : checkTermExtension(term, day, when).met ? 'granted' : 'refused'
}

/** Names in ballot order. */
export const nameOrderVectors: string[][] = [
  // 2, 3, 4, 7, 11 and 12 strokes; by pinyin 李 would be second.
  ['丁一', '马明', '王伟', '李阿普', '盘文亮', '普阿诺'],
  // Four strokes each, beginning 横, 撇, 点, 折.
  ['王伟', '毛伟', '文伟', '邓伟'],
  // Seven each: 李 and 杨 begin 横竖撇点, then 折 each, then 竖 before 撇; 吴 竖, 何 撇; 张 折横, 陈 折竖.
  ['李明', '杨明', '吴明', '何明', '张明', '陈明'],
  // One-character given names come first; then 小 (3 strokes) before 云 (4).
  ['白露', '白小梅', '白云芬'],
]

export const runNameOrderVector = (names: readonly string[]): string[] =>
  names.map((_, n) => names[names.length - 1 - n] ?? '').sort(compareByStrokes)

/** @public @deprecated The names in release 0.2.0. */
export {
  quorumVectors as quorums,
  candidateVectors as surpluses,
  countVectors as counts,
  runCountVector as countGives,
  sittingVectors as sittings,
  runSittingVector as sittingGives,
  electionDayVectors as days,
  runElectionDayVector as dayGives,
  nameOrderVectors as orders,
  runNameOrderVector as orderGives,
}
