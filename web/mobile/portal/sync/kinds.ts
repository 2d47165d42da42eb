/** Maps each offline command to the page where the user can correct and resend it after a rejection. */
import type { Waiting } from '../../../shared/offline/exchange.ts'

interface Kind {
  /** Returns the path of the page that creates this command. */
  page: (act: Waiting) => string
  /** True if the command holds user input, which is restored to the form after a rejection. */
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

/**
 * Only a service counter can queue these, because it has reserved case numbers and prints receipts. The mobile app sends them online only.
 */
const ofCounter = new Set(['cases.openCase', 'cases.takeStep'])
export const covers = ({ id }: { id: string }): boolean => !ofCounter.has(id)

/** True if the plan has never been saved on the server. */
const isNew = ({ body }: Waiting) => (body as { version?: number }).version === undefined

/** Returns the path of the page that creates or retries a command. */
export const pageOf = (act: Waiting): string => kindOf(act)?.page(act) ?? '/sync'

/** Returns true if a command holds user input that must be restored after a rejection. */
export const holdsWords = (act: Pick<Waiting, 'operation'>): boolean => kindOf(act)?.form === true
