/** Maps each offline command to the page where the user can correct and resend it after a rejection. */
import type { PendingCommand } from '../../../shared/offline/syncProtocol.ts'

interface CommandKind {
  /** Returns the path of the page that creates this command. */
  page: (command: PendingCommand) => string
  /** True if the command holds user input, which is restored to the form after a rejection. */
  form?: true
}

const gatheringPage =
  (suffix = '') =>
  ({ params }: PendingCommand) =>
    `/meetings/${params['organisationId']}/${params['gatheringId']}${suffix}`

const commandKinds = {
  'meetings.putGathering': {
    form: true,
    page: (command) => (isNew(command) ? `/meetings/plan?again=${command.params['gatheringId']}` : gatheringPage('/edit')(command)),
  },
  'meetings.notifyGathering': { page: gatheringPage() },
  'meetings.startGathering': { page: gatheringPage() },
  'meetings.takeBackStart': { page: gatheringPage() },
  'meetings.putAttendance': { page: gatheringPage('/roll'), form: true },
  'meetings.signInToGathering': { page: gatheringPage('/sign-in') },
  'meetings.askLeave': { page: gatheringPage('/leave'), form: true },
  'meetings.answerNotice': { page: gatheringPage() },
  'meetings.putContribution': { page: gatheringPage('/patrol'), form: true },
  'meetings.decideContribution': { page: gatheringPage() },
  'meetings.putRecord': { page: gatheringPage('/record'), form: true },
  'meetings.signRecord': { page: gatheringPage() },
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
  'cases.moveMyCase': { page: ({ params, body }) => `/cases/${params['caseId']}?step=${(body as { step: string }).step}`, form: true },
  'assessments.giveMarks': { page: ({ params }) => `/sessions/${params['sessionId']}`, form: true },
  'assessments.putSessionNote': { page: ({ params }) => `/sessions/${params['sessionId']}`, form: true },
  'floating.putDoorCheck': { page: gatheringPage('/door'), form: true },
  'incidents.putFieldUpdate': { page: () => '/incidents', form: true },
  'announcements.signAnnouncement': { page: () => '/announcements' },
  'forms.putReply': { page: ({ params }) => `/forms/replies/${params['replyId']}`, form: true },
  'study.finishChapter': { page: ({ params }) => `/study/${params['packId']}` },
  'training.checkIn': { page: ({ params }) => `/training/${params['classId']}` },
  'training.putRollCall': { page: ({ params }) => `/training/${params['classId']}/roll/${params['organisationId']}` },
} as const satisfies Record<string, CommandKind>

type Operation = keyof typeof commandKinds
/** The last part of an operation's id: `putRecord`. */
export type CommandVerb = Operation extends `${string}.${infer Last}` ? Last : never

export const isKnownCommand = (operation: string): operation is Operation => operation in commandKinds
const kindOf = ({ operation }: Pick<PendingCommand, 'operation'>): CommandKind | undefined =>
  isKnownCommand(operation) ? commandKinds[operation] : undefined

/**
 * Only a service counter can queue these, because it has reserved case numbers and prints receipts. The mobile app sends them online only.
 */
const counterOnlyOperations = new Set(['cases.openCase', 'cases.takeStep'])
export const canQueueOnMobile = ({ id }: { id: string }): boolean => !counterOnlyOperations.has(id)

/** True if the plan has never been saved on the server. */
const isNew = ({ body }: PendingCommand) => (body as { version?: number }).version === undefined

/** Returns the path of the page that creates or retries a command. */
export const getCommandPage = (command: PendingCommand): string => kindOf(command)?.page(command) ?? '/sync'

/** Returns true if a command holds user input that must be restored after a rejection. */
export const hasUserInput = (command: Pick<PendingCommand, 'operation'>): boolean => kindOf(command)?.form === true
