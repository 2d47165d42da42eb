/** A TCP proxy between a phone and the server that simulates network failures. */
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'

export interface Line {
  url: string
  /** Forwards about this many more bytes to the phone, then stalls. */
  holdAfter(bytes: number): void
  break(): void
  mend(): void
  /**
   * Drops the connection once, after the response headers but before the end of the body. Applies to the next request that starts with this
   * text.
   */
  cutAnswerTo(beginning: string): void
  close(): void
}

/**
 * Starts the proxy. `break` drops all connections until `mend` is called.
 * @param port the server's port
 */
export async function openLine(port: number): Promise<Line> {
  let left = Infinity
  let broken = false
  let cut: string | undefined
  const ends = new Set<Socket>()
  const breakNow = () => {
    broken = true
    for (const end of ends) end.destroy()
  }
  const server = createServer((phone) => {
    if (broken) return void phone.destroy()
    const platform = connect(port, '127.0.0.1')
    for (const end of [phone, platform]) {
      ends.add(end)
      end
        .on('error', () => {})
        .on('close', () => {
          ends.delete(end)
          phone.destroy()
          platform.destroy()
        })
    }
    let cutting = false
    phone.on('data', (bytes: Buffer) => {
      if (cut !== undefined && bytes.toString('latin1').startsWith(cut)) {
        cutting = true
        cut = undefined
      }
      platform.write(bytes)
    })
    platform.on('data', (bytes: Buffer) => {
      const head = cutting ? bytes.indexOf('\r\n\r\n') : -1
      if (head !== -1) return void phone.write(bytes.subarray(0, head + 5), () => setTimeout(() => phone.destroy(), 100))
      if (left > 0) phone.write(bytes)
      left -= bytes.length
    })
  })
  await new Promise<void>((done) => {
    server.listen(0, '127.0.0.1', done)
  })
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    holdAfter: (bytes) => void (left = bytes),
    break: breakNow,
    mend: () => {
      left = Infinity
      broken = false
    },
    cutAnswerTo: (beginning) => void (cut = beginning),
    close: () => {
      breakNow()
      server.close()
    },
  }
}
