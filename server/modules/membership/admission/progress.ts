/**
 * A candidate's progress through the 25 steps: the next step, its allowed dates, and the documents on file. Computed only from the case's
 * answers.
 */
import type { z } from 'zod'
import type { Admission } from '#contract/membership/admission'
import { type Answers, isMember } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import {
  addMonths,
  approvalBy,
  considerFrom,
  count,
  dated,
  examinationOn,
  extendedTo,
  meetingAfterNotice,
  probationEnds,
  probationExtendedUntil,
  type LocalizedText,
  settlementBy,
  talkBy,
  targetFrom,
} from '#rules'

type Shown = z.output<typeof Admission>

export interface Way {
  state: string
  answers: Answers
  county: string
}

export interface Reckoned {
  day: string
  sentence: LocalizedText
}

export const say = (zh: string, en: string): LocalizedText => ({ zh, en })

const found = findProcedure('admission')
if (found === undefined) throw new Error('admission is not defined')
export const defined = found

/** Returns a date or text answer, or an empty string if it is missing. */
export const said = (answers: Answers, key: string): string => (typeof answers[key] === 'string' ? answers[key] : '')

/** Joins the names of the members in these answers, for example 李阿普、白云芬. */
export const namesIn = (answers: Answers, ...keys: string[]): string =>
  keys.flatMap((key) => [answers[key]].filter(isMember).map(({ name }) => name)).join('、')

/** The stages and their steps, each with the key of the answer that holds its date. Source: rule DEV-STEPS. */
const stages: readonly (readonly [LocalizedText, ...(readonly [zh: string, en: string, day?: string])[]])[] = [
  [say('申请入党', 'Applying'), ['递交入党申请书', 'Application', 'appliedOn'], ['党组织派人谈话', 'Talk', 'talkedOn']],
  [
    say('入党积极分子', 'Activist'),
    ['推荐和确定入党积极分子', 'Recommended as an activist', 'activistOn'],
    ['上级党委备案', 'Filed with the committee', 'filedOn'],
    ['指定培养联系人', 'Mentors named'],
    ['培养教育考察', 'Training and examinations', 'examinedOn'],
  ],
  [
    say('发展对象', 'Development target'),
    ['确定发展对象', 'Proposed as a target', 'proposedOn'],
    ['报上级党委备案', 'Target filed with the committee', 'targetOn'],
    ['确定入党介绍人', 'Introducers named'],
    ['政治审查', 'Political vetting', 'vettedOn'],
    ['集中培训', 'Course', 'trainedOn'],
  ],
  [
    say('接收预备党员', 'Admission'),
    ['支部委员会审查', 'Review by the branch committee', 'reviewedOn'],
    ['上级党委预审', 'Preliminary review', 'previewedOn'],
    ['填写入党志愿书', 'Application book', 'filledOn'],
    ['支部大会讨论接收', 'General meeting on the admission', 'admittedOn'],
    ['上级党委派人谈话', 'Interview', 'interviewedOn'],
    ['上级党委审批', 'Approval by the committee', 'approvedOn'],
    ['再上一级组织部门备案', 'Filed with the department above', 'reportedOn'],
  ],
  [
    say('预备期和转正', 'Probation'),
    ['编入党支部和党小组', 'Placed in branch and group'],
    ['入党宣誓', 'Oath', 'swornOn'],
    ['继续教育考察', 'Examinations on probation', 'observedOn'],
    ['提出转正申请', 'Request to become a full member', 'requestedOn'],
    ['支部大会讨论转正', 'General meeting on the probation', 'decidedOn'],
    ['上级党委审批', 'Approval by the committee', 'settledOn'],
    ['材料归档', 'Archiving', 'archivedOn'],
  ],
]
const numbered = stages.flatMap(([, ...steps]) => steps)

/** For each state, the next procedure step and its number among the 25. */
const awaited: Readonly<Record<string, readonly [step: string, number: number]>> = {
  APPLIED: ['talk', 2],
  TALKED: ['choose', 3],
  CHOSEN: ['file', 4],
  FILED: ['mentor', 5],
  ACTIVIST: ['propose', 7],
  PROPOSED: ['confirm', 8],
  TARGET: ['introduce', 9],
  INTRODUCED: ['vet', 10],
  VETTED: ['train', 11],
  TRAINED: ['review', 12],
  REVIEWED: ['preview', 13],
  SPOILT: ['reissue', 13],
  PREVIEWED: ['fill', 14],
  FILLED: ['admit', 15],
  ADMITTED: ['interview', 16],
  INTERVIEWED: ['approve', 17],
  APPROVED: ['report', 18],
  REPORTED: ['place', 19],
  PLACED: ['swear', 20],
  PROBATION: ['request', 22],
  REQUESTED: ['decide', 23],
  TO_BE_FULL: ['makeFull', 24],
  TO_EXTEND: ['extend', 24],
  TO_CANCEL: ['disqualify', 24],
  FULL: ['archive', 25],
}

