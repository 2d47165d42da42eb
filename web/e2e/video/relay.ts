/** A UDP relay that simulates packet loss, delay and limited bandwidth for one page. */
import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'

export interface NetworkConditions {
  /** Share of the packets that is dropped, in each direction. */
  loss?: number
  /** Milliseconds, in each direction. */
  delay?: number
  /** Bits per second, including IP and UDP headers. Packets that would queue longer than `queueMilliseconds` are dropped. */
  up?: number
  down?: number
}

const queueMilliseconds = 300

export class Relay {
  conditions: NetworkConditions = {}
  readonly counts = { up: { passed: 0, dropped: 0, bits: 0 }, down: { passed: 0, dropped: 0, bits: 0 } }
  readonly #ports = new Map<string, Promise<number>>()
  readonly #sockets = new Set<Socket>()
  readonly #freeAt = { up: 0, down: 0 }

  /** Returns the relay port that forwards to this host and port. */
  portTo(host: string, port: number): Promise<number> {
    const known = this.#ports.get(`${host} ${port}`) ?? this.#open(host, port)
    this.#ports.set(`${host} ${port}`, known)
    return known
  }

  #socket(): Socket {
    const socket = createSocket('udp4').on('error', () => {})
    this.#sockets.add(socket)
    return socket
  }

  async #open(host: string, port: number): Promise<number> {
    const front = this.#socket()
    const backs = new Map<string, Socket>()
    front.on('message', (packet, from) => {
      const back =
        backs.get(`${from.address} ${from.port}`) ??
        this.#socket().on('message', (answer) => this.#pass('down', answer, () => front.send(answer, from.port, from.address)))
      backs.set(`${from.address} ${from.port}`, back)
      this.#pass('up', packet, () => back.send(packet, port, host))
    })
    await once(front.bind(0, host), 'listening')
    return front.address().port
  }

  #pass(direction: 'up' | 'down', packet: Buffer, send: () => void): void {
    const { loss = 0, delay = 0, [direction]: rate = Infinity } = this.conditions
    const [now, bits] = [performance.now(), 8 * (packet.length + 28)]
    const sentAt = Math.max(now, this.#freeAt[direction]) + (1000 * bits) / rate
    if (Math.random() < loss || sentAt - now > queueMilliseconds) return void (this.counts[direction].dropped += 1)
    this.#freeAt[direction] = sentAt
    this.counts[direction].passed += 1
    this.counts[direction].bits += bits
    if (sentAt + delay === now) send()
    else setTimeout(() => this.#sockets.size > 0 && send(), sentAt + delay - now)
  }

  close(): void {
    for (const socket of this.#sockets) socket.close()
    this.#sockets.clear()
  }
}
