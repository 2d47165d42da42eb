/** The command centre: its parts, and then a flood at night from the first warning to the replay. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { keepRosterAndRaiseWarning } from './command/duty.ts'
import { runFloodAtNight, startDrillAndActFromBoard } from './command/flood.ts'
import { exploreCommandMap } from './command/map.ts'
import { runVideoDesk } from './command/videoDesk.ts'
import { steerWall } from './command/wall.ts'
import { createTestSite, type TestSite } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

test('a rotation fills the roster, a gap is flagged, and a rule raises a warning', async () => {
  await expect(keepRosterAndRaiseWarning(site)).resolves.toBeUndefined()
})
test('the map shows its layers in clusters and drills down to a station', async () => {
  await expect(exploreCommandMap(site)).resolves.toBeUndefined()
})
test('a group call has roll-call, mute, spotlight and screen sharing, and opens no camera before it is accepted', async () => {
  await expect(runVideoDesk(site)).resolves.toBeUndefined()
})
test('a wall is paired, steered and recovers from a lost connection', async () => {
  await expect(steerWall(site)).resolves.toBeUndefined()
})
test('one button starts a drill, and an operator dispatches and instructs from the board', async () => {
  await expect(startDrillAndActFromBoard(site)).resolves.toBeUndefined()
})
// Last, because it moves the clock.
test('a flood at night: warning, alarm, three units, escalation, video, take-over, closing and replay', { timeout: 480_000 }, async () => {
  await expect(runFloodAtNight(site)).resolves.toBeUndefined()
})
