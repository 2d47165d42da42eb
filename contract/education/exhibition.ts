/** The exhibition centre (展示体验中心): online halls, their kiosks, and the booking calendar of a venue. Visitors are not recorded. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { authoring } from '../party-life/questionbank.ts'
import { QuizQuestion } from '../party-life/quiz.ts'
import { Captions, PackReview } from '../party-life/study.ts'
import { Day, Done, Id, idParams, line, Moment, Month, page, PageQuery, Sentence, text, Version } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'

export const exhibitKinds = vocabulary({
  PICTURE_WALL: { zh: '图片墙', en: 'Picture wall' },
  TIMELINE: { zh: '时间轴', en: 'Timeline' },
  SCREENING: { zh: '影片', en: 'Film' },
  PANORAMA: { zh: '360°全景', en: '360° panorama' },
  VISITOR_QUIZ: { zh: '互动答题', en: 'Quiz' },
  FIGURES: { zh: '实时数据', en: 'Live figures' },
})
export const publicFigures = vocabulary({
  MEMBER_COUNT: { zh: '党员（名）', en: 'Members' },
  BRANCH_COUNT: { zh: '党支部（个）', en: 'Branches' },
  MEETING_COUNT: { zh: '今年组织生活（场）', en: 'Meetings this year' },
  THEME_DAY_COUNT: { zh: '今年主题党日（次）', en: 'Theme days this year' },
})

const exhibitFields = {
  id: Id,
  kind: z.enum(exhibitKinds),
  title: line(60),
  text: text(3000).default(''),
  /** The pictures of a wall, the one picture of a panorama, or the events of a timeline, whose `label` is the date. */
  items: z
    .array(z.strictObject({ fileId: Id.nullable(), label: text(40).default(''), text: text(500).default('') }))
    .max(40)
    .default([]),
  /** Assets of the media library: the film, and the audio guide of any exhibit. */
  filmId: Id.nullable().default(null),
  audioId: Id.nullable().default(null),
  figures: z.array(z.enum(publicFigures)).max(publicFigures.length).default([]),
}

export const ExhibitInput = z.strictObject({ ...exhibitFields, questionIds: z.array(Id).max(20).default([]) })
export type ExhibitInput = z.output<typeof ExhibitInput>
export const Exhibit = z.object({ ...exhibitFields, questions: z.array(QuizQuestion) })
export type Exhibit = z.output<typeof Exhibit>

export const HallRow = z.object({
  id: Id,
  organisationId: Id,
  organisationName: z.string(),
  title: z.string(),
  summary: z.string(),
  /** The entry of the register `halls` that visitors can book. */
  venueId: Id.nullable(),
  /** The first picture. */
  coverId: Id.nullable(),
  exhibitCount: z.int(),
  /** Visitors get the content that last passed its reviews. */
  isOpen: z.boolean(),
  /** Null for visitors. */
  review: PackReview.nullable(),
  /** The latest content is not yet public. False for visitors. */
  hasDraft: z.boolean(),
  version: Version,
})
export type HallRow = z.output<typeof HallRow>

export const Hall = HallRow.extend({
  exhibits: z.array(Exhibit),
  /** Every picture and asset, for a kiosk to store. An asset whose licence has ended is left out. */
  files: z.array(z.object({ id: Id, bytes: z.int(), sha256: z.string(), captions: z.array(Captions) })),
  /** Totals of the hall's organisation, for those that an exhibit shows. */
  figures: z.array(z.object({ figure: z.enum(publicFigures), value: z.int() })),
  readAt: Moment,
})
export type Hall = z.output<typeof Hall>

const hallPath = '/organisations/:organisationId/halls/:hallId'
const hallParams = idParams('organisationId', 'hallId')
/** Asks for the latest content instead of the public one. Only curators and reviewers get it. */
const draft = z.literal('true').optional()

export const listOpenHalls = operation({
  id: 'exhibition.listOpenHalls',
  method: 'GET',
  path: '/halls',
  summary: { zh: '查询已开放的网上展厅', en: 'List the open halls' },
  access: { public: true },
  query: PageQuery.extend({ q: line(60).optional() }),
  returns: page(HallRow),
})

export const getHall = operation({
  id: 'exhibition.getHall',
  method: 'GET',
  path: '/halls/:hallId',
  summary: { zh: '查询展厅及其展项', en: 'Get a hall with its exhibits' },
  access: { public: true },
  params: idParams('hallId'),
  query: z.strictObject({ draft }),
  returns: Hall,
  fails: ['NOT_FOUND'],
})

