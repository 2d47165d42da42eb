/** Submits and tracks reports as a resident of 彝人古镇社区. */
import { randomBytes, randomUUID } from 'node:crypto'
import sharp from 'sharp'
import type { BodyIn } from '#contract/operation'
import * as contract from '#contract/public-services/reports'
import { putEntry } from '#contract/directory/registers'
import type { TestApp, Person } from '#test-app'
import { groundIn } from '#procedures'
import { deskAt } from './offices.ts'

export const [city, township, community] = ['532301000000', '532301102000', '532301102006']

export const newToken = () => ({ params: { tokenId: randomUUID() }, secret: randomBytes(16).toString('hex') })
/** A random client address, to stay within the rate limit per network. */
const anyNetwork = () => `10.${[...randomBytes(3)].join('.')}`

export const photoOf = (colour: string) => sharp({ create: { width: 80, height: 60, channels: 3, background: colour } }).jpeg()

/** Creates a grid; by default around the centre of the community. */
export async function drawGrid(testApp: TestApp, area = community, corners = '101.51,25.04 101.53,25.04 101.53,25.06 101.51,25.06') {
  const { person, organisationId } = await deskAt(testApp, '画格人', area)
  const answers = {
    name: '一格',
    worker: '刀春梅',
    phone: '0878-3123456',
    supervision: '12345',
    matters: '卫生',
    outline: groundIn('outline', corners),
  }
  await person.call(putEntry, { params: { organisationId, register: 'grids', entryId: randomUUID() }, body: { answers } })
}

export async function sendFile(by: Person, body: Buffer): Promise<string> {
  return (await by.call(contract.putReportFile, { params: { fileId: randomUUID() }, body, from: anyNetwork() })).id
}

export function asReport(more: Partial<BodyIn<typeof contract.putReport>> = {}, { params, secret } = newToken()) {
  return { params, body: { secret, what: '垃圾没人收', areaCode: community, ...more }, from: anyNetwork() }
}

async function holding(by: Person, token: ReturnType<typeof newToken>) {
  const follow = () => by.call(contract.followReport, token)
  const { id, number } = await follow()
  return {
    id,
    number,
    token,
    follow,
    say: (body: BodyIn<typeof contract.answerReport>) =>
      by.call(contract.answerReport, { ...token, params: { ...token.params, entryId: randomUUID() }, body }),
    withdraw: () => by.call(contract.withdrawReport, token),
  }
}

export async function report(by: Person, more: Parameters<typeof asReport>[0] = {}) {
  const token = newToken()
  await by.call(contract.putReport, asReport(more, token))
  return holding(by, token)
}

export async function meToo(by: Person, caseId: string, phone = '') {
  const token = newToken()
  await by.call(contract.joinReport, {
    params: { ...token.params, caseId },
    body: { secret: token.secret, reporter: { phone } },
    from: anyNetwork(),
  })
  return holding(by, token)
}
