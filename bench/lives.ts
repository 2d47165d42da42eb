/** `npm run bench:lives [histories]`: the histories of members in server/test/membershipSimulation.test.ts, 10,000 of them. `SEED` repeats a run. */
import { liveMany } from './histories.ts'

liveMany('server/test/membershipSimulation.test.ts')
