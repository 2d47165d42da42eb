/** Runs a real Janus with the settings in server/video/janus, on a free port. */
import { type ChildProcess, spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { cp, readFile, writeFile } from 'node:fs/promises'
import { type AddressInfo, connect, createServer } from 'node:net'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'

export interface Janus {
  settings: { url: string; secret: string }
  pid(): number | undefined
  start(): Promise<void>
  kill(): Promise<void>
}

/** @throws Error if Janus is not installed */
export async function startJanus(folder: string): Promise<Janus> {
  const probe = createServer().listen(0, '127.0.0.1')
  await once(probe, 'listening')
  const { port } = probe.address() as AddressInfo
  await once(probe.close(), 'close')
  await cp(new URL('../../../server/video/janus', import.meta.url), folder, { recursive: true })
  const transport = join(folder, 'janus.transport.websockets.jcfg')
  await writeFile(transport, (await readFile(transport, 'utf8')).replace('8188', String(port)))
  const secret = randomUUID()
  let child: ChildProcess | undefined

  async function isListening(): Promise<boolean> {
    const socket = connect(port, '127.0.0.1')
    return once(socket, 'connect').then(
      () => Boolean(socket.destroy()),
      () => false,
    )
  }

  const janus: Janus = {
    settings: { url: `ws://127.0.0.1:${port}`, secret },
    pid: () => child?.pid,
    async start() {
      const started = (child = spawn('janus', ['-F', folder, `--apisecret=${secret}`], { stdio: 'ignore' }))
      await once(started, 'spawn').catch(() => Promise.reject(new Error('请先安装 Janus / install Janus first: apt install janus')))
      while (!(await isListening())) {
        if (started.exitCode !== null) throw new Error(`Janus ended with ${started.exitCode}`)
        await pause(100)
      }
    },
    async kill() {
      if (child?.kill('SIGKILL') === true) await once(child, 'exit')
    },
  }
  await janus.start()
  return janus
}
