/** A minimal HTTP client on a raw socket, one request at a time. On two cores, a full client would use as much CPU as the server. */
import { connect, type Socket } from 'node:net'

export function open(port: number): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1', () => resolve(socket.setNoDelay(true)))
    socket.once('error', reject)
  })
}

/** Sends one request and reads its response, which must have a `content-length` header. */
export function ask(socket: Socket, text: string | Buffer): Promise<{ status: string; body: string }> {
  return new Promise((resolve, reject) => {
    if (socket.destroyed) return reject(new Error('the connection was closed'))
    let got = ''
    const read = (piece: Buffer) => {
      got += piece.toString('latin1')
      const head = got.indexOf('\r\n\r\n')
      if (head < 0) return
      const length = Number(/content-length: (\d+)/i.exec(got.slice(0, head))?.[1] ?? 0)
      if (got.length < head + 4 + length) return
      socket.off('data', read).off('error', reject).off('close', gone)
      resolve({ status: got.slice(9, 12), body: got.slice(head + 4) })
    }
    const gone = () => reject(new Error('the connection was closed'))
    socket.on('data', read).once('error', reject).once('close', gone)
    socket.write(text)
  })
}
