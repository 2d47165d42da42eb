/** Holds, marks, calibrates and settles an assessment session through the API. */
import { randomUUID } from 'node:crypto'
import type { BodyIn } from '#contract/operation'
import { calibrateMark, getSeatedSession, giveMarks, putSessionStep, settleSession } from '#contract/appraisal/sessions'
import type { Person } from '../harness/person.ts'

/** `organisationId`: the office that assesses. */
export type AssessmentSessionParams = {
  organisationId: string
  sessionId: string
}

/** Takes a step in a session. A session cannot begin before its scheduled day. */
export const takeSessionStep = (
  expert: Person,
  at: AssessmentSessionParams,
  kind: BodyIn<typeof putSessionStep>['kind'],
  reason?: string,
): Promise<unknown> =>
  expert.call(putSessionStep, { params: { ...at, stepId: randomUUID() }, body: reason === undefined ? { kind } : { kind, reason } })

/** Marks every rubric indicator, adding a reason for 0 and 100. @param mark in hundredths: one value, or a function of code and index */
export async function giveAllMarks(
  expert: Person,
  params: AssessmentSessionParams,
  mark: number | ((code: string, n: number) => number),
): Promise<void> {
  const { indicators } = await expert.call(getSeatedSession, { params })
  const codes = indicators.filter(({ kind }) => kind === 'RUBRIC').map(({ code }) => code)
  const marks = codes.map((code, n) => [code, typeof mark === 'number' ? mark : mark(code, n)] as const)
  const reasons = marks.filter(([, each]) => each % 10_000 === 0).map(([code]) => [code, '对照评分标准逐条核实'] as const)
  await expert.call(giveMarks, { params, body: { marks: Object.fromEntries(marks), reasons: Object.fromEntries(reasons) } })
}

/** Has experts justify their outlying marks, then settles as the chair. @param experts all experts who gave marks, the chair first */
export async function settleMarks(experts: readonly Person[], params: AssessmentSessionParams): Promise<void> {
  const [chair] = experts
  if (chair === undefined) throw new Error('a panel has a chair')
  const { calibration } = await chair.call(getSeatedSession, { params })
  for (const { code, marks } of calibration?.lines ?? [])
    for (const { accountId, mark } of marks.filter(({ standsOut, reason }) => standsOut && reason === ''))
      await experts
        .find((expert) => expert.accountId === accountId)
        ?.call(calibrateMark, { params: { ...params, changeId: randomUUID() }, body: { code, mark, reason: '现场核实后仍持此意见' } })
  const { version } = await chair.call(getSeatedSession, { params })
  await chair.call(settleSession, { params, body: { version } })
}

/**
 * Takes a session from WAITING to SETTLED.
 * @param experts the chair first
 * @param markOf returns the mark for an expert's index and an indicator's code
 */
export async function holdSession(
  experts: readonly Person[],
  at: AssessmentSessionParams,
  markOf = (n: number, _code: string) => 8400 + 100 * n,
): Promise<void> {
  for (const kind of ['BEGIN', 'END'] as const) for (const chair of experts.slice(0, 1)) await takeSessionStep(chair, at, kind)
  for (const [n, expert] of experts.entries()) await giveAllMarks(expert, at, (code) => markOf(n, code))
  await settleMarks(experts, at)
}
