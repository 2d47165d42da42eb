/** A minimal HTTP client on a raw socket, one request at a time. On two cores, a full client would use as much CPU as the server. */
import { connect, type Socket } from 'node:net'

export function openSocket(port: number, host = '127.0.0.1'): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, host, () => resolve(socket.setNoDelay(true)))
    socket.once('error', reject)
  })
}

/** Sends one request and reads its response, which must have a `content-length` header. */
export function sendRequest(socket: Socket, text: string | Buffer): Promise<{ status: string; body: string }> {
  return new Promise((resolve, reject) => {
    if (socket.destroyed) return reject(new Error('the connection was closed'))
    let received = ''
    const read = (chunk: Buffer) => {
      received += chunk.toString('latin1')
      const head = received.indexOf('\r\n\r\n')
      if (head < 0) return
      const length = Number(/content-length: (\d+)/i.exec(received.slice(0, head))?.[1] ?? 0)
      if (received.length < head + 4 + length) return
      socket.off('data', read).off('error', reject).off('close', onClose)
      resolve({ status: received.slice(9, 12), body: received.slice(head + 4) })
    }
    const onClose = () => reject(new Error('the connection was closed'))
    socket.on('data', read).once('error', reject).once('close', onClose)
    socket.write(text)
  })
}
