/** What the party, governance, education and assessment boards show in their centre. None of it follows the board's period. */
import { z } from 'zod'
import { sessionStates } from '../appraisal/assessments.ts'
import { Figure } from '../data/question.ts'
import { Day, Id, Moment, Sentence } from '../schemas.ts'

/** The five largest groups that may be shown, in the order of their codes. A last one without a name holds all others. */
const FlowGroups = z.array(z.object({ name: Sentence.nullable(), members: Figure }))

const PartyCentre = z.object({
  kind: z.literal('party'),
  /** The members who are away now. Null while `isPending`, or if the place has no party organisation. */
  flows: z.object({ total: Figure, origins: FlowGroups, destinations: FlowGroups }).nullable(),
  isPending: z.boolean(),
  /** Covers of the past year's public news, newest first, for `news.getArticleFile`. Photos in meeting records never reach a board. */
  photos: z.array(z.object({ articleId: Id, fileId: Id, title: z.string(), organisationName: z.string(), publishedAt: Moment })),
})

const GovernanceCentre = z.object({
  kind: z.literal('governance'),
  /** The past year's fixed reports with both photos published, newest first, for `reports.getPublicPhoto`. */
  reports: z.array(
    z.object({
      id: Id,
      category: Sentence,
      summary: z.string(),
      areaName: z.string(),
      unitName: z.string().nullable(),
      madeOn: Day,
      beforePhotoId: Id,
      afterPhotoId: Id,
    }),
  ),
})

const EducationCentre = z.object({
  kind: z.literal('education'),
  /** The newest courses on offer in the place. Empty for a wall, because only members may read their titles. */
  courses: z.array(z.object({ id: Id, title: z.string(), minutes: z.int(), organisationName: z.string() })),
  /** The largest topics of the courses on offer. Courses without a topic have the empty name. */
  topics: z.array(z.object({ name: z.string(), courseCount: z.int() })),
})

const Session = z.object({
  id: Id,
  /** Null unless the viewer's unit runs the assessment or is the assessed unit. */
  unitName: z.string().nullable(),
  areaName: z.string().nullable(),
  organiserName: z.string(),
  startsAt: Moment,
  panel: z.int().nullable(),
  state: z.enum(sessionStates),
})

const AssessmentCentre = z.object({
  kind: z.literal('assessment'),
  /** Today if it has sessions, else the next day that has, else the latest. Null if none is announced. */
  day: Day.nullable(),
  total: z.int(),
  /** That day's sessions by time. Of more than 60, those with confirmed scores are left out first. */
  sessions: z.array(Session),
  /** A few sessions of other days: the next ones, then the latest. */
  others: z.array(Session),
})

export const BoardCentre = z.discriminatedUnion('kind', [PartyCentre, GovernanceCentre, EducationCentre, AssessmentCentre])
export type BoardCentre = z.output<typeof BoardCentre>
export type CentreOf<Kind extends BoardCentre['kind']> = Extract<BoardCentre, { kind: Kind }>
