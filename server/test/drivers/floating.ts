/** Actors and steps for tests of floating members, from the registration to a pass on a phone. */
import { randomUUID } from 'node:crypto'
import type { BodyIn } from '#contract/operation'
import { getGathering, notifyGathering, putGathering, startGathering } from '#contract/party-life/meetings'
import { putRegistration, takeIn, takeStep } from '#contract/party-life/floating'
import { bindPass, getPassTrust, rotateIssuerKey } from '#contract/party-life/passes'
import { confirmGathering, putRecord } from '#contract/party-life/record'
import type { TestApp, Person } from '#test-app'
import { fromBase45, openTrust, present, type Trust } from '#pass'
import { addDays, dayOf } from '#rules'
import { earlierToday } from './gathering.ts'

export const today = dayOf(new Date())
export const daysAgo = (days: number): string => addDays(today, -days)

const algorithm = { name: 'ECDSA', namedCurve: 'P-256' } as const

/** A simulated phone: its non-extractable key and its copy of the pass. */
export interface Phone {
  key: CryptoKey
  text: string
  bytes: Uint8Array
  copyId: string
}

export interface FloatingScenario {
  secretary: Person
  committee: Person
  department: Person
  hostCommittee: Person
  hostBranch: Person
  hostRecorder: Person
  /** The member, in their post at the home branch. */
  member: Person
  memberId: string
  home: string
  host: string
  branch: string
  hostMemberId: string
}

export async function createFloatingScenario(testApp: TestApp): Promise<FloatingScenario> {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const [hostMemberId = ''] = await testApp.addMembers('丙村党支部', 2)
  const scenario = {
    secretary: await testApp.signIn('BRANCH_SECRETARY', '甲村党支部'),
    committee: await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委'),
    department: await testApp.signIn('ORG_DEPARTMENT', '甲县委'),
    hostCommittee: await testApp.signIn('COMMITTEE_ADMIN', '乙镇党委'),
    hostBranch: await testApp.signIn('BRANCH_SECRETARY', '丙村党支部'),
    hostRecorder: await testApp.signIn('RECORDER', '丙村党支部'),
    member: await testApp.signIn('MEMBER', '甲村党支部', { memberId }),
    memberId,
    hostMemberId,
    home: testApp.node('甲村党支部').id,
    host: testApp.node('乙镇党委').id,
    branch: testApp.node('丙村党支部').id,
  }
  await scenario.department.call(rotateIssuerKey, { params: { organisationId: testApp.node('甲镇党委').id, keyId: randomUUID() } })
  return scenario
}

type RegistrationBody = BodyIn<typeof putRegistration>
export const departureBody = (memberId: string, overrides: Partial<RegistrationBody> = {}): RegistrationBody => ({
  memberId,
  reason: 'WORK',
  destination: { areaCode: '530112', place: '某某工地', unit: '某某公司', fixed: false },
  outOn: daysAgo(40),
  ...overrides,
})

/** Registers a departure as the branch secretary. @returns the registration id */
export async function registerDeparture(
  { secretary, home }: FloatingScenario,
  memberId: string,
  overrides: Partial<RegistrationBody> = {},
): Promise<string> {
  const registrationId = randomUUID()
  await secretary.call(putRegistration, { params: { organisationId: home, registrationId }, body: departureBody(memberId, overrides) })
  return registrationId
}

/** Builds the request with which 甲镇党委 issues, suspends, resumes or revokes a pass. */
export const passStepRequest = (
  testApp: TestApp,
  registrationId: string,
  action: 'ISSUE' | 'SUSPEND' | 'RESUME' | 'REVOKE',
  on = action === 'ISSUE' ? daysAgo(30) : today,
) => ({
  params: { organisationId: testApp.node('甲镇党委').id, registrationId, stepId: randomUUID() },
  body: { action, on, note: '核对' },
})

/** Issues a pass. @returns its id */
export async function issueTestPass(
  testApp: TestApp,
  { committee }: FloatingScenario,
  registrationId: string,
  issuedOn = daysAgo(30),
): Promise<string> {
  const step = passStepRequest(testApp, registrationId, 'ISSUE', issuedOn)
  await committee.call(takeStep, step)
  return step.params.stepId
}

/** Binds the member's pass to a new phone. */
export async function bindPassToPhone(member: Person): Promise<Phone> {
  const pair = await crypto.subtle.generateKey(algorithm, false, ['sign', 'verify'])
  const { x = '', y = '' } = await crypto.subtle.exportKey('jwk', pair.publicKey)
  const copyId = randomUUID()
  const { text } = await member.call(bindPass, { params: { copyId }, body: { kty: 'EC', crv: 'P-256', x, y } })
  return { key: pair.privateKey, text, bytes: fromBase45(text.slice('YGL1:'.length)), copyId }
}

export const presentPass = (phone: Phone, at = new Date()): Promise<string> => present(phone.bytes, phone.key, at)

export async function reportInAtHost({ hostCommittee, host }: FloatingScenario, phone: Phone): Promise<void> {
  await hostCommittee.call(takeIn, {
    params: { organisationId: host, stepId: randomUUID() },
    body: { presented: await presentPass(phone), on: daysAgo(20) },
  })
}

export async function assignToHostBranch({ hostCommittee, host, branch }: FloatingScenario, registrationId: string): Promise<void> {
  await hostCommittee.call(takeStep, {
    params: { organisationId: host, registrationId, stepId: randomUUID() },
    body: { action: 'ASSIGN', on: daysAgo(19), branchId: branch },
  })
}

/** Starts a theme day at the host branch. @returns its id */
export async function startHostGathering({ hostBranch, branch }: FloatingScenario, start = new Date(earlierToday())): Promise<string> {
  const params = { organisationId: branch, gatheringId: randomUUID() }
  const body = {
    title: '主题党日',
    segments: [{ id: randomUUID(), kind: 'THEME_DAY' as const }],
    mode: 'ONSITE' as const,
    plannedStart: start.toISOString(),
  }
  await hostBranch.call(putGathering, { params, body })
  await hostBranch.call(notifyGathering, { params })
  await hostBranch.call(startGathering, { params, body: { at: start.toISOString() } })
  return params.gatheringId
}

/** Records the gathering as the host's recorder and confirms it as the host's secretary. */
export async function confirmHostGathering(
  { hostBranch, hostRecorder, branch, hostMemberId }: FloatingScenario,
  gatheringId: string,
): Promise<void> {
  const params = { organisationId: branch, gatheringId }
  const { version, actualStart } = await hostRecorder.call(getGathering, { params })
  const draft = await hostRecorder.call(putRecord, {
    params,
    body: {
      actualStart: actualStart ?? new Date().toISOString(),
      actualEnd: new Date().toISOString(),
      hostId: hostMemberId,
      agenda: [],
      minutes: '学习。',
      version,
    },
  })
  await hostBranch.call(confirmGathering, { params, body: { version: draft.version } })
}

/** Downloads and parses the trust bundle, as a verifier does. */
export async function fetchTrustBundle(testApp: TestApp): Promise<Trust> {
  const response = await testApp.stranger.ask(getPassTrust, {})
  return openTrust(response.body as Uint8Array)
}
