/** Measures CPU time, which shows a request's cost even on a busy machine. Linux only; other systems report 0. A tick in /proc is 10 ms. */
import { readdirSync, readFileSync } from 'node:fs'
import pg from 'pg'

interface ProcessStat {
  program: string
  parent: number
  /** User plus system time in ticks: `own` for the process, `ended` for its exited children. */
  own: number
  ended: number
}

function readProcessStat(pid: number | string): ProcessStat | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    const fields = stat
      .slice(stat.lastIndexOf(')') + 2)
      .split(' ')
      .map(Number)
    const [parent = 0] = fields.slice(1)
    const [user = 0, system = 0, endedUser = 0, endedSystem = 0] = fields.slice(11)
    return { program: stat.slice(stat.indexOf('(') + 1, stat.lastIndexOf(')')), parent, own: user + system, ended: endedUser + endedSystem }
  } catch {
    return undefined
  }
}

/** Returns a process's CPU time in milliseconds. */
export const cpuTimeOf = (pid: number): number => (readProcessStat(pid)?.own ?? 0) * 10

/** Returns the CPU time of all running processes with this program name, such as `haproxy`, in milliseconds. */
export function cpuTimeOfProgram(program: string): number {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name) && readProcessStat(name)?.program === program)
  return pids.reduce((sum, pid) => sum + cpuTimeOf(Number(pid)), 0)
}

/** Returns the process id of the PostgreSQL postmaster at `url`. */
export async function getPostmasterPid(url: string): Promise<number> {
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  const { rows } = await client.query<{ pid: number }>('select pg_backend_pid() as pid')
  const parent = readProcessStat(rows[0]?.pid ?? 0)?.parent ?? 0
  await client.end()
  return parent
}

/** Lists the postmaster's child processes whose command line contains `named`, for example a user name. */
export const listChildPids = (postmaster: number, named: string): number[] =>
  readdirSync('/proc').flatMap((name) => {
    if (!/^\d+$/.test(name) || readProcessStat(name)?.parent !== postmaster) return []
    return readFileSync(`/proc/${name}/cmdline`, 'utf8').includes(named) ? [Number(name)] : []
  })

/** Returns the CPU time of all PostgreSQL processes in milliseconds. */
export function postgresCpuTime(postmaster: number): number {
  const own = readProcessStat(postmaster)
  if (own === undefined) return 0
  const children = readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? (readProcessStat(name) ?? []) : []))
  return (own.own + own.ended + children.reduce((sum, child) => sum + (child.parent === postmaster ? child.own : 0), 0)) * 10
}
