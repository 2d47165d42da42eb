/** Decides who graduates (结业). The step `graduate` of an enrolment issues the certificate, and the ledger reads its hours. */
import { activeStates, admittedStates, type BatchResult, type listResults as listResultsOperation } from '#contract/education/classes'
import type { AttemptRow, Exam } from '#contract/education/exams'
import type { Lesson } from '#contract/education/timetable'
import type { ReturnsOf } from '#contract/operation'
import { applyAutomaticStep, type CaseDetail, loadListedAnswers, readCaseDetail } from '#modules/core/cases'
import { isRevokedEnrolment } from '#modules/party-life/study'
import { type Context, domainError, DomainError, type LocalizedText, type Services, sql, validationError } from '#platform'
import { type Answers, isChosen, isMember } from '#procedures'
import { dayOf } from '#rules'
import { listAttemptRows } from '../exams/grading.ts'
import { findExam } from '../exams/settings.ts'
import { listAttendance } from '../lessons/attendance.ts'
import { listLessons } from '../lessons/read.ts'
import { forEachMember, takeStep } from './enrolments.ts'
import { getSettings } from './quotas.ts'
import { assertNotCancelled, attendedStates, type Keys, listLearners, type OwnClass, getOwnClass } from './read.ts'

type Result = ReturnsOf<typeof listResultsOperation>['items'][number]

/** A course counts with its nominal length, because it may be open for days. */
async function weighLessons(ctx: Context, lessons: readonly Lesson[]): Promise<Map<string, number>> {
  const packIds = lessons.flatMap(({ packId }) => packId ?? [])
  const packs = await ctx.query(sql<{ id: string; minutes: number }>`select id, minutes from study.pack where id = any(${packIds}::uuid[])`)
  const minutesOf = ({ packId, startsAt, endsAt }: Lesson) =>
    packs.find(({ id }) => id === packId)?.minutes ?? (Date.parse(endsAt) - Date.parse(startsAt)) / 60_000
  return new Map(lessons.map((lesson) => [lesson.id, minutesOf(lesson)]))
}

function findExamObstacle(exam: Exam | undefined, attempts: readonly AttemptRow[]): LocalizedText | null {
  if (exam === undefined || attempts.some(({ isPassed }) => isPassed)) return null
  if (attempts.length === 0) return { zh: '未参加考试', en: 'Has not taken the exam' }
  return attempts.some(({ mark }) => mark === null)
    ? { zh: '尚未交卷或待阅卷', en: 'Not yet handed in or marked' }
    : { zh: '考试未合格', en: 'Failed the exam' }
}

async function calculateResults(ctx: Context, own: Pick<OwnClass, 'id' | 'hours'>, memberIds?: readonly string[]): Promise<Result[]> {
  const learners = (await listLearners(ctx, own.id, memberIds)).filter(({ state }) => admittedStates.includes(state))
  const ids = learners.map(({ memberId }) => memberId)
  const [lessons, exam, { minAttendancePercent: least }] = await Promise.all([
    listLessons(ctx, own.id),
    findExam(ctx, own.id),
    getSettings(ctx, own.id),
  ])
  const weights = await weighLessons(ctx, lessons)
  const total = [...weights.values()].reduce((sum, minutes) => sum + minutes, 0)
  const attended = (await listAttendance(ctx, lessons, ids)).filter(({ state }) => state === 'ATTENDED')
  const attendance = Map.groupBy(attended, ({ memberId }) => memberId)
  const attempts = Map.groupBy(await listAttemptRows(ctx, own.id, ids), ({ memberId }) => memberId)
  return learners.map(({ path: _path, ...learner }) => {
    const minutes = (attendance.get(learner.memberId) ?? []).reduce((sum, { lessonId }) => sum + (weights.get(lessonId) ?? 0), 0)
    const percent = total === 0 ? null : Math.floor((minutes * 100) / total)
    const hours = total === 0 || minutes === total ? own.hours : Math.floor((own.hours * minutes * 2) / total) / 2
    const taken = attempts.get(learner.memberId) ?? []
    const marks = taken.flatMap(({ mark }) => mark ?? [])
    const tooLittle = {
      zh: `出勤${percent}%，要求${Math.max(1, least)}%以上且满半学时`,
      en: `Attended ${percent}%; ${least}% and half an hour are required`,
    }
    const obstacle = (percent ?? 100) < least || hours < 0.5 ? tooLittle : findExamObstacle(exam, taken)
    return {
      ...learner,
      attendancePercent: percent,
      mark: marks.length === 0 ? null : Math.max(...marks),
      hours,
      obstacle: learner.state === 'GRADUATED' ? null : activeStates.includes(learner.state) ? obstacle : learner.stateName,
    }
  })
}

/**
 * Checks a step that credits hours, whichever route takes it. A class whose roll was never taken on the platform may record attendance freely.
 * @returns the answer `part`, if attendance has earned less than the class's hours
 * @throws DomainError WRONG_STATE if the learner does not qualify; INVALID for more hours than earned
 */
