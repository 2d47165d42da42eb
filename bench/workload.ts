/** The workload of the kill test: clients sign in to gatherings, register members, and take gatherings from planning to confirmation. */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { checkCharacter } from '#rules'
import { gatheringIdFor } from './callers.ts'
import type { ClientResponse, RetryingClient, Credentials } from './retryingClient.ts'
import type { Journal } from './journal.ts'

export interface Branch {
  organisationId: string
  secretary: Credentials
  recorder: Credentials
}

export interface Caller extends Credentials {
  organisationId: string
  branch: string
  memberId: string
}

export interface WorkloadData {
  branches: Branch[]
  callers: Caller[]
  /** Number of open gatherings per branch. */
  rounds: number
}

let signInCount = 0
let memberCount = 0

const pickRandom = <T>(of: readonly T[]): T => of[Math.floor(Math.random() * of.length)] as T
const minutesAgo = (minutes: number) => new Date(Date.now() - minutes * 60_000).toISOString()

/** Performs random actions, one at a time, until `stopping` is aborted. */
export async function runWorkload(
  client: RetryingClient,
  data: WorkloadData,
  journal: Journal,
  stopping: AbortSignal,
  restMilliseconds = 0,
): Promise<void> {
  while (!stopping.aborted) {
    if (restMilliseconds > 0) await sleep(restMilliseconds)
    const roll = Math.random()
    if (roll < 0.8) await signIn(client, data, journal)
    else if (roll < 0.92) await registerMember(client, pickRandom(data.branches), journal)
    else await runGathering(client, pickRandom(data.branches), journal)
  }
}

function recordRejection(journal: Journal, action: string, { status, code, body }: ClientResponse): void {
  journal.wrong.push(`${action}: ${status} ${code ?? ''} ${JSON.stringify(body['fields'] ?? body['detail'] ?? '')}`)
}

async function signIn(client: RetryingClient, { branches, callers, rounds }: WorkloadData, journal: Journal): Promise<void> {
  const n = signInCount++
  const caller = callers[n % callers.length]
  const round = Math.floor(n / callers.length)
  if (caller === undefined || round >= rounds) return registerMember(client, pickRandom(branches), journal)
  const gathering = gatheringIdFor(caller.branch, round)
  const response = await client.ask(
    caller,
    'PUT',
    `/organisations/${caller.organisationId}/gatherings/${gathering}/sign-ins/${caller.memberId}`,
    {
      how: 'ONLINE',
      deviceAt: minutesAgo(1),
    },
  )
  if (response === undefined) return
  if (response.status === 200) journal.signIns.add(`${caller.memberId} ${gathering}`)
  else recordRejection(journal, 'sign-in', response)
}

/** Returns a fictitious identity number (birth year 1900) with a valid check character. */
function fakeIdentityNumber(): string {
  const n = memberCount++
  const day = new Date(Date.UTC(1900, 0, 1 + (n % 300))).toISOString().slice(0, 10).replaceAll('-', '')
  const digits = `530000${day}${String(Math.floor(n / 300)).padStart(3, '0')}`
  return `${digits}${checkCharacter(digits)}`
}

/** Registers a member, and adds them to the journal if that is acknowledged. */
export async function registerMember(client: RetryingClient, { organisationId, secretary }: Branch, journal: Journal): Promise<void> {
  const id = randomUUID()
  const name = pickRandom(['张建国', '李秀英', '王阿文', '杨小梅'])
  const response = await client.ask(secretary, 'PUT', `/organisations/${organisationId}/members/${id}`, {
    name,
    gender: '1',
    identityNumber: fakeIdentityNumber(),
    ethnicity: '01',
    bornOn: '1980-01-01',
    education: '61',
    stage: 'FULL',
    joinedOn: '2005-07-01',
    fullMemberOn: '2006-07-01',
    work: '',
    phone: null,
    address: '',
    membership: 'NORMAL',
    contact: 'IN_CONTACT',
    mobility: 'RESIDENT',
  })
  if (response === undefined) return
  if (response.status === 200) journal.members.set(id, name)
  else recordRejection(journal, 'member', response)
}

/** Plans and starts a gathering. The recorder takes attendance and writes the minutes, and the secretary confirms them. */
async function runGathering(client: RetryingClient, { organisationId, secretary, recorder }: Branch, journal: Journal): Promise<void> {
  const id = randomUUID()
  const path = `/organisations/${organisationId}/gatherings/${id}`
  const put = async (person: Credentials, suffix: string, body: unknown): Promise<ClientResponse['body'] | undefined> => {
    const response = await client.ask(person, 'PUT', `${path}${suffix}`, body)
    if (response === undefined || response.status === 200) return response?.body
    // If the response to saving the minutes was lost, they are already stored and the retry fails with a stale version.
    const now = response.code === 'STALE_VERSION' ? await client.ask(person, 'GET', path) : undefined
    if (now?.body['state'] === 'DRAFT_MINUTES') return now.body
    recordRejection(journal, `gathering${suffix}`, response)
    return undefined
  }
  const planned = await put(secretary, '', {
    title: '主题党日',
    segments: [{ id: randomUUID(), kind: 'THEME_DAY' }],
    mode: 'ONSITE',
    plannedStart: minutesAgo(120),
  })
  if (planned === undefined) return
  journal.gatherings.set(id, 'PLANNED')
  const started = await put(secretary, '/start', { at: minutesAgo(110) })
  if (started === undefined) return
  journal.gatherings.set(id, 'IN_PROGRESS')
  const roster = started['roster'] as { memberId: string }[]
  const host = roster[0]
  if (host === undefined) return
  const rows = roster.slice(0, 400).map(({ memberId }) => ({ memberId, state: 'PRESENT_ONSITE', deviceAt: minutesAgo(100) }))
  const called = await put(recorder, '/attendance', { rows })
  if (called === undefined) return
  const recorded = await put(recorder, '/record', {
    actualStart: minutesAgo(110),
    actualEnd: minutesAgo(10),
    hostId: host.memberId,
    agenda: [],
    minutes: '学习文件。',
    version: called['version'],
  })
  if (recorded === undefined) return
  journal.gatherings.set(id, 'DRAFT_MINUTES')
  const confirmed = await put(secretary, '/confirmation', { version: recorded['version'] })
  if (confirmed !== undefined) journal.gatherings.set(id, 'CONFIRMED')
}
