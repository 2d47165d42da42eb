/** Formats the results of the day benchmark. */
import { median } from '../comparison.ts'
import type { LoadResult } from '../load.ts'
import { formatMs, formatNumber, formatTable } from '../table.ts'
import type { JobTiming } from './night.ts'
import type { PageTiming, RecordedPage } from './pages.ts'

const listed = 20
const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0)

export function formatPages(timings: ReadonlyMap<RecordedPage, readonly PageTiming[]>): string {
  const pages = [...timings].map(([page, own]) => {
    const times = own.map(({ milliseconds }) => milliseconds)
    const worst = Math.max(...times)
    return { ...page, times, worst, slowestPath: own[times.indexOf(worst)]?.slowestPath ?? '' }
  })
  const all = pages.flatMap(({ times }) => times).toSorted((a, b) => a - b)
  const percentile = (share: number) => formatMs(all[Math.ceil(all.length * share) - 1] ?? 0)
  const slowest = pages.toSorted((a, b) => b.worst - a.worst).slice(0, listed)
  const table = formatTable(
    ['user', 'page', 'each opening', 'slowest request'],
    slowest.map(({ user, name, times, slowestPath }) => [user, name, times.map(formatMs).join(', '), slowestPath]),
  )
  const slowCount = pages.filter(({ worst }) => worst > 1000).length
  return `${table}\n\n${pages.length} pages, ${all.length} openings: p50 ${percentile(0.5)}, p95 ${percentile(0.95)}. ${slowCount} pages once took over 1 s.`
}

export function formatCheckIns(results: readonly LoadResult[]): string {
  const [count, p95s] = [sum(results.map(({ ok }) => ok)), results.map(({ p95 }) => p95)]
  return `Check-ins: ${formatNumber(count)}; p95 of five seconds: median ${formatMs(median(p95s))}, worst ${formatMs(Math.max(...p95s))}`
}

const timeOfDay = (at: number): string => new Date(at).toLocaleTimeString('en-GB', { timeZone: 'Asia/Shanghai', timeStyle: 'short' })

export function formatNight(jobs: readonly JobTiming[]): string {
  const workOf = ({ seconds, projectionSeconds }: JobTiming) => seconds + projectionSeconds
  const table = formatTable(
    ['job', 'at', 'seconds', 'its projections', 'rests between batches'],
    jobs
      .toSorted((a, b) => workOf(b) - workOf(a))
      .slice(0, listed)
      .map((job) => [job.name, timeOfDay(job.at), ...[job.seconds, job.projectionSeconds, job.restSeconds].map((each) => each.toFixed(1))]),
  )
  const minutes = (values: number[]) => (sum(values) / 60).toFixed(1)
  return `${table}\n\n${jobs.length} jobs, one after another: ${minutes(jobs.map(workOf))} minutes, and ${minutes(jobs.map(({ restSeconds }) => restSeconds))} of rests.`
}
