/**
 * The witness's HTTP API:
 *
 * GET  /end                      the end of the journal
 * GET  /entries?after=n          the entries after number n, 64 bytes each
 * POST /entries?after=n&…        appends a batch of rows; 409 if the journal does not end at n
 * POST /ahead?after=n&…          the same for rows out of commit order, which are later sent again in order
 * GET  /reports                  verification reports, newest first, and the operator's explanations
 * POST /reports                  adds a verification report
 *
 * The platform signs POST requests and the witness signs JSON responses. No endpoint changes or deletes data.
 */
import { createServer, type IncomingMessage, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { Entry, entryBytes, mostRows } from './entry.ts'
import { Journal, OtherEnd } from './journal.ts'
import { isFromPlatform, readSigner, toSign } from './keys.ts'
import { addLine, explanations, lastLines } from './jsonLines.ts'

export interface WitnessOptions {
  /** The folder for the journal, keys and reports. */
  folder: string
  host: string
  /** 0 picks a free port. */
  port: number
}

export interface RunningWitness {
  url: string
  /** The key with which the platform verifies the witness's responses. */
  publicKey: string
  close(): Promise<void>
}

const maxReportBytes = 2 ** 20
const maxKeys = 20
/** Maximum entries per response. */
const maxEntriesPerRead = 4 * mostRows

class HttpError extends Error {
  readonly status: number
  constructor(status: number, message: string) {
    super(message)
    this.status = status
  }
}

/**
 * Opens the journal and starts the HTTP server.
 * @throws Error if the journal is damaged or the address is in use
 */
export async function openWitness({ folder, host, port }: WitnessOptions): Promise<RunningWitness> {
  const journal = await Journal.open(folder)
  const signer = readSigner(folder)
  const reports = join(folder, 'reports.jsonl')

  const currentEnd = () => ({ number: journal.end.number, hash: journal.end.hash.toString('hex'), at: new Date().toISOString() })

  async function handleRequest(request: IncomingMessage): Promise<Buffer | object> {
    const url = new URL(request.url ?? '/', 'http://witness')
    const number = (name: string): number => {
      const value = Number(url.searchParams.get(name) ?? Number.NaN)
      if (!Number.isSafeInteger(value) || value < 0) throw new HttpError(400, `${name} is a whole number`)
      return value
    }
    switch (`${request.method} ${url.pathname}`) {
      case 'GET /end':
        return currentEnd()
      case 'GET /entries':
        return journal.read(number('after'), maxEntriesPerRead)
      case 'GET /reports':
        return { explained: await lastLines(join(folder, explanations)), reports: (await lastLines(reports)).toReversed() }
      case 'POST /ahead':
      case 'POST /entries': {
        const after = number('after')
        const isAhead = url.pathname === '/ahead'
        const mark = { goesOnAfter: number('goesOnAfter'), completeUntil: number('completeUntil'), receivedAt: Date.now(), isAhead }
        const rows = await readSignedBody(request, mostRows * entryBytes)
        if (mark.goesOnAfter > after || !areRows(rows)) throw new HttpError(400, 'these are no rows')
        await journal.append(after, rows, mark)
        return currentEnd()
      }
      case 'POST /reports':
        await addLine(reports, parseJsonBody(await readSignedBody(request, maxReportBytes)))
        return currentEnd()
      default:
        throw new HttpError(404, 'nothing is here')
    }
  }

  /** Reads the request body and verifies the platform's signature. */
  async function readSignedBody(request: IncomingMessage, maxBytes: number): Promise<Buffer> {
    if (!(Number(request.headers['content-length']) <= maxBytes))
      throw new HttpError(413, `the body must have a stated length of at most ${maxBytes} bytes`)
    const body = await buffer(request)
    const [keys, signatures] = ['platform', 'signature'].map((name) => String(request.headers[name] ?? '').split(' ')) as [
      string[],
      string[],
    ]
    const signed = new Map(keys.slice(0, maxKeys).map((key, i) => [key, signatures[i] ?? '']))
    if (!isFromPlatform(folder, toSign(`${request.method} ${request.url}`, body), signed)) {
      throw new HttpError(403, 'this platform is not known here: add its key to platform.keys')
    }
    return body
  }

  const server = createServer((request, response) => {
    handleRequest(request).then(
      (content) => {
        if (Buffer.isBuffer(content)) return response.end(content)
        const body = JSON.stringify(content)
        return response
          .setHeader('content-type', 'application/json')
          .setHeader('signature', signer.sign(Buffer.from(body)))
          .end(body)
      },
      (error: unknown) => {
        const status = error instanceof HttpError ? error.status : error instanceof OtherEnd ? 409 : 500
        if (status === 500) console.error(error)
        // Close the connection instead of reading the rest of a rejected body.
        response.writeHead(status, { connection: 'close' }).end(status === 500 ? errorCodeOf(error) : (error as Error).message)
      },
    )
  })
  await listen(server, port, host)
  return {
    url: `http://${host.includes(':') ? `[${host}]` : host}:${(server.address() as AddressInfo).port}`,
    publicKey: signer.publicKey,
    async close() {
      server.closeAllConnections()
      await new Promise((closed) => server.close(closed))
      await journal.close()
    },
  }
}

function parseJsonBody(body: Buffer): unknown {
  try {
    return JSON.parse(body.toString())
  } catch {
    throw new HttpError(400, 'this is no JSON')
  }
}

/** Returns the system error code, such as ENOSPC. The details go only to the log. */
const errorCodeOf = (error: unknown): string => (error as NodeJS.ErrnoException | null)?.code ?? ''

/** Checks that the bytes are complete row entries. Only the witness may create marks. */
const areRows = (bytes: Buffer): boolean =>
  bytes.length % entryBytes === 0 &&
  !Array.from({ length: bytes.length / entryBytes }, (_, i) => new Entry(bytes, i)).some((entry) => entry.isMark)

function listen(server: Server, port: number, host: string): Promise<void> {
  return new Promise((done, fail) => {
    server.once('error', fail)
    server.listen(port, host, () => done())
  })
}