/** Calculates the last day of probation, including any extension. */
export function probationOf({ answers, county }: Pick<Way, 'answers' | 'county'>): Reckoned {
  const [admittedOn, until] = [said(answers, 'admittedOn'), said(answers, 'extendedUntil')]
  if (until === '') return probationEnds(admittedOn, county)
  if (typeof answers['months'] === 'number') return extendedTo(admittedOn, answers['months'], county)
  const { zh, en } = dated(until)
  return {
    day: until,
    sentence: say(`预备期已延长到${zh}，不能再延长。`, `Probation was extended until ${en}, and is not extended again.`),
  }
}

/** For each step, the date answers that it must not precede. */
const comesAfter: Readonly<Record<string, readonly string[]>> = {
  talk: ['appliedOn'],
  correct: ['appliedOn'],
  choose: ['talkedOn'],
  file: ['activistOn'],
  examine: ['activistOn'],
  confirm: ['proposedOn'],
  vet: ['targetOn'],
  train: ['targetOn'],
  review: ['vettedOn', 'trainedOn', 'returnedOn'],
  preview: ['reviewedOn'],
  fill: ['previewedOn'],
  admit: ['filledOn'],
  interview: ['admittedOn'],
  approve: ['interviewedOn'],
  refuse: ['interviewedOn'],
  report: ['approvedOn'],
  swear: ['approvedOn'],
  observe: ['admittedOn'],
  request: ['admittedOn'],
  decide: ['requestedOn', 'returnedOn'],
  cancel: ['admittedOn', 'approvedOn', 'settledOn', 'returnedOn'],
  makeFull: ['decidedOn'],
  extend: ['decidedOn'],
  disqualify: ['decidedOn'],
  archive: ['settledOn'],
  leave: ['appliedOn'],
}

/** Calculates the earliest allowed date of a step. Returns null if there is no limit. */
export function earliestOf(step: string, way: Pick<Way, 'answers' | 'county'>): Reckoned | null {
  const { answers, county } = way
  const before = (comesAfter[step] ?? []).flatMap((key): Reckoned[] => {
    const day = said(answers, key)
    const [zh, en] = numbered.find((one) => one[2] === key) ?? ['党委退回', 'Sent back']
    return day === '' ? [] : [{ day, sentence: say(`“${zh}”在${dated(day).zh}，不能比它早。`, `Not before “${en}” on ${dated(day).en}.`) }]
  })
  const postedOn = said(answers, 'postedOn')
  const byRule = [
    ...(step === 'propose' ? [targetFrom(said(answers, 'activistOn'), county)] : []),
    ...(step === 'decide' ? [probationOf(way)] : []),
    ...((step === 'admit' || step === 'decide') && postedOn !== '' ? [meetingAfterNotice(postedOn, county)] : []),
  ]
  const last = [...before, ...byRule].toSorted((a, b) => a.day.localeCompare(b.day)).at(-1)
  return last === undefined ? null : { day: last.day, sentence: last.sentence }
}

/** Calculates the deadline that the regulations set for a step. Returns null if they set none. */
function latestOf(number: number, { answers, county }: Way): Reckoned | null {
  if (number === 2) return talkBy(said(answers, 'appliedOn'), county)
  if (number === 16 || number === 17) return approvalBy(said(answers, 'admittedOn'), county)
  return number === 24 ? settlementBy(said(answers, 'decidedOn'), county) : null
}

interface Next {
  step: string
  number: number
  words: LocalizedText
  isCommittees: boolean
  earliest: Reckoned | null
  latest: Reckoned | null
  /** For a step without a running time limit, the date from which the branch is reminded. */
  askOn: string | null
}

/** Returns the next step, or null if the admission has ended. A half-yearly examination that is due comes first. */
export function nextOf(way: Way, today: string): Next | null {
  const { state, answers, county } = way
  const next = (step: string, number: number, askOn: string | null = null, earliest = earliestOf(step, way)): Next => {
    const [zh = '', en = ''] = numbered[number - 1] ?? []
    const isCommittees = defined.steps[step]?.by === 'committee'
    return { step, number, words: { zh, en }, isCommittees, earliest, latest: latestOf(number, way), askOn }
  }
  const [step, number] = awaited[state] ?? []
  if (step === undefined || number === undefined) return null
  if (state === 'TALKED') return next(step, number, considerFrom(said(answers, 'appliedOn'), county))
  if (state === 'ACTIVIST') {
    const due = examinationOn(said(answers, 'activistOn'), Number(answers['examined'] ?? 0) + 1, county)
    const ripe = targetFrom(said(answers, 'activistOn'), county).day
    return due.day <= ripe || due.day <= today ? next('examine', 6, due.day, due) : next(step, number, ripe)
  }
  if (state !== 'PROBATION') return next(step, number)
  const due = examinationOn(said(answers, 'admittedOn'), Number(answers['observed'] ?? 0) + 1, county)
  const ends = probationOf(way)
  const askOn = addMonths(ends.day, -count('DEV-TIMES', 'monthsBefore', { on: ends.day, at: county }))
  if (due.day < askOn && today < askOn) return next('observe', 21, due.day, due)
  return { ...next(step, number, askOn, null), latest: ends }
}

