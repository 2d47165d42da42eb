/** Tests the plausibility check of meeting records, the proposed end time, and vote evaluation. */
import { describe, expect, test } from 'vitest'
import { type RelatedRecords, proposedEnd, recordAdvice, type RecordToCheck } from './recordCheck.ts'
import { type VotingBody, countRoster, evaluateVote, validateVoteCounts } from './quorumVote.ts'

const at = '532530'
const when = { on: '2026-03-10', at }
const votingBody = (who: VotingBody['who']): VotingBody => ({ ...when, who })

const ordinaryRecord: RecordToCheck = {
  when,
  now: '2026-03-20T22:00:00+08:00',
  plannedStart: '2026-03-20T19:30:00+08:00',
  actualStart: '2026-03-20T19:35:00+08:00',
  actualEnd: '2026-03-20T20:50:00+08:00',
  place: '村活动室',
  hostName: '李阿普',
  hostSigned: true,
  segments: [{ zh: '支部党员大会', en: 'general meeting' }],
  agenda: [{ title: '更换饮水管', note: '先换上寨，全长两公里三。' }],
  speeches: [],
  minutes: '大家看了现场的照片，讨论并通过了更换饮水管的方案。',
  resolutions: 1,
  roster: [
    { name: '李阿普', state: 'PRESENT_ONSITE', expected: true },
    { name: '普阿诺', state: 'LEAVE', expected: true },
    { name: '陶老', state: 'EXCUSED_LONG_TERM', expected: true },
  ],
  undecided: [],
}
const noOtherRecords: RelatedRecords = { overlaps: [], texts: [], photos: [] }
const withEarlierText = (text: string) => ({ ...noOtherRecords, texts: [{ title: '二月的大会', heldOn: '2026-02-20', text }] })

describe('the record check', () => {
  test('gives no advice for an ordinary record', () => {
    expect(recordAdvice(ordinaryRecord, noOtherRecords)).toEqual([])
  })

  test.each<[string, Partial<RecordToCheck>, string]>([
    ['too short', { actualEnd: '2026-03-20T19:39:00+08:00' }, '时长仅 4 分钟'],
    ['too long', { actualStart: '2026-03-20T09:35:00+08:00' }, '时长达 11 小时'],
    ['an end time in the future', { now: '2026-03-20T20:00:00+08:00' }, '结束时间晚于当前时间'],
    ['at night', { actualStart: '2026-03-20T02:00:00+08:00', actualEnd: '2026-03-20T03:00:00+08:00' }, '夜间 2 时'],
    ['another day', { plannedStart: '2026-03-18T19:30:00+08:00' }, '日期与通知不一致'],
    ['no place', { place: '' }, '未填写地点'],
    ['a remote contribution with undecided attendance', { undecided: ['盘文亮'] }, '盘文亮已远程发言，尚未认定是否到会'],
    ['no signature of the host', { hostSigned: false }, '主持人李阿普尚未签名'],
    ['absent without a reason', { roster: [{ name: '普阿诺', state: 'ABSENT', expected: true }] }, '普阿诺未到会'],
    [
      'low attendance with an incomplete roll call',
      {
        roster: Array.from({ length: 50 }, (_, n) => ({ name: `甲${n}`, state: n === 0 ? 'PRESENT_ONSITE' : 'EXPECTED', expected: true })),
      },
      '50 人中仅 1 人登记到会，请核对考勤。,甲1、甲2、甲3、甲4、甲5等 49 人未到会',
    ],
    [
      'fewer agenda items than segments',
      { segments: [...ordinaryRecord.segments, { zh: '主题党日', en: 'theme day' }] },
      '合并召开支部党员大会、主题党日，但议题仅 1 项',
    ],
  ])('gives advice for: %s', (_what, more, said) => {
    const advice = recordAdvice({ ...ordinaryRecord, ...more }, noOtherRecords)
    expect(advice.map(({ sentence }) => sentence.zh).join()).toContain(said)
    // Advice must never read like a score.
    for (const { sentence } of advice) expect(sentence.zh).not.toMatch(/%|分数|得分|相似度/)
  })

  test('detects copied minutes despite small edits, and accepts different minutes', () => {
    const own = `${ordinaryRecord.minutes}\n${ordinaryRecord.agenda[0]?.note ?? ''}`
    const said = (text: string) =>
      recordAdvice(ordinaryRecord, withEarlierText(text)).map(
        ({ sentence }) => sentence.zh.includes('高度相似') || sentence.zh.includes('完全相同'),
      )
    expect(said(own.replaceAll('，', '、'))).toEqual([true])
    expect(said(own.replace('两公里三', '两公里'))).toEqual([true])
    expect(said('集中学习，讨论了春耕互助组的分工，三组各出两头牛，先帮缺劳力的两户。')).toEqual([])
  })
})

