/**
 * `npm run bench -- counters [histories]`: runs the simulation of three offline counters in server/test/simulations/counters.test.ts,
 * 10,000 times by default. `SEED` repeats a run.
 */
import { runSimulation } from './runSimulation.ts'

runSimulation('server/test/simulations/counters.test.ts')