/** Describes the next milestone during examinations (steps 6 and 21): one year as an activist, or the end of probation. */
export function aheadOf(number: number, way: Way): LocalizedText | null {
  if (number !== 6 && number !== 21) return null
  const { zh, en } = dated((number === 6 ? targetFrom(said(way.answers, 'activistOn'), way.county) : probationOf(way)).day)
  return number === 6
    ? say(`积极分子满一年：${zh}起`, `A year as an activist: from ${en}`)
    : say(`预备期满：${zh}`, `The probation ends on ${en}`)
}

/** Returns the number of the first unfinished step. For an admission that ended early, it is derived from the recorded dates. */
function reached(way: Way, today: string): number {
  const last = numbered.findLastIndex(([, , key = '']) => said(way.answers, key) !== '')
  return nextOf(way, today)?.number ?? last + 2
}

export function stagesOf(way: Way, today: string): Shown['stages'] {
  const [here, isOpen] = [reached(way, today), way.state in awaited]
  return stages.map(([words, ...steps]) => ({
    words,
    steps: steps.map((step) => {
      const [zh, en, key = ''] = step
      const number = numbered.indexOf(step) + 1
      const stands = number < here ? 'DONE' : number === here && isOpen ? 'NOW' : 'AHEAD'
      return { number, words: { zh, en }, stands, on: (stands === 'DONE' && said(way.answers, key)) || null }
    }),
  }))
}

/** For each document, its step number and the answer whose presence shows that the document exists. */
const papers = {
  application: [1, 'appliedOn'],
  talk: [2, 'talkedOn'],
  recommendation: [3, 'recommendedBy'],
  filing: [4, 'filedOn'],
  examination: [6, 'examinedOn'],
  target: [8, 'proposedOn'],
  vetting: [10, 'vettedOn'],
  training: [11, 'trainedOn'],
  review: [12, 'reviewedOn'],
  preview: [13, 'previewedOn'],
  book: [14, 'filledOn'],
  admission: [15, 'filledOn'],
  interview: [16, 'interviewedOn'],
  approval: [17, 'approvedOn'],
  oath: [20, 'swornOn'],
  observation: [21, 'observedOn'],
  request: [22, 'requestedOn'],
  decision: [23, 'decidedOn'],
  settlement: [24, 'settledOn'],
} as const

export type Paper = keyof typeof papers

/** Handwritten or sealed documents. The table of contents lists them, but the originals are added to the file manually. */
const originals: readonly Paper[] = ['application', 'vetting', 'training', 'book', 'request']

/** Lists the documents that exist or should exist by now, plus the next one, in archive order. */
export function papersOf(way: Way, today: string): (Shown['papers'][number] & { paper: Paper })[] {
  const { answers, state } = way
  const here = reached(way, today)
  const held = (answers['held'] ?? []) as string[]
  const wasExtended = answers['months'] !== undefined
  return Object.entries(papers).flatMap(([name, [number, key]]) => {
    const paper = name as Paper
    const isThere = answers[key] !== undefined && (number < here || number === 6 || number === 21 || (wasExtended && number > 21))
    // A member who is disqualified during probation may never have reached steps 20 to 22.
    const isSkipped = answers['motion'] === 'CANCEL' && number >= 20 && number <= 22 && here > 23
    if (!isThere && (isSkipped || number > here || (number === here && !(state in awaited)))) return []
    const stands = isThere ? 'THERE' : held.includes(paper) ? 'ON_PAPER' : number < here ? 'MISSING' : 'NEXT'
    return [
      {
        paper,
        words: defined.forms['held']?.['held']?.options?.[paper] ?? say(paper, paper),
        stands,
        printed: isThere && !originals.includes(paper),
      },
    ]
  })
}

/** Lists the documents to print before a general meeting: the public notice and the ballots. */
export const toUse = ({ state, answers }: Way) =>
  state !== 'FILLED' && state !== 'REQUESTED'
    ? []
    : [
        ...(answers['postedOn'] === undefined ? [] : [{ paper: 'notice', words: say('公示', 'Public notice') }]),
        { paper: 'ballots', words: say('票决单', 'Ballots') },
      ]

export const missingIn = (way: Way, today: string): LocalizedText[] =>
  papersOf(way, today).flatMap(({ words, stands }) => (stands === 'MISSING' ? [words] : []))

/** Lists every date derived from the recorded dates, each as a sentence that explains the calculation. */
export function sumsOf(way: Way): LocalizedText[] {
  const { answers, county } = way
  const from = (key: string, reckon: (day: string, at: string) => { sentence: LocalizedText }) =>
    said(answers, key) === '' ? [] : [reckon(said(answers, key), county).sentence]
  return [
    ...from('appliedOn', talkBy),
    ...from('activistOn', targetFrom),
    ...from('postedOn', meetingAfterNotice),
    ...from('admittedOn', approvalBy),
    ...from('admittedOn', probationEnds),
    ...(said(answers, 'extendedUntil') === '' ? from('admittedOn', probationExtendedUntil) : [probationOf(way).sentence]),
    ...from('decidedOn', settlementBy),
  ]
}
