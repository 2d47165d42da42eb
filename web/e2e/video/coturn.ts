/** Runs a real coturn on loopback, with the configuration that deploy/linux ships. */
import { execFile, spawn, spawnSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { type AddressInfo, connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { findFreePort } from '../../../server/ports.ts'

export const hasCoturn = spawnSync('turnserver', ['--version']).error === undefined

export interface Coturn {
  /** The values of `TURN_URLS` and `TURN_SECRET`. */
  relay: { urls: string[]; secret: string }
  /**
   * Asks the relay to send to a UDP socket, with coturn's own client.
   * @param secret signs the credentials; undefined sends none
   * @returns the client's output
   */
  send(peer: AddressInfo, secret: string | undefined): Promise<string>
  stop(): Promise<void>
}

/**
 * Fills in the file's two open lines as an operator would, for a media server on 127.0.0.1.
 * @throws Error if coturn exits
 */
export async function startCoturn(): Promise<Coturn> {
  const port = await findFreePort('127.0.0.1', 0)
  const [folder, secret] = [await mkdtemp(join(tmpdir(), 'yigongli-coturn-')), randomUUID()]
  const shipped = await readFile(new URL('../../../deploy/linux/turnserver.conf', import.meta.url), 'utf8')
  const file = join(folder, 'turnserver.conf')
  await writeFile(file, shipped.replace(/#(static-auth-secret=)/, `$1${secret}`).replace(/#(allowed-peer-ip)=/, '$1=127.0.0.1'))
  const onLoopback = ['--listening-ip=127.0.0.1', '--relay-ip=127.0.0.1', `--listening-port=${port}`, '--allow-loopback-peers']
  const ownFiles = [`--pidfile=${join(folder, 'pid')}`, `--db=${join(folder, 'db')}`]
  const child = spawn('turnserver', ['-c', file, ...onLoopback, ...ownFiles], { stdio: 'ignore' })

  function isListening(): Promise<boolean> {
    const socket = connect(port, '127.0.0.1')
    return once(socket, 'connect').then(
      () => Boolean(socket.destroy()),
      () => false,
    )
  }
  while (!(await isListening())) {
    if (child.exitCode !== null) throw new Error(`coturn ended with ${child.exitCode}`)
    await pause(50)
  }
  return {
    relay: { urls: [`turn:127.0.0.1:${port}?transport=tcp`], secret },
    send(peer, signingSecret) {
      const credentials = signingSecret === undefined ? [] : ['-W', signingSecret]
      const args = ['-t', '-c', '-n', '1', '-e', peer.address, '-r', String(peer.port), '-p', String(port), ...credentials, '127.0.0.1']
      return new Promise((done) => execFile('turnutils_uclient', args, { timeout: 20_000 }, (_error, out, errors) => done(out + errors)))
    },
    async stop() {
      if (child.kill('SIGKILL')) await once(child, 'exit')
      await rm(folder, { recursive: true, force: true })
    },
  }
}
