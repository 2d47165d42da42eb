/**
 * The platform's scheme and host. It is signed into passes, printed on documents and decides which pages may write, so it comes from the
 * configuration. Default: localhost with the listening port.
 */
import type { FastifyInstance } from 'fastify'

const loopbackHosts = ['localhost', '127.0.0.1', '[::1]']

export class Origin {
  readonly #app: FastifyInstance
  readonly #publicUrl: string | undefined
  /** Known once the server listens. */
  #localUrl: string | undefined

  constructor(app: FastifyInstance, publicUrl: string | undefined) {
    this.#app = app
    this.#publicUrl = publicUrl
  }

  /** For example `https://yigongli.example`. */
  toString(): string {
    return this.#publicUrl ?? this.#localUrl ?? this.#findLocalUrl()
  }

  #findLocalUrl(): string {
    const address = this.#app.server.address()
    if (typeof address !== 'object' || address === null) return 'http://localhost'
    return (this.#localUrl = new URL(`http://localhost:${address.port}`).origin)
  }

  get isSecure(): boolean {
    return this.toString().startsWith('https:')
  }

  /**
   * Is this the platform's own origin? Without a public URL, any loopback name and forwarded port is accepted if it matches `host`.
   * @param host the request's `Host` header
   */
  includes(origin: string, host: string): boolean {
    if (this.#publicUrl !== undefined) return origin === this.#publicUrl
    return origin === `http://${host}` && URL.canParse(origin) && loopbackHosts.includes(new URL(origin).hostname)
  }
}
