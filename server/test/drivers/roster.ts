/** Runs the extranet's background roster export immediately, for tests. */
import { catchUp, runJobBatch, type App } from '#platform'

/** Queues all changes to organisations and members for the next exchange package. */
export async function sendRosters({ jobsPool, projections, jobs }: App): Promise<void> {
  await catchUp(jobsPool, projections)
  for (const job of jobs.filter(({ name }) => name === 'exchange.sendRosters')) while ((await runJobBatch(jobsPool, job)) === 'again');
}
