/**
 * Client of the external audit witness (witness/serve.ts): a separate program, ideally on its own machine, that stores the audit journal.
 */
import { entryBytes, isSigned, toSign } from '#witness'
import type { ExplainedRange } from './findings.ts'
import { assertNoTransaction } from '../db/transact.ts'
import type { Secrets } from '../runtime/secrets.ts'

/** The witness's URL and public key. */
export interface WitnessEndpoint {
  url: string
  publicKey: string
}

/** Where the journal ends, signed by the witness over its JSON. */
export interface JournalEnd {
  /** Number of the last entry. */
  number: number
  /** Hash of the whole journal up to this entry; hexadecimal. */
  hash: string
  at: string
  signature: string
}

/** The witness was unreachable, had the wrong key, or rejected the request. */
export class WitnessError extends Error {
  readonly code: 'AWAY' | 'NOT_KNOWN' | 'OTHER_END' | 'REFUSED'
  constructor(code: WitnessError['code'], message: string, cause?: unknown) {
    super(message, { cause })
    this.code = code
  }
}

const timeoutMilliseconds = 10_000

export class Witness {
  readonly #place: () => WitnessEndpoint | undefined
  readonly #secrets: Secrets | undefined

  /**
   * @param endpoint returns undefined while the witness is starting
   * @param secrets needed to upload, but not to verify
   */
  constructor(endpoint: () => WitnessEndpoint | undefined, secrets?: Secrets) {
    this.#place = endpoint
    this.#secrets = secrets
  }

  get publicKey(): string | undefined {
    return this.#place()?.publicKey
  }

  async end(): Promise<JournalEnd> {
    return parseJournalEnd(await this.#json('GET', '/end'))
  }

  /** One page of entries after this number, 64 bytes each. */
  async entries(after: number): Promise<Buffer> {
    const { body } = await this.#ask('GET', `/entries?after=${after}`)
    return body.subarray(0, body.length - (body.length % entryBytes))
  }

  /**
   * Appends encoded rows to the journal.
   * @param after the expected end of the journal
   * @param goesOnAfter the last entry whose row is still in the database
   * @param completeUntil all rows written before this time are uploaded; milliseconds since 1970
   * @param isAhead an early upload: these rows will be sent again in commit order
   * @throws WitnessError OTHER_END when the journal does not end at `after`
   */
  async append(rows: Buffer, at: { after: number; goesOnAfter: number; completeUntil: number }, isAhead = false): Promise<JournalEnd> {
    const query = `after=${at.after}&goesOnAfter=${at.goesOnAfter}&completeUntil=${Math.trunc(at.completeUntil)}`
    return parseJournalEnd(await this.#json('POST', `/${isAhead ? 'ahead' : 'entries'}?${query}`, rows))
  }

  /** Verification reports, newest first, and the explanations of the witness's operator. */
  async reports(): Promise<{ explained: ExplainedRange[]; reports: unknown[] }> {
    return JSON.parse((await this.#json('GET', '/reports')).text) as { explained: ExplainedRange[]; reports: unknown[] }
  }

  async report(found: object): Promise<void> {
    await this.#json('POST', '/reports', Buffer.from(JSON.stringify(found)))
  }

  async #json(method: 'GET' | 'POST', path: string, content?: Buffer): Promise<{ text: string; signature: string }> {
    const { body, signature, publicKey } = await this.#ask(method, path, content)
    if (!isSigned(body, publicKey, signature)) {
      throw new WitnessError('NOT_KNOWN', '见证服务身份与配置不符 / the witness does not match the configured key (WITNESS_KEY)')
    }
    return { text: body.toString(), signature }
  }

  async #ask(method: 'GET' | 'POST', path: string, content?: Buffer) {
    assertNoTransaction('the witness')
    const endpoint = this.#place()
    if (endpoint === undefined) throw new WitnessError('AWAY', '见证服务未启动 / the witness has not started')
    const { url, publicKey } = endpoint
    let response: Response
    let body: Buffer
    try {
      response = await fetch(`${url}${path}`, {
        method,
        signal: AbortSignal.timeout(timeoutMilliseconds),
        ...(content === undefined ? {} : { body: new Uint8Array(content), headers: this.#signed(method, path, content) }),
      })
      body = Buffer.from(await response.arrayBuffer())
    } catch (error) {
      throw new WitnessError('AWAY', `无法连接见证服务 ${url} / the witness cannot be reached`, error)
    }
    if (response.status === 409) throw new WitnessError('OTHER_END', 'the journal does not end at the expected entry')
    if (!response.ok) {
      const reason = body.toString().slice(0, 200)
      throw new WitnessError('REFUSED', `见证服务拒绝请求（${response.status}）/ the witness rejected the request: ${reason}`)
    }
    return { body, publicKey, signature: response.headers.get('signature') ?? '' }
  }

  /** Signs with all platform keys, so that a key known to the witness vouches for a new one. */
  #signed(method: string, path: string, content: Buffer): Record<string, string> {
    if (this.#secrets === undefined) throw new Error('uploading to the witness requires the platform keys')
    const signatures = this.#secrets.signAll(toSign(`${method} ${path}`, content))
    return {
      platform: signatures.map(({ publicKey }) => stripPemArmor(publicKey)).join(' '),
      signature: signatures.map(({ signature }) => signature.toString('base64')).join(' '),
    }
  }
}

/** The base64 content of a PEM key. */
export const stripPemArmor = (pem: string): string => pem.replaceAll(/-----[^-]+-----|\s/g, '')

const parseJournalEnd = ({ text, signature }: { text: string; signature: string }): JournalEnd => ({
  ...(JSON.parse(text) as Omit<JournalEnd, 'signature'>),
  signature,
})
