/**
 * Warns of a room that is too small, and of a room or teacher that another class uses. These are no refusals: a class names only days, two
 * classes can share a day, and lessons may be online. The timetable has the times, and refuses a real clash.
 */
import type { Lesson } from '#contract/education/timetable'
import { type CaseDetail, readCaseUnrestricted } from '#modules/core/cases'
import { type Context, type LocalizedText, notifyAll, type RawBuilder, sql, joinSentences } from '#platform'
import { isChosen } from '#procedures'
import { addDays, momentOn } from '#rules'
import { formatLessonTime, lessonColumns } from '../lessons/read.ts'
import { type Keys, toSchedule } from './read.ts'

const entryIdOf = (answer: unknown): string | null => (isChosen(answer) ? answer.entryId : null)
const hasNoTimetable = (classId: RawBuilder<unknown>) => sql`not exists (select from training.lesson own where own.class_id = ${classId})`

/** Checks the rooms of the coming lessons, or the class's room while it has no timetable. */
async function listSmallRooms(ctx: Context, { id, life: { answers } }: CaseDetail): Promise<LocalizedText[]> {
  const { places } = toSchedule(answers)
  const rooms = await ctx.query(sql<{ name: string; seats: number }>`
    select name, answers -> 'seats' as seats from registers.entry where latest and id in (
      select room_id from training.lesson where class_id = ${id} and ends_at > ${ctx.now}
      union select ${entryIdOf(answers['room'])}::uuid where ${hasNoTimetable(sql`${id}`)}) order by name`)
  return rooms
    .filter(({ seats }) => seats < places)
    .map(({ name, seats }) => ({
      zh: `“${name}”只有${seats}个座位，本班有${places}个名额，请更换场所或调减名额。`,
      en: `“${name}” has ${seats} seats for ${places} places. Choose another room or offer fewer places.`,
    }))
}

async function listOtherLessons(ctx: Context, { id, life: { answers } }: CaseDetail): Promise<LocalizedText[]> {
  const { firstDay, lastDay } = toSchedule(answers)
  const [from, until] = [firstDay, addDays(lastDay, 1)].map((day) => new Date(momentOn(day, '00:00')))
  const roomId = entryIdOf(answers['room'])
  const lessons = await ctx.query(sql<Lesson>`
    select ${lessonColumns} from training.lesson l join cases.case k on k.id = l.class_id and k.closed_on is null
    where (l.room_id = ${roomId} or l.teacher_id = ${entryIdOf(answers['teacher'])}) and ${hasNoTimetable(sql`${id}`)}
      and l.ends_at > ${ctx.now} and l.ends_at > ${from} and l.starts_at < ${until}
    order by l.starts_at limit 3`)
  return lessons.map((lesson) => {
    const name = lesson.roomId === roomId ? lesson.roomName : lesson.teacherName
    const { zh, en } = formatLessonTime(lesson)
    return {
      zh: `“${name}”在${zh}已有其他班次的课，请更换，或在课表中错开时间。`,
      en: `“${name}” has a lesson of another class on ${en}. Choose another, or set other times in the timetable.`,
    }
  })
}

/** Finds classes without a timetable in the same room on the same days. The room is a class's `about_id`; its days are encrypted. */
async function listOtherClasses(ctx: Context, keys: Keys, { id, life: { answers } }: CaseDetail): Promise<LocalizedText[]> {
  const own = toSchedule(answers)
  const others = await ctx.query(sql<{ county: string; id: string }>`
    select county, id from cases.case k where about_id = ${entryIdOf(answers['room'])} and procedure = 'training-class'
      and closed_on is null and id <> ${id} and ${hasNoTimetable(sql`k.id`)} order by number`)
  const warnings: LocalizedText[] = []
  for (const other of others) {
    const { title, firstDay, lastDay } = toSchedule((await readCaseUnrestricted(ctx, keys, other)).life.answers)
    if (firstDay <= own.lastDay && lastDay >= own.firstDay)
      warnings.push({
        zh: `“${own.roomName}”同期已安排“${title}”，请更换场所，或与该班在课表中错开时间。`,
        en: `“${title}” uses “${own.roomName}” on the same days. Choose another room, or set different times in both timetables.`,
      })
  }
  return warnings
}

/** Lists the warnings for the case page, which cannot decrypt other classes. */
export const listCaseWarnings = async (ctx: Context, detail: CaseDetail): Promise<LocalizedText[]> => [
  ...(await listSmallRooms(ctx, detail)),
  ...(await listOtherLessons(ctx, detail)),
]

/** Lists all warnings. A class that has ended has none. */
export const listClassWarnings = async (ctx: Context, keys: Keys, detail: CaseDetail): Promise<LocalizedText[]> =>
  detail.closedOn === null ? [...(await listCaseWarnings(ctx, detail)), ...(await listOtherClasses(ctx, keys, detail))] : []

/** Sends the warnings to the caller, who has just opened or edited the class and may never open its page. */
export async function notifyOfWarnings(ctx: Context, keys: Keys, detail: CaseDetail): Promise<void> {
  const warnings = await listClassWarnings(ctx, keys, detail)
  if (warnings.length === 0) return
  const { title } = toSchedule(detail.life.answers)
  await notifyAll(ctx, [ctx.account.id], {
    kind: 'training.classWarning',
    title: { zh: `请核实培训安排：${title}`, en: `Check the arrangements: ${title}` },
    body: joinSentences(warnings),
    because: { zh: '该培训班由您开设或修改。', en: 'You opened or edited this class.' },
    href: `/cases/${detail.id}?of=${detail.receivedBy}`,
    once: `class warning ${detail.id}:${detail.rows.length}`,
    insteadOf: `class warning ${detail.id}`,
  })
}
