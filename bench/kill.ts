/**
 * `npm run t:kill [rounds]`: kills the server, PostgreSQL or one database connection at random moments under load, and restarts it. Clients
 * retry with the same ids. Exits with 1 unless every acknowledged write is stored once and no write is partial.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { readSecrets, Witness } from '#platform'
import { modules } from '../server/modules.ts'
import { startWitness } from '../server/witness.ts'
import { type ConsistencyResult, checkConsistency } from './consistencyChecks.ts'
import { RetryingClient } from './retryingClient.ts'
import { runWorkload } from './workload.ts'
import { prepareWorkload } from './workloadData.ts'
import { Journal } from './journal.ts'
import { listChildPids, getPostmasterPid } from './cpuTime.ts'
import { createBenchEnvironment } from './environment.ts'
import { startServer } from './server.ts'
import { describeMachine, formatNumber, formatTable } from './table.ts'

const clients = 24
const killTargets = ['server', 'PostgreSQL', 'a connection', 'server and PostgreSQL'] as const

const rounds = Number(process.argv[2] ?? 50)
const began = performance.now()
const projections = modules.flatMap((module) => module.projections ?? [])
const journal = new Journal()
const killCounts = new Map<string, number>()

const environment = await createBenchEnvironment()
const workloadData = await prepareWorkload(environment, { branches: 40, members: 800, rounds: 40 })
let server = await startServer(environment.dataDir, environment.url)
const { port } = server
const stopping = new AbortController()
const client = new RetryingClient(journal, `http://127.0.0.1:${port}`, stopping.signal)
const workloads = Array.from({ length: clients }, () => runWorkload(client, workloadData, journal, stopping.signal))

try {
  for (let round = 0; round < rounds; round += 1) {
    const kind = killTargets[round % killTargets.length] ?? 'server'
    await pause(200 + Math.random() * 1000)
    await kill(kind)
    killCounts.set(kind, (killCounts.get(kind) ?? 0) + 1)
    await waitForRecovery(kind)
  }
  await pause(500)
  stopping.abort()
  await Promise.all(workloads)
  await server.stop()
  printReport(await runChecks())
} finally {
  stopping.abort()
  await server.stop()
  await environment.close()
}

/** Runs the consistency checks. Restarts the audit witness first, because it stops with the server. */
async function runChecks(): Promise<ConsistencyResult[]> {
  const secrets = readSecrets(undefined, environment.dataDir)
  const witness = startWitness(environment.dataDir)
  await witness.ready
  try {
    return await checkConsistency(environment.url, journal, projections, new Witness(() => witness.place(), secrets))
  } finally {
    await witness.stop()
  }
}

async function kill(kind: (typeof killTargets)[number]): Promise<void> {
  if (kind === 'a connection') {
    const backends = listChildPids(await getPostmasterPid(environment.url), 'yigongli')
    const one = backends[Math.floor(Math.random() * backends.length)]
    // PostgreSQL then closes all connections and recovers by itself.
    if (one !== undefined) process.kill(one, 'SIGKILL')
    return
  }
  if (kind !== 'PostgreSQL') server.process.kill('SIGKILL')
  if (kind !== 'server') {
    process.kill(await getPostmasterPid(environment.url), 'SIGKILL')
    await environment.restart()
  }
  if (kind !== 'PostgreSQL') server = await startServer(environment.dataDir, environment.url, { port })
}

/** Waits until the clients' requests succeed again. Records a failure if the server exits by itself. */
async function waitForRecovery(kind: string): Promise<void> {
  const before = journal.acknowledged
  const deadline = Date.now() + 60_000
  while (journal.acknowledged < before + clients) {
    if (server.process.exitCode !== null || server.process.signalCode !== null) {
      journal.wrong.push(`the server ended by itself after ${kind} was killed`)
      server = await startServer(environment.dataDir, environment.url, { port })
    }
    if (Date.now() > deadline) throw new Error(`no recovery within a minute after ${kind} was killed`)
    await pause(20)
  }
}

function printReport(findings: readonly ConsistencyResult[]): void {
  console.log(`\n${describeMachine()}\n`)
  const seconds = (performance.now() - began) / 1000
  const killed = [...killCounts].map(([kind, n]) => `${kind} ${n} ×`).join(', ')
  console.log(
    `Killed: ${killed}. ${formatNumber(journal.acknowledged)} requests acknowledged, ${formatNumber(journal.retries)} retries, ${formatNumber(seconds)} s.\n`,
  )
  console.log(
    formatTable(
      ['violation', 'checked', 'found'],
      findings.map(({ question, looked, wrong }) => [question, formatNumber(looked), String(wrong)]),
    ),
  )
  for (const line of journal.wrong.slice(0, 10)) console.log(`\n${line}`)
  process.exitCode = findings.every(({ wrong }) => wrong === 0) ? 0 : 1
}
