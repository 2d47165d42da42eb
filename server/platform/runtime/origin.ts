/**
 * Scheme and host of this platform. It is signed into passes, printed on papers and decides which pages may write, so it comes from the
 * configuration; without one it is this machine alone, at the port where it listens.
 */
import type { FastifyInstance } from 'fastify'

const local = ['localhost', '127.0.0.1', '[::1]']

export class Origin {
  readonly #app: FastifyInstance
  readonly #publicUrl: string | undefined

  constructor(app: FastifyInstance, publicUrl: string | undefined) {
    this.#app = app
    this.#publicUrl = publicUrl
  }

  get #port(): number {
    const address = this.#app.server.address()
    return typeof address === 'object' && address !== null ? address.port : 80
  }

  /** For example `https://yigongli.example`. */
  toString(): string {
    return this.#publicUrl ?? new URL(`http://localhost:${this.#port}`).origin
  }

  get isSecure(): boolean {
    return this.toString().startsWith('https:')
  }

  /**
   * Is this a page of ours? On this machine it may be called by any of its names, and a port may be passed on to ours: then it is the one that was asked.
   * @param host the `Host` header of the request
   */
  includes(origin: string, host: string): boolean {
    if (this.#publicUrl !== undefined) return origin === this.#publicUrl
    return origin === `http://${host}` && URL.canParse(origin) && local.includes(new URL(origin).hostname)
  }
}