export async function checkCredit(ctx: Context, { life }: CaseDetail, step: 'graduate' | 'attended', { part }: Answers): Promise<Answers> {
  const { class: chosen, member, hours } = life.answers
  if (!isChosen(chosen) || !isMember(member)) return {}
  const anyMark = sql`select from training.attendance a join training.lesson l on l.id = a.lesson_id
    where l.class_id = ${chosen.entryId} and a.state <> 'LEAVE_REQUESTED' limit 1`
  if (step === 'attended' && (await ctx.find(anyMark)) === undefined) return {}
  const [result] = await calculateResults(ctx, { id: chosen.entryId, hours: Number(hours) }, [member.memberId])
  if (result === undefined) throw notAdmittedError()
  const { name, obstacle, hours: earned } = result
  if (obstacle !== null && (step === 'graduate' || earned === 0))
    throw domainError(
      'WRONG_STATE',
      `${name}不符合条件：${obstacle.zh}。请先在培训班页面更正考勤、阅卷或安排补考。`,
      `${name} does not qualify: ${obstacle.en}. Correct the attendance, mark the paper or set a resit on the class page.`,
    )
  if (typeof part !== 'number') return earned < Number(hours) ? { part: earned } : {}
  if (part <= earned) return {}
  throw validationError(
    'INVALID',
    'body.answers.part',
    `按考勤最多计${earned}学时。考勤有误的，请先在培训班页面更正。`,
    `Attendance earns at most ${earned} hours. If it is wrong, correct it on the class page.`,
  )
}

const notAdmittedError = (): DomainError => domainError('WRONG_STATE', '该党员未被本班录取。', 'This member was not admitted to the class.')

/** Lists each learner's result. Hours that are already credited are read from the enrolment. */
export async function listResults(ctx: Context, keys: Keys, own: OwnClass): Promise<{ items: Result[] }> {
  const credited = await ctx.query(sql<{ id: string; county: string; procedure: string; version: number; isRevoked: boolean }>`
    select id, county, procedure, version, ${isRevokedEnrolment} as is_revoked
    from cases.case e where about_id = ${own.id} and procedure = 'enrolment' and state = any(${attendedStates}::text[])`)
  const answers = await loadListedAnswers(ctx, keys, credited)
  const revoked = new Set(credited.filter(({ isRevoked }) => isRevoked).map(({ id }) => id))
  const items = (await calculateResults(ctx, own)).map((result) => {
    const { hours = result.hours, part = hours } = answers.get(result.caseId) ?? {}
    if (revoked.has(result.caseId)) return { ...result, hours: 0, obstacle: { zh: '结业证书已撤销', en: 'Certificate revoked' } }
    return { ...result, hours: Number(part) }
  })
  ctx.audit({ operation: 'training.listResults', county: own.node.county, subjectId: own.id, rows: items.length })
  return { items }
}

/** A class is over on its last day, once its lessons in a room or by video have ended. @throws DomainError WRONG_STATE */
async function assertOver(ctx: Context, own: OwnClass): Promise<void> {
  assertNotCancelled(own)
  if (own.state !== 'ANNOUNCED') return
  const lessons = await listLessons(ctx, own.id)
  if (dayOf(ctx.now) < own.lastDay || lessons.some(({ mode, endsAt }) => mode !== 'COURSE' && new Date(endsAt) > ctx.now))
    throw domainError(
      'WRONG_STATE',
      `培训尚未结束，请在${own.lastDay}最后一课结束后办理结业。`,
      `The class is not over. Graduate learners after its last lesson on ${own.lastDay}.`,
    )
}

/**
 * Graduates those of the members who meet the conditions. The first graduation ends a class on its last day. Idempotent.
 * @throws DomainError WRONG_STATE if the class is not over
 */
export async function graduateLearners(
  ctx: Context,
  services: Services,
  own: OwnClass,
  memberIds: readonly string[],
): Promise<BatchResult> {
  await assertOver(ctx, own)
  const results = await calculateResults(ctx, own, memberIds)
  return forEachMember(ctx, memberIds, async (part, memberId) => {
    const result = results.find((each) => each.memberId === memberId)
    if (result === undefined) throw notAdmittedError()
    const { caseId, state, stateName, obstacle } = result
    if (obstacle !== null) throw new DomainError('WRONG_STATE', { sentence: obstacle })
    if (state === 'GRADUATED') return stateName
    const current = own.state === 'ANNOUNCED' ? await getOwnClass(part, services, own.node, own.id, true) : own
    if (current.state === 'ANNOUNCED') await applyAutomaticStep(part, services, current.detail, 'end')
    // A job carries changes and the end of the class to its enrolments, and may not have run yet.
    const read = () => readCaseDetail(part, services, sql`k.id = ${caseId}`, true)
    const { answers } = (await read()).life
    if (answers['hours'] !== own.hours || answers['lastDay'] !== own.lastDay)
      await applyAutomaticStep(part, services, await read(), 'changed')
    await applyAutomaticStep(part, services, await read(), 'end')
    return takeStep(part, services, own.node, caseId, 'graduate')
  })
}