describe('the proposed end time', () => {
  test.each([
    ['the planned end has passed', '2026-03-20T21:00:00+08:00', '2026-03-20T22:00:00+08:00', '2026-03-20T13:00:00.000Z'],
    ['the planned end is in the future', '2026-03-20T21:00:00+08:00', '2026-03-20T20:10:00+08:00', '2026-03-20T12:10:00.000Z'],
    ['no end is planned', null, '2026-03-21T08:00:00+08:00', '2026-03-20T13:00:00.000Z'],
    ['the meeting has just started', null, '2026-03-20T19:30:20+08:00', '2026-03-20T11:31:00.000Z'],
  ])('when %s', (_what, planned, now, end) => {
    expect(proposedEnd('2026-03-20T19:30:00+08:00', planned, now)).toBe(end)
  })
})

describe('a vote', () => {
  const roster = Array.from({ length: 11 }, (_, n) => ({ state: n < 9 ? 'PRESENT_ONSITE' : 'LEAVE', expected: true, hasVote: true }))
  const cast = { kind: 'ORDINARY', ballot: 'HANDS', agree: 6, against: 2, abstain: 1, writtenOpinions: 0, papers: null } as const

  test('passes with a majority of the expected voters, and a branch committee uses its own rule', () => {
    const heads = countRoster(roster)
    expect(evaluateVote(cast, heads, votingBody('MEMBERS'))).toMatchObject({
      passed: true,
      eligible: 11,
      present: 9,
      ruleId: 'MEET-GENERAL-Q',
    })
    expect(evaluateVote({ ...cast, agree: 5 }, heads, votingBody('MEMBERS'))).toMatchObject({ passed: false })
    expect(evaluateVote(cast, heads, votingBody('BRANCH_COMMITTEE'))).toMatchObject({ passed: true, ruleId: 'MEET-COMMITTEE-PASS' })
  })

  // The article on branch committees must not be applied to a township's committee.
  test('in a committee above branch level needs two thirds present for cadre decisions, and no quorum otherwise', () => {
    const few = countRoster(roster.map((row, n) => ({ ...row, state: n < 7 ? 'PRESENT_ONSITE' : 'LEAVE' })))
    expect(evaluateVote({ ...cast, kind: 'CADRE' }, few, votingBody('COMMITTEE'))).toMatchObject({ passed: false, ruleId: 'CADRE-QUORUM' })
    expect(evaluateVote({ ...cast, kind: 'CADRE' }, countRoster(roster), votingBody('COMMITTEE')).passed).toBe(true)
    expect(evaluateVote(cast, few, votingBody('COMMITTEE'))).toMatchObject({ passed: true, ruleId: 'MEET-COMMITTEE-PASS' })
    expect(evaluateVote({ ...cast, agree: 0 }, countRoster([]), votingBody('COMMITTEE')).passed).toBe(false)
  })

  test('is invalid with more ballots returned than issued, or more votes than ballots or voters', () => {
    const heads = countRoster(roster)
    const secret = { ...cast, ballot: 'SECRET_PAPER' } as const
    expect(validateVoteCounts({ ...secret, papers: { given: 9, returned: 9, invalid: 0 } }, heads)).toBeUndefined()
    expect(validateVoteCounts({ ...secret, papers: { given: 8, returned: 9, invalid: 0 } }, heads)?.sentence.zh).toContain('投票无效')
    expect(validateVoteCounts({ ...secret, papers: { given: 9, returned: 9, invalid: 1 } }, heads)?.field).toBe('papers')
    expect(validateVoteCounts({ ...cast, agree: 7, against: 3 }, heads)?.field).toBe('agree')
  })
})
