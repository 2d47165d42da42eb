/** `npm run bench:discs [histories]`: the histories of discs in server/modules/core/exchange/protocol.test.ts, 10,000 of them. */
import { liveMany } from './histories.ts'

liveMany('server/modules/core/exchange/protocol.test.ts')
