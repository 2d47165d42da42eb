/** Starts exports, and follows the user's export jobs. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import type { z } from 'zod'
import { type ExportJob, listExports } from '#contract/portal/exports'
import type { Problem } from '../../../shared/client.ts'
import { saveToDownloads } from '../../../shared/download.ts'
import { queryOptionsFor } from '../../../shared/query.ts'
import { requestId } from '../../../shared/requestId.ts'

export type Job = z.output<typeof ExportJob>

const pollMilliseconds = 1500

export const isActive = ({ state }: Job): boolean => state === 'WAITING' || state === 'WORKING'

/** Loads the user's export jobs, and polls while one is unfinished. */
export const useExportJobs = () =>
  useQuery({
    ...queryOptionsFor(listExports, {}),
    refetchInterval: ({ state }) => (state.data?.items.some(isActive) === true ? pollMilliseconds : false),
  })

/**
 * Like `useFileDownload`, but a large export becomes a job. Show `ExportStatus` on the same page.
 * @param start calls the operation that starts the job, with this id and body
 * @param download fetches a small export directly
 */
export function useExport<Which>(
  start: (exportId: string, body: { onlyIfLarge: true }, which: Which) => Promise<{ job: Job | null }>,
  download: (which: Which) => Promise<File>,
) {
  const queries = useQueryClient()
  const { mutate, isPending, variables, error } = useMutation<void, Problem, Which>({
    async mutationFn(which) {
      const { job } = await start(requestId('export', location.href, which), { onlyIfLarge: true }, which)
      if (job === null) saveToDownloads(await download(which))
      else await queries.invalidateQueries({ queryKey: [listExports.id] })
    },
  })
  return { take: mutate, taking: isPending ? variables : undefined, problem: error }
}
