import type { Lesson } from '#contract/education/timetable'
import { type Context, type LocalizedText, sql } from '#platform'

export const lessonColumns = sql`l.id, l.title, l.mode, l.starts_at, l.ends_at, l.room_id, l.room_name, l.teacher_id, l.teacher_name, l.pack_id, l.version`

export const listLessons = (ctx: Context, classId: string): Promise<Lesson[]> =>
  ctx.query(sql<Lesson>`select ${lessonColumns} from training.lesson l where class_id = ${classId} order by starts_at, ends_at, id`)

/** @throws DomainError NOT_FOUND */
export const getLesson = (
  ctx: Context,
  { classId, lessonId }: { classId: string; lessonId: string },
): Promise<Lesson & { code: string; organisationId: string }> =>
  ctx.get(sql<Lesson & { code: string; organisationId: string }>`
    select ${lessonColumns}, l.code, l.organisation_id from training.lesson l where id = ${lessonId} and class_id = ${classId}`)

/** Formats a period in Asia/Shanghai, such as 3月5日 09:00至11:00. */
export function formatLessonTime({ startsAt, endsAt }: Pick<Lesson, 'startsAt' | 'endsAt'>): LocalizedText {
  const [start = '', end = ''] = [startsAt, endsAt].map((moment) => new Date(Date.parse(moment) + 8 * 3_600_000).toISOString())
  const format = (day: (local: string) => string, to: string) =>
    `${day(start)} ${start.slice(11, 16)}${to}${end.slice(0, 10) === start.slice(0, 10) ? '' : `${day(end)} `}${end.slice(11, 16)}`
  return {
    zh: format((local) => `${Number(local.slice(5, 7))}月${Number(local.slice(8, 10))}日`, '至'),
    en: format((local) => local.slice(0, 10), '–'),
  }
}