export const getHallFile = operation({
  id: 'exhibition.getHallFile',
  method: 'GET',
  path: '/halls/:hallId/files/:fileId',
  summary: { zh: '下载展厅的图片或音视频', en: 'Download a picture or an asset of a hall' },
  access: { public: true },
  params: idParams('hallId', 'fileId'),
  query: z.strictObject({ draft, size: z.enum(['small', 'medium']).optional() }),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const listHalls = operation({
  id: 'exhibition.listHalls',
  method: 'GET',
  path: '/organisations/:organisationId/halls',
  summary: { zh: '查询本级、下级的展厅和上级已开放的展厅', en: 'List own and subordinate halls, and superiors’ open ones' },
  access: authoring,
  params: idParams('organisationId'),
  query: PageQuery,
  returns: page(HallRow),
})

export const putHall = operation({
  id: 'exhibition.putHall',
  method: 'PUT',
  path: hallPath,
  summary: { zh: '保存展厅草稿或提交审核', en: 'Save a hall as a draft, or submit it for review' },
  access: authoring,
  params: hallParams,
  /** A change during a review starts the review again, even without `submits`. */
  body: z.strictObject({
    title: line(60),
    summary: text(300).default(''),
    venueId: Id.nullable().default(null),
    exhibits: z.array(ExhibitInput).min(1, '请至少添加一个展项 / add at least one exhibit').max(40),
    submits: z.boolean().default(false),
    version: Version.optional(),
  }),
  returns: Hall,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION', 'WRONG_STATE'],
})

/** The content stays as a draft, and needs its reviews to open again. */
export const closeHall = operation({
  id: 'exhibition.closeHall',
  method: 'PUT',
  path: `${hallPath}/closure`,
  summary: { zh: '关闭展厅', en: 'Close a hall' },
  access: { ...authoring, afterEnd: true },
  params: hallParams,
  body: z.strictObject({}),
  returns: Done,
  fails: ['NOT_FOUND'],
})

/** A kiosk chooses its own six-digit code, and shows it to the guide. */
const kioskParams = z.strictObject({
  hallId: Id,
  code: z.string().regex(/^\d{6}$/, '请输入屏幕上的 6 位导览码 / enter the six-digit code'),
})

/** For officers of the hall's organisation, its superiors and its subordinates. */
export const stepKiosk = operation({
  id: 'exhibition.stepKiosk',
  method: 'PUT',
  path: '/halls/:hallId/kiosks/:code',
  summary: { zh: '讲解员切换触摸屏的展项', en: 'Show an exhibit on a kiosk, as its guide' },
  access: { self: true },
  params: kioskParams,
  /** Null ends the tour. */
  body: z.strictObject({ exhibitId: Id.nullable() }),
  returns: Done,
  fails: ['NOT_FOUND', 'NOT_ALLOWED'],
})

export const getKioskStep = operation({
  id: 'exhibition.getKioskStep',
  method: 'GET',
  path: '/halls/:hallId/kiosks/:code',
  summary: { zh: '查询讲解员选择的展项', en: 'Get the exhibit that a kiosk’s guide has chosen' },
  access: { public: true },
  params: kioskParams,
  /** `exhibitId` is null ten minutes after the last step. `step` rises with each. */
  returns: z.object({ exhibitId: Id.nullable(), step: z.int() }),
})

export const getVisitCalendar = operation({
  id: 'exhibition.getVisitCalendar',
  method: 'GET',
  path: '/venues/:venueId/calendar',
  summary: { zh: '查询展馆一个月的预约情况', en: 'Get a venue’s bookings in a month' },
  access: { public: true },
  params: idParams('venueId'),
  query: z.strictObject({ month: Month.optional() }),
  returns: z.object({
    month: Month,
    /** Visitors per half day. */
    capacity: z.int(),
    /** The days of the month on which the venue takes no visitors. */
    closedDays: z.array(Day),
    /** The half days of other days that are outside the opening hours. */
    closedHalves: z.array(z.object({ day: Day, half: z.string() })),
    /** The half days that have a request. `half` is an option of the procedure `visit`. */
    slots: z.array(
      z.object({
        day: Day,
        half: z.string(),
        /** Visitors whose booking is confirmed or proposed. */
        booked: z.int(),
        /** Only for the venue's staff. */
        visits: z.array(
          z.object({ caseId: Id, procedure: z.string(), group: z.string(), heads: z.int(), guide: z.string(), stateName: Sentence }),
        ),
      }),
    ),
  }),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'exhibition', description: '展示体验中心 / Exhibition centre' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'exhibition.hall.saved': { zh: '保存网上展厅', en: 'Save an online hall' },
  'exhibition.hall.opened': { zh: '开放网上展厅', en: 'Open an online hall' },
  'exhibition.hall.closed': { zh: '关闭网上展厅', en: 'Close an online hall' },
}
