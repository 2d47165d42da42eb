/**
 * `npm run bench -- lives [histories]`: runs the simulation in server/test/simulations/membershipSimulation.test.ts, 10,000 times by
 * default. `SEED` repeats a run.
 */
import { runSimulation } from './runSimulation.ts'

runSimulation('server/test/simulations/membershipSimulation.test.ts')
