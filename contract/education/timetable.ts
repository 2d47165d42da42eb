/** A class's timetable (课表) and attendance (签到), and the learner's own view of a class. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Done, Id, idParams, line, Moment, Sentence, Version } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { classParams, classPath, organiserAccess, TrainingClass } from './classes.ts'
import { MyExam } from './exams.ts'

export const lessonModes = vocabulary({
  IN_ROOM: { zh: '现场授课', en: 'On site' },
  BY_VIDEO: { zh: '视频课堂', en: 'Video room' },
  COURSE: { zh: '网络课程', en: 'Online course' },
})
export const lessonAttendances = vocabulary({
  ATTENDED: { zh: '已到', en: 'Present' },
  NOT_ATTENDED: { zh: '缺勤', en: 'Absent' },
  LEAVE_GRANTED: { zh: '请假', en: 'On leave' },
  LEAVE_REQUESTED: { zh: '请假待批', en: 'Leave requested' },
})
export type LessonAttendance = (typeof lessonAttendances)[number]

/** Check-in opens this long before a session starts, and closes when it ends. */
export const checkInLeadMinutes = 60

/** One session of a class. The API says lesson, because a session is also a sign-in. */
export const Lesson = z.object({
  id: Id,
  title: z.string(),
  mode: z.enum(lessonModes),
  startsAt: Moment,
  endsAt: Moment,
  /** Entries of the registers `rooms` and `teachers`. */
  roomId: Id.nullable(),
  roomName: z.string(),
  teacherId: Id.nullable(),
  teacherName: z.string(),
  /** The course of a `COURSE` lesson. Completing it counts as attendance. */
  packId: Id.nullable(),
  version: Version,
})
export type Lesson = z.output<typeof Lesson>

const lessonPath = `${classPath}/lessons/:lessonId` as const
const lessonParams = idParams('organisationId', 'classId', 'lessonId')

export const getTimetable = operation({
  id: 'training.getTimetable',
  method: 'GET',
  path: `${classPath}/lessons`,
  summary: { zh: '查询课表、冲突和签到情况', en: 'Get the timetable with its clashes and attendance' },
  access: organiserAccess,
  params: classParams,
  returns: z.object({
    items: z.array(
      Lesson.extend({
        /** Six digits that learners scan or type. It does not change, so it works in a room without a network. */
        code: z.string(),
        /** Learners who have another class at this time, and a lesson outside the class's days. */
        clashes: z.array(Sentence),
        attendance: z.array(z.object({ memberId: Id, state: z.enum(lessonAttendances), reason: z.string() })),
      }),
    ),
  }),
  fails: ['NOT_FOUND'],
})

/** Refuses a time at which the teacher, the room or this class has another lesson, and names that lesson. */
export const putLesson = operation({
  id: 'training.putLesson',
  method: 'PUT',
  path: lessonPath,
  summary: { zh: '排课或调课', en: 'Add or change a lesson' },
  access: organiserAccess,
  params: lessonParams,
  body: z.strictObject({
    title: line(80),
    mode: z.enum(lessonModes),
    startsAt: Moment,
    endsAt: Moment,
    roomId: Id.nullable().default(null),
    teacherId: Id.nullable().default(null),
    packId: Id.nullable().default(null),
    version: Version.optional(),
  }),
  returns: Lesson,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION', 'WRONG_STATE'],
})

export const deleteLesson = operation({
  id: 'training.deleteLesson',
  method: 'DELETE',
  path: lessonPath,
  summary: { zh: '删除无人签到的课程', en: 'Delete a lesson that no learner has attended' },
  access: organiserAccess,
  params: lessonParams,
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** Of a roll call and a check-in, the one that was made later holds, whichever arrives first. */
export const putRollCall = operation({
  id: 'training.putRollCall',
  method: 'PUT',
  path: `${lessonPath}/attendance`,
  summary: { zh: '点名或审批请假', en: 'Take the roll, or decide on leave' },
  offline: true,
  access: organiserAccess,
  params: lessonParams,
  body: z.strictObject({
    rows: z
      .array(z.strictObject({ memberId: Id, state: z.enum(lessonAttendances) }))
      .min(1)
      .max(10_000),
    /** When the roll was taken; default: now. */
    deviceAt: Moment.optional(),
  }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

const myLessonPath = '/me/classes/:classId/lessons/:lessonId'
const myLessonParams = idParams('classId', 'lessonId')

export const checkIn = operation({
  id: 'training.checkIn',
  method: 'PUT',
  path: `${myLessonPath}/check-in`,
  summary: { zh: '培训签到', en: 'Check in to a lesson' },
  offline: true,
  access: { self: true },
  params: myLessonParams,
  body: z.strictObject({ code: z.string().regex(/^\d{6}$/, '请输入 6 位签到码 / enter the six-digit code'), deviceAt: Moment }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'TOO_MANY_ATTEMPTS'],
})

export const requestLeave = operation({
  id: 'training.requestLeave',
  method: 'PUT',
  path: `${myLessonPath}/leave`,
  summary: { zh: '培训请假', en: 'Ask for leave from a lesson' },
  access: { self: true },
  params: myLessonParams,
  body: z.strictObject({ reason: line(200) }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** For learners and organisers. Entering counts as a learner's check-in. */
export const enterLessonRoom = operation({
  id: 'training.enterLessonRoom',
  method: 'PUT',
  path: `${myLessonPath}/room`,
  summary: { zh: '进入视频课堂', en: 'Open the video room of a lesson' },
  access: { self: true },
  params: myLessonParams,
  returns: z.object({ roomId: Id }),
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const MyClass = TrainingClass.extend({
  enrolment: z.object({ caseId: Id, state: z.string(), stateName: Sentence }),
  lessons: z.array(Lesson.extend({ attendance: z.enum(lessonAttendances).nullable() })),
  exam: MyExam.nullable(),
  hasGivenFeedback: z.boolean(),
})
export type MyClass = z.output<typeof MyClass>

export const listMyClasses = operation({
  id: 'training.listMyClasses',
  method: 'GET',
  path: '/me/classes',
  summary: { zh: '查询本人最近参加的培训班', en: 'List my twenty latest classes, with their lessons and exams' },
  access: { self: true },
  returns: z.object({ items: z.array(MyClass) }),
})

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'training.lesson.saved': { zh: '排课', en: 'Save a lesson' },
  'training.lesson.deleted': { zh: '删除课程安排', en: 'Delete a lesson' },
  'training.attendance.marked': { zh: '登记培训考勤', en: 'Record attendance at a lesson' },
}
