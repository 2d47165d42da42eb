/**
 * `npm run bench:lives [histories]`: runs the simulation in server/test/membershipSimulation.test.ts, 10,000 times by default. `SEED`
 * repeats a run.
 */
import { liveMany } from './histories.ts'

liveMany('server/test/membershipSimulation.test.ts')
