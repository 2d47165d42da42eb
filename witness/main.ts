/**
 * `npm run witness` runs the audit witness. Use a machine that the platform's operators do not control.
 * `-- --explain 48214-48250 --why 恢复备份` records why these rows are missing, so that verification stops reporting them.
 * Settings: `PORT` (8090), `HOST` (127.0.0.1), `DATA_DIR` (.data; the journal is in its `witness/` folder).
 */
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { addLine, explanations } from './jsonLines.ts'
import { openWitness } from './serve.ts'

const { DATA_DIR = '.data', HOST = '127.0.0.1', PORT = '8090' } = process.env
const folder = join(DATA_DIR, 'witness')

async function recordExplanation(rows: string, why: string | undefined): Promise<void> {
  const [from, to = from] = rows.split('-').map(Number)
  if (from === undefined || to === undefined || !(from >= 1 && to >= from) || (why ?? '').trim() === '') {
    throw new Error('用法 / usage: --explain 48214-48250 --why "恢复备份 / restored from a backup"')
  }
  await addLine(join(folder, explanations), { from, to, why, at: new Date().toISOString() })
  console.log(`已记录 / recorded: ${from}–${to} ${why}`)
}

async function runWitness(): Promise<void> {
  const witness = await openWitness({ folder, host: HOST, port: Number(PORT) })
  const stop = () => void witness.close().finally(() => process.exit(0))
  if (process.send !== undefined) {
    // As a child of the platform, exit when the platform does, and ignore the Ctrl-C sent to the whole terminal.
    for (const signal of ['SIGINT', 'SIGHUP'] as const) process.on(signal, () => {})
    process.on('disconnect', stop)
    // If the platform exits during start-up, stop quietly, so that no stack trace obscures the platform's own error.
    process.send({ url: witness.url, publicKey: witness.publicKey }, undefined, undefined, (error) => {
      if (error !== null) stop()
    })
    return
  }
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, stop)
  console.log(`审计见证已启动。请在平台上设置 / the witness is running. Set on the platform:\n`)
  console.log(`WITNESS_URL=${witness.url}\nWITNESS_KEY=${witness.publicKey}`)
}

try {
  const { values } = parseArgs({ options: { explain: { type: 'string' }, why: { type: 'string' } } })
  await (values.explain === undefined ? runWitness() : recordExplanation(values.explain, values.why))
} catch (error) {
  console.error((error as Error).message)
  process.exit(1)
}
