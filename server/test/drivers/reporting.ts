/** Submits and tracks reports as a resident of 彝人古镇社区. */
import { randomBytes, randomUUID } from 'node:crypto'
import sharp from 'sharp'
import type { BodyIn } from '#contract/operation'
import * as contract from '#contract/public-services/reports'
import { putEntry } from '#contract/directory/registers'
import type { TestApp, Person } from '#test-app'
import { parseCoordinates } from '#procedures'
import { deskAt } from '../fixtures/offices.ts'

export const [city, township, community] = ['532301000000', '532301102000', '532301102006']

export const newToken = () => ({ params: { tokenId: randomUUID() }, secret: randomBytes(16).toString('hex') })
/** A random client address, to stay within the rate limit per network. */
const randomAddress = () => `10.${[...randomBytes(3)].join('.')}`

export const solidColourPhoto = (colour: string) => sharp({ create: { width: 80, height: 60, channels: 3, background: colour } }).jpeg()

/** Creates a grid; by default around the centre of the community. */
export async function createGrid(testApp: TestApp, area = community, corners = '101.51,25.04 101.53,25.04 101.53,25.06 101.51,25.06') {
  const { person, organisationId } = await deskAt(testApp, '画格人', area)
  const answers = {
    name: '一格',
    worker: '刀春梅',
    phone: '0878-3123456',
    supervision: '12345',
    matters: '卫生',
    outline: parseCoordinates('outline', corners),
  }
  await person.call(putEntry, { params: { organisationId, register: 'grids', entryId: randomUUID() }, body: { answers } })
}

export async function uploadReportFile(person: Person, body: Buffer): Promise<string> {
  return (await person.call(contract.putReportFile, { params: { fileId: randomUUID() }, body, from: randomAddress() })).id
}

export function reportRequest(overrides: Partial<BodyIn<typeof contract.putReport>> = {}, { params, secret } = newToken()) {
  return { params, body: { secret, what: '垃圾没人收', areaCode: community, ...overrides }, from: randomAddress() }
}

async function trackReport(person: Person, token: ReturnType<typeof newToken>) {
  const follow = () => person.call(contract.followReport, token)
  const { id, number } = await follow()
  return {
    id,
    number,
    token,
    follow,
    say: (body: BodyIn<typeof contract.answerReport>) =>
      person.call(contract.answerReport, { ...token, params: { ...token.params, entryId: randomUUID() }, body }),
    withdraw: () => person.call(contract.withdrawReport, token),
  }
}

export async function submitTestReport(person: Person, overrides: Parameters<typeof reportRequest>[0] = {}) {
  const token = newToken()
  await person.call(contract.putReport, reportRequest(overrides, token))
  return trackReport(person, token)
}

export async function joinTestReport(person: Person, caseId: string, phone = '') {
  const token = newToken()
  await person.call(contract.joinReport, {
    params: { ...token.params, caseId },
    body: { secret: token.secret, reporter: { phone } },
    from: randomAddress(),
  })
  return trackReport(person, token)
}
