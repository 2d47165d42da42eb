/** Validates requests against the operation's schemas. Each error names its field and says how to fix it. */
import { z } from 'zod'
import { en, zhCN } from 'zod/locales'
import type { Operation } from '#contract/operation'
import { clean, JsonText, mostNamed, readForm, readJson } from './body.ts'
import { DomainError, type FieldProblem } from '../runtime/errors.ts'

const sayings = { zh: zhCN().localeError, en: en().localeError }
const unknownField = '不认识这个字段，请删去后再发 / no such field; remove it'
const noBody = '这个操作不需要请求内容，请不要发送 / this operation takes no body; send none'
const nothing = z.strictObject({})

type Where = 'path' | 'query' | 'body'

function judge(schema: z.ZodType, value: unknown, where: Where, language: 'zh' | 'en', fields: FieldProblem[]): unknown {
  const parsed = schema.safeParse(value, { error: sayings[language] })
  if (parsed.success) return parsed.data
  for (const issue of parsed.error.issues.slice(0, mostNamed)) {
    const path = [where, ...issue.path].join('.')
    if (issue.code === 'unrecognized_keys')
      for (const key of issue.keys.slice(0, mostNamed)) fields.push({ path: `${path}.${key}`, message: unknownField })
    else fields.push({ path, message: issue.message })
  }
  return undefined
}

const refuseFor = (fields: FieldProblem[]) => {
  if (fields.length > 0) throw new DomainError('INVALID', { fields })
}

const formWanted = {
  zh: '请用 application/x-www-form-urlencoded 提交，这里不收 multipart 和文件。',
  en: 'Send application/x-www-form-urlencoded; multipart and files are not taken here.',
}

/** Path and query. @throws DomainError INVALID */
export function validateUrl(operation: Operation, params: unknown, query: unknown, language: 'zh' | 'en') {
  const fields: FieldProblem[] = []
  const asked = { params: clean(params, 'path', fields), query: clean(query, 'query', fields) }
  refuseFor(fields)
  const judged = {
    params: judge(operation.params ?? nothing, asked.params, 'path', language, fields),
    query: judge(operation.query ?? nothing, asked.query, 'query', language, fields),
  }
  refuseFor(fields)
  return judged
}

/** The body: bytes as they are, JSON and forms by their schema. @throws DomainError BODY_TYPE, NOT_JSON, INVALID */
export function validateBody(operation: Operation, sent: unknown, language: 'zh' | 'en'): unknown {
  if (operation.bodyType === 'bytes' && sent instanceof JsonText) throw new DomainError('BODY_TYPE', { sentence: bytesWanted })
  if (operation.bodyType === 'form' && Buffer.isBuffer(sent) && sent.toString('latin1', 0, 2) === '--')
    throw new DomainError('BODY_TYPE', { sentence: formWanted })
  const body = sent instanceof JsonText ? readJson(sent.bytes) : operation.bodyType === 'form' ? readForm(sent as Buffer | undefined) : sent
  const isBytes = Buffer.isBuffer(body)
  if (operation.bodyType === 'bytes') {
    if (body !== undefined && !isBytes) throw new DomainError('BODY_TYPE', { sentence: bytesWanted })
    return body
  }
  if (isBytes && body.length > 0) throw new DomainError('BODY_TYPE')
  const fields: FieldProblem[] = []
  if (operation.body !== undefined) {
    const judged = judge(operation.body, isBytes ? undefined : body, 'body', language, fields)
    refuseFor(fields)
    return judged
  }
  const empty = body === undefined || isBytes || (typeof body === 'object' && body !== null && Object.keys(body).length === 0)
  if (!empty) refuseFor([{ path: 'body', message: noBody }])
  return undefined
}

const bytesWanted = {
  zh: '请把文件内容直接作为请求内容发送，类型为 application/octet-stream。',
  en: 'Send the content of the file itself as the body, as application/octet-stream.',
}

/** For tests: checks that the response matches its schema and has no extra fields. @throws Error */
export function validateResponse(operation: Operation, answer: unknown): void {
  const promised: unknown = operation.returns.parse(answer)
  const surplus = beyond(JSON.parse(JSON.stringify(answer ?? null)), promised, operation.id)
  if (surplus !== undefined) throw new Error(`the response has a field that its contract does not declare: ${surplus}`)
}

/** The first path at which `value` holds something that `promised` does not. */
function beyond(value: unknown, promised: unknown, path: string): string | undefined {
  if (typeof value !== 'object' || value === null || typeof promised !== 'object' || promised === null) return undefined
  for (const [key, inner] of Object.entries(value)) {
    if (!(key in promised)) return `${path}.${key}`
    const deeper = beyond(inner, (promised as Record<string, unknown>)[key], `${path}.${key}`)
    if (deeper !== undefined) return deeper
  }
  return undefined
}
