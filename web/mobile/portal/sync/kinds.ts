/** Every kind of act this phone can write down: where it is done, and so where what was refused is put right and sent again. */
import type { Waiting } from '../../../shared/offline/exchange.ts'

interface Kind {
  /** The page on which it is done. */
  page: (act: Waiting) => string
  /** It holds what somebody wrote or marked: refused, that stands in the form again. */
  form?: true
}

const gathering =
  (suffix = '') =>
  ({ params }: Waiting) =>
    `/meetings/${params['organisationId']}/${params['gatheringId']}${suffix}`

const kinds = {
  'meetings.putGathering': {
    form: true,
    page: (act) => (isNew(act) ? `/meetings/plan?again=${act.params['gatheringId']}` : gathering('/edit')(act)),
  },
  'meetings.notifyGathering': { page: gathering() },
  'meetings.startGathering': { page: gathering() },
  'meetings.takeBackStart': { page: gathering() },
  'meetings.putAttendance': { page: gathering('/roll'), form: true },
  'meetings.signInToGathering': { page: gathering('/sign-in') },
  'meetings.askLeave': { page: gathering('/leave'), form: true },
  'meetings.answerNotice': { page: gathering() },
  'meetings.putContribution': { page: gathering('/patrol'), form: true },
  'meetings.decideContribution': { page: gathering() },
  'meetings.putRecord': { page: gathering('/record'), form: true },
  'meetings.signRecord': { page: gathering() },
  'meetings.putExemption': { page: () => '/meetings/exemptions', form: true },
  'meetings.putHomeVisit': { page: () => '/meetings/exemptions', form: true },
  'notifications.readNotification': { page: () => '/notices' },
  'floating.registerMyself': { page: () => '/floating', form: true },
  'floating.takeMyStep': {
    form: true,
    page: ({ body }) => {
      const { action, hostId } = body as { action: string; hostId?: string }
      return action === 'REPORT_IN' ? `/floating/arrive/${hostId}` : '/floating'
    },
  },
  'floating.disputeParticipation': { page: ({ deviceAt }) => `/floating/year/${deviceAt.slice(0, 4)}`, form: true },
  'cases.openMyCase': { page: ({ body }) => `/services/${(body as { procedure: string }).procedure}/apply`, form: true },
  'cases.moveMyCase': { page: ({ params }) => `/cases/${params['caseId']}`, form: true },
  'assessments.giveMarks': { page: ({ params }) => `/sessions/${params['sessionId']}`, form: true },
  'assessments.putSessionNote': { page: ({ params }) => `/sessions/${params['sessionId']}`, form: true },
  'floating.putDoorCheck': { page: gathering('/door'), form: true },
} as const satisfies Record<string, Kind>

type Operation = keyof typeof kinds
/** The last part of an operation's id: `putRecord`. */
export type Verb = Operation extends `${string}.${infer Last}` ? Last : never

export const isKind = (operation: string): operation is Operation => operation in kinds
const kindOf = ({ operation }: Pick<Waiting, 'operation'>): Kind | undefined => (isKind(operation) ? kinds[operation] : undefined)

/** A counter writes these down, since it has numbers and receipts for them; on the phone they need a network. */
const ofCounter = new Set(['cases.openCase', 'cases.takeStep'])
export const covers = ({ id }: { id: string }): boolean => !ofCounter.has(id)

/** A plan nobody has on record yet. */
const isNew = ({ body }: Waiting) => (body as { version?: number }).version === undefined

/** The page on which an act is done, or done again. */
export const pageOf = (act: Waiting): string => kindOf(act)?.page(act) ?? '/sync'

/** Does it hold what somebody wrote, so that it has to stand in its form again when it is refused? */
export const holdsWords = (act: Pick<Waiting, 'operation'>): boolean => kindOf(act)?.form === true
