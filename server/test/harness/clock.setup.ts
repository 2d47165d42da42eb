/** Sets the clock from `CLOCK` before each test file, so that `npm run test:days` starts every file at the same time on another date. */
import { setClock } from '#platform'

setClock(process.env['CLOCK'])
