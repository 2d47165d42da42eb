/** Runs random member histories, up to 100 per test app (membershipSimulation.ts). `npm run bench -- lives` runs 10,000. */
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { type EventCounts, runMembershipSimulation } from './membershipSimulation.ts'

const histories = Number(process.env['HISTORIES'] ?? (process.env['SIMULATIONS'] === 'small' ? 8 : 20))
const seed = fc.readConfigureGlobal().seed ?? Math.trunc(Math.random() * 0x7fffffff)
const batches = Array.from({ length: Math.ceil(histories / 100) }, (_, n) => [seed + n, Math.min(100, histories - n * 100)] as const)
const eventCounts: EventCounts = {}

afterAll(() => console.table(eventCounts))

test.each(batches)(
  'histories with SEED=%i match the model in home branches, voting rights, dues and yearly statistics',
  (batchSeed, count) => expect(runMembershipSimulation(String(batchSeed), count, eventCounts)).resolves.toBeUndefined(),
  1_800_000,
)
