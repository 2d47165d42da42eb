/** Error responses: every failure becomes problem+json with a message that the user can act on. */
import type { OutgoingHttpHeaders, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import type { FastifyReply, FastifyRequest } from 'fastify'
import type { Logger } from 'pino'
import { apiHeader } from '#contract/operation'
import { isDatabaseUnavailable, isOverload, isStatementTimeout } from '../db/database.ts'
import { DomainError, preferredLanguage, tooLargeError, toProblemJson } from '../runtime/errors.ts'
import type { ErrorFormatter } from '../operations/handle.ts'
import { clockAhead } from '../runtime/clock.ts'

/** Security headers for API responses: no scripts, framing or caching. */
const securityHeaders = {
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
  'x-content-type-options': 'nosniff',
  [apiHeader]: 'same-origin',
  'referrer-policy': 'no-referrer',
  'cache-control': 'no-store',
} as const

/** Sets the headers that every response of the API has. */
export function setStandardHeaders(reply: FastifyReply): FastifyReply {
  // Phones set their clocks from this header, and Node's default ignores the test clock.
  if (clockAhead() !== 0) reply.header('date', new Date().toUTCString())
  return reply.headers(securityHeaders)
}

const problemType = 'application/problem+json; charset=utf-8'

export const languageOf = (request: FastifyRequest): 'zh' | 'en' => preferredLanguage(request.headers['accept-language'])

export const pathOf = (request: FastifyRequest): string => request.url.split('?', 1)[0] ?? ''

const codeOf = (error: unknown): unknown => (error as { code?: unknown } | null)?.code

/** Maps Fastify, PostgreSQL and system error codes to API error codes. */
const apiErrorCodes: Record<string, string> = {
  FST_ERR_CTP_BODY_TOO_LARGE: 'TOO_LARGE',
  FST_ERR_CTP_INVALID_MEDIA_TYPE: 'BODY_TYPE',
  FST_ERR_BAD_URL: 'BAD_ADDRESS',
  // A unique violation that remains after retries: the key belongs to another record.
  '23505': 'ID_TAKEN',
  '53100': 'STORAGE_FULL',
  ENOSPC: 'STORAGE_FULL',
  EDQUOT: 'STORAGE_FULL',
}

/** Message for a statement timeout: a retry helps under high load, but too large a query must be narrowed. */
const timeoutMessage = {
  zh: '请求超时，数据未变更。请缩小查询范围（地区、时间或关键词），或稍后重试。',
  en: 'The request timed out and nothing was changed. Narrow the area, dates or keywords, or try again later.',
}

/** Converts any error to a DomainError. An unknown one becomes UNEXPECTED and keeps its cause for the log. */
export function toDomainError(error: unknown): DomainError {
  if (error instanceof DomainError) return error
  const code = apiErrorCodes[String(codeOf(error))]
  if (code !== undefined) return new DomainError(code)
  if (isStatementTimeout(error)) return new DomainError('BUSY', { retryAfter: 2, sentence: timeoutMessage })
  if (isOverload(error)) return new DomainError('BUSY', { retryAfter: 2 })
  if (isDatabaseUnavailable(error)) return new DomainError('DATABASE_AWAY', { retryAfter: 2 })
  const status = (error as { statusCode?: unknown } | null)?.statusCode
  if (typeof status === 'number' && status >= 400 && status < 500)
    return new DomainError(status === 414 ? 'BAD_ADDRESS' : 'BAD_REQUEST', { status })
  return new DomainError('UNEXPECTED', { cause: error })
}

/** Like `toDomainError`, for an error that may come from reading the request's body. */
export const toRequestError = (error: unknown, request: FastifyRequest): DomainError =>
  codeOf(error) === 'FST_ERR_CTP_BODY_TOO_LARGE' ? tooLargeError(request.routeOptions.bodyLimit) : toDomainError(error)

/** Sends an error response. @param instance the operation id, or the path if no operation matched */
export function sendError(
  reply: FastifyReply,
  error: DomainError,
  language: 'zh' | 'en',
  log: Logger,
  instance: string,
  formatError?: ErrorFormatter,
): void {
  // BUSY is not a fault, and logging it during a flood would fill the disk.
  if (error.status >= 500 && (error.code !== 'BUSY' || error.cause !== undefined))
    log.error({ operation: instance, code: error.code, error: error.cause }, 'request failed')
  if (error.retryAfter !== undefined) reply.header('retry-after', String(error.retryAfter))
  const { status, mediaType, text } = formatError?.(error, language, pathOf(reply.request)) ?? {
    status: error.status,
    mediaType: problemType,
    text: JSON.stringify(toProblemJson(error, language, instance)),
  }
  setStandardHeaders(reply).status(status).type(mediaType).send(text)
}

/** A fast `sendError` for errors sent hundreds of times a second in a flood: serialises each once and bypasses Fastify. */
export function createCachedErrorSender(instance: string): (reply: FastifyReply, error: DomainError, language: 'zh' | 'en') => void {
  const cache = { zh: new WeakMap<DomainError, SerializedError>(), en: new WeakMap<DomainError, SerializedError>() }
  const serialize = (error: DomainError, language: 'zh' | 'en'): SerializedError => {
    const body = Buffer.from(JSON.stringify(toProblemJson(error, language, instance)))
    const own = { 'content-type': problemType, 'content-length': body.length, 'retry-after': String(error.retryAfter ?? 1) }
    return { headers: { ...securityHeaders, ...own }, body }
  }
  return (reply, error, language) => {
    const response = cache[language].get(error) ?? serialize(error, language)
    cache[language].set(error, response)
    reply.hijack().raw.writeHead(error.status, response.headers).end(response.body)
  }
}

interface SerializedError {
  headers: OutgoingHttpHeaders
  body: Buffer
}

/** Responds to HTTP parser errors, such as oversized headers or malformed lines, and closes the unusable connection. */
export function sendErrorToSocket(error: { code?: string }, socket: Socket & { _httpMessage?: ServerResponse }): void {
  if (!socket.writable || error.code === 'ECONNRESET') return void socket.destroy()
  const [status, reason, code] =
    error.code === 'HPE_HEADER_OVERFLOW'
      ? ([431, 'Request Header Fields Too Large', 'HEADERS_TOO_LARGE'] as const)
      : error.code === 'ERR_HTTP_REQUEST_TIMEOUT'
        ? ([408, 'Request Timeout', 'TOO_SLOW'] as const)
        : ([400, 'Bad Request', 'BAD_REQUEST'] as const)
  const body = JSON.stringify(toProblemJson(new DomainError(code, { status }), 'zh', ''))
  socket.end(
    `HTTP/1.1 ${status} ${reason}\r\ncontent-type: application/problem+json; charset=utf-8\r\nx-content-type-options: nosniff\r\n` +
      `connection: close\r\ncontent-length: ${Buffer.byteLength(body)}\r\n\r\n${body}`,
  )
}
