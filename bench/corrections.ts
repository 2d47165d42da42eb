/**
 * `npm run bench -- corrections [histories]`: runs server/test/corrections.test.ts, with 10,000 members by default. `SEED` repeats a run.
 */
import { runSimulation } from './runSimulation.ts'

runSimulation('server/test/corrections.test.ts')
