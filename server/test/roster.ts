/** What the extranet does by itself for the intranet, done at once for a test. */
import { catchUp, runJobBatch, type App } from '#platform'

/** Whatever has happened to organisations and members waits for the next package. */
export async function sendRosters({ jobsPool, projections, jobs }: App): Promise<void> {
  await catchUp(jobsPool, projections)
  for (const job of jobs.filter(({ name }) => name === 'exchange.sendRosters')) while ((await runJobBatch(jobsPool, job)) === 'again');
}
