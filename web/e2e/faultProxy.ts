/** A TCP proxy between a phone and the server that simulates network failures. */
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'

export interface FaultProxy {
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
  /** Drops a connection once, after forwarding this many more bytes to the server. */
  cutUploadAfter(bytes: number): void
  /** Answers the requests whose first line matches with a gateway's sign-in page and status 200, until `mend` is called. */
  intercept(pattern: RegExp): void
  /** How many requests got the gateway's page. */
  readonly interceptedCount: number
  close(): void
}

const gatewayPage = '<!doctype html><h1>Sign in to this network</h1>'
/** It may be cached, as many gateways' pages may. */
const gatewayResponse = `HTTP/1.1 200 OK\r\ncontent-type: text/html\r\ncache-control: max-age=3600\r\ncontent-length: ${gatewayPage.length}\r\n\r\n${gatewayPage}`

/**
 * Starts the proxy. `break` drops all connections until `mend` is called.
 * @param port the server's port
 */
export async function startFaultProxy(port: number): Promise<FaultProxy> {
  let bytesLeft = Infinity
  let uploadBytesLeft = Infinity
  let broken = false
  let cutPrefix: string | undefined
  let intercepted: RegExp | undefined
  let interceptedCount = 0
  const sockets = new Set<Socket>()
  const breakNow = () => {
    broken = true
    for (const socket of sockets) socket.destroy()
  }
  const server = createServer((phone) => {
    if (broken) return void phone.destroy()
    const platform = connect(port, '127.0.0.1')
    for (const socket of [phone, platform]) {
      sockets.add(socket)
      socket
        .on('error', () => {})
        .on('close', () => {
          sockets.delete(socket)
          phone.destroy()
          platform.destroy()
        })
    }
    let cutting = false
    phone.on('data', (bytes: Buffer) => {
      if (intercepted?.test(/^[A-Z]+ \S+(?= HTTP)/.exec(bytes.toString('latin1'))?.[0] ?? '') === true) {
        interceptedCount += 1
        return void phone.write(gatewayResponse)
      }
      if (cutPrefix !== undefined && bytes.toString('latin1').startsWith(cutPrefix)) {
        cutting = true
        cutPrefix = undefined
      }
      if (bytes.length > uploadBytesLeft) {
        phone.pause()
        platform.write(bytes.subarray(0, uploadBytesLeft), () => setTimeout(() => phone.destroy(), 500))
        uploadBytesLeft = Infinity
        return
      }
      uploadBytesLeft -= bytes.length
      platform.write(bytes)
    })
    platform.on('data', (bytes: Buffer) => {
      const head = cutting ? bytes.indexOf('\r\n\r\n') : -1
      if (head !== -1) return void phone.write(bytes.subarray(0, head + 5), () => setTimeout(() => phone.destroy(), 100))
      if (bytesLeft > 0) phone.write(bytes)
      bytesLeft -= bytes.length
    })
  })
  await new Promise<void>((done) => {
    server.listen(0, '127.0.0.1', done)
  })
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    holdAfter: (bytes) => void (bytesLeft = bytes),
    break: breakNow,
    mend: () => {
      bytesLeft = Infinity
      broken = false
      intercepted = undefined
    },
    cutAnswerTo: (beginning) => void (cutPrefix = beginning),
    cutUploadAfter: (bytes) => void (uploadBytesLeft = bytes),
    intercept: (pattern) => void (intercepted = pattern),
    get interceptedCount() {
      return interceptedCount
    },
    close: () => {
      breakNow()
      server.close()
    },
  }
}
