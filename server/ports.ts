/** Checks TCP ports before a server listens on them. */
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'

/** Listens on a port and releases it. @returns the port, which the system chooses if 0 is given */
async function probePort(host: string, wanted: number): Promise<number> {
  const probe = createServer().listen(wanted, host)
  await once(probe, 'listening')
  const { port } = probe.address() as AddressInfo
  await once(probe.close(), 'close')
  return port
}

/** Returns the wanted port if it is free, and otherwise any free one. */
export const findFreePort = (host: string, wanted: number): Promise<number> => probePort(host, wanted).catch(() => probePort(host, 0))

/** @throws Error that tells the operator what to do, if the port is in use */
export async function assertPortFree(host: string, port: number): Promise<void> {
  await probePort(host, port).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EADDRINUSE') throw error
    throw new Error(
      `端口 ${port} 已被占用：可能本系统已在运行。请先停止它，或换一个端口，例如 PORT=8081 npm start。\n` +
        `Port ${port} is in use: this system may be running already. Stop it, or choose another port, for example PORT=8081 npm start.`,
    )
  })
}
