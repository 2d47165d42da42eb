/**
 * `npm run bench -- discs [histories]`: runs the simulation of exchange by disc in server/modules/core/exchange/protocol.test.ts, 10,000
 * times by default.
 */
import { runSimulation } from './runSimulation.ts'

runSimulation('server/modules/core/exchange/protocol.test.ts')
