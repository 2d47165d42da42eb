import { expect, test } from 'vitest'
import { runSimulations } from './simulation.ts'
import * as core from './protocol.ts'

const runs = Number(process.env['HISTORIES'] ?? 60)
const initialState: core.Acknowledgements = { heard: null, typed: null, reach: 0 }

/** Runs the first few of the 10,000 simulations in `npm run bench -- discs`. */
test('in random histories both zones converge, only allowlisted data leaves, and each fault is identified', async () => {
  const counts = await runSimulations(runs)
  if (runs > 60) console.table(counts)
  expect(Object.keys(counts).toSorted().join(' ')).toBe(
    'ASKED CARRIED_BACK DAMAGED FORGED GAP KEPT_INSIDE LATE TAKEN TWICE UNKNOWN_SENDER WRONG_ZONE',
  )
}, 3_600_000)

test('both zones detect that one was restored from a backup', () => {
  const first = core.nextHeader(undefined, 10)
  const [second, again] = [core.nextHeader(first, 20), core.nextHeader(first, 30)]
  const both = { stamp: 1, runs: core.contiguousRuns([first, second]), refused: 0 }
  expect(core.classifyArrival([first, second], again).map(({ code }) => code)).toEqual(['TAKEN', 'THEY_WERE_RESTORED'])
  expect(core.applyReceipt(initialState, [first], both)?.findings).toMatchObject([{ code: 'WE_WERE_RESTORED' }])
  const fewer = { stamp: 2, runs: core.contiguousRuns([first]), refused: 0 }
  expect(core.applyReceipt({ heard: both, typed: null, reach: 20 }, [first, second], fewer)?.findings).toEqual([
    { code: 'THEY_WERE_RESTORED', numbers: [2] },
    { code: 'ASKED', numbers: [2] },
  ])
})

test('a huge package number reports at most 1,000 missing packages', () => {
  expect(core.summariseReceived([{ number: 100_000, stamp: 2, previous: 1 }]).missing.length).toBe(1000)
})
