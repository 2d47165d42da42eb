/** Direct connections for tests whose rows get timestamps from the database. */
import pg from 'pg'
import { clockAhead } from '#platform'

/** A client, not yet connected, whose `platform.now()` follows the platform's clock as it is set now (`npm run test:days`). */
export const clockedClient = (url: string): pg.Client =>
  new pg.Client({ connectionString: url, options: `-c app.clock=${clockAhead() / 1000}` })
