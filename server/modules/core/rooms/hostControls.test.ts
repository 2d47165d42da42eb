/** Tests muting and the spotlight through the API. server/video/video.slow.test.ts proves that the engine drops muted audio. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { putAllMuted, putMute, putSpotlight } from '#contract/core/rooms'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { callOrganisation, joinTestRoom, type SeatClient } from '../../../test/drivers/rooms.ts'

let testApp: TestApp
let origin: string
let secretary: Person
let recorder: Person
const pollOptions = { timeout: 10_000 }

beforeAll(async () => {
  testApp = await createTestApp()
  origin = await testApp.app.http.listen({ port: 0, host: '127.0.0.1' })
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  recorder = await testApp.signIn('RECORDER', '甲村党支部')
})
afterAll(() => testApp.close())

async function createAnsweredCall() {
  const caller = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  const roomId = await callOrganisation(caller, testApp.node('甲村党支部').id)
  return { roomId, host: await joinTestRoom(caller, roomId), called: await joinTestRoom(secretary, roomId) }
}

const mute = ({ seatId }: SeatClient, isMuted: boolean) => ({ params: { otherId: seatId }, body: { isMuted } })

test('muting everyone and the spotlight hold for a late joiner, and one participant can be asked to unmute', async () => {
  const { roomId, host, called } = await createAnsweredCall()
  await host.do(putAllMuted, { body: { isMuted: true } })
  await host.do(putSpotlight, { body: { seatId: called.seatId } })
  const late = await joinTestRoom(recorder, roomId)
  const view = await late.sees()
  expect(view.mutedSeatIds.toSorted()).toEqual([called.seatId, late.seatId].toSorted())
  expect(view.spotlightSeatId).toBe(called.seatId)
  await host.do(putMute, mute(called, false))
  expect(await called.sees()).toMatchObject({ mutedSeatIds: [late.seatId], unmuteRequestedAt: expect.any(String) })
  expect(await late.sees()).toMatchObject({ unmuteRequestedAt: null })
  await host.do(putAllMuted, { body: { isMuted: false } })
  expect(await host.sees()).toMatchObject({ mutedSeatIds: [] })
})

test('a muted participant can release themselves only while no host is connected', async () => {
  const { host, called } = await createAnsweredCall()
  const isHostHere = async () => (await called.sees()).people.find(({ seatId }) => seatId === host.seatId)?.here
  const connection = await host.sit(origin)
  await expect.poll(isHostHere, pollOptions).toBe(true)
  await host.do(putMute, mute(called, true))
  expect(await called.refusal(putMute, mute(called, false))).toMatchObject({ code: 'NOT_HOST' })
  connection.leave()
  await expect.poll(isHostHere, pollOptions).toBe(false)
  expect(await called.sees()).toMatchObject({ mutedSeatIds: [called.seatId] })
  await called.do(putMute, mute(called, false))
  expect(await called.sees()).toMatchObject({ mutedSeatIds: [], unmuteRequestedAt: null })
})

test('only a host mutes or sets the spotlight, and a host cannot be muted', async () => {
  const { host, called } = await createAnsweredCall()
  const refusals = [
    await called.refusal(putAllMuted, { body: { isMuted: true } }),
    await called.refusal(putMute, mute(host, true)),
    await called.refusal(putSpotlight, { body: { seatId: called.seatId } }),
    await host.refusal(putMute, mute(host, true)),
  ]
  expect(refusals.map(({ code }) => code)).toEqual(['NOT_HOST', 'NOT_HOST', 'NOT_HOST', 'NOT_FOR_THIS_PART'])
})
