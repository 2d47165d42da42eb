/** Error codes with messages that the user can act on, sent as RFC 9457 problem+json. */

export interface LocalizedText {
  zh: string
  en: string
}

/** Pairs a Chinese text with its English. */
export const say = (zh: string, en: string): LocalizedText => ({ zh, en })

/** Joins complete sentences into one text. */
export const joinSentences = (sentences: readonly LocalizedText[]): LocalizedText => ({
  zh: sentences.map(({ zh }) => zh).join(''),
  en: sentences.map(({ en }) => en).join(' '),
})

/** An invalid field: a JSON path such as `body.plannedStart` and what to do about it. */
export interface FieldProblem {
  path: string
  /** Both languages, as `LocalizedText` or written `中文 / English`. */
  message: LocalizedText | string
}

/** Messages of the contract are written `中文 / English`; takes the reader's half. */
export function inLanguage(message: LocalizedText | string, language: 'zh' | 'en'): string {
  if (typeof message !== 'string') return message[language]
  const [zh = '', en = zh] = message.split(/\s*\/ /, 2)
  return language === 'zh' ? zh : en
}

/** Chooses zh or en by their weights in `Accept-Language`; Chinese when neither is listed. */
export function preferredLanguage(header: string | undefined): 'zh' | 'en' {
  let best: { language: 'zh' | 'en'; weight: number } = { language: 'zh', weight: 0 }
  // Browsers send short headers, and a very long one would take a second to parse.
  for (const part of (header ?? '').slice(0, 200).toLowerCase().split(',')) {
    const [tag = '', ...parameters] = part.split(';').map((piece) => piece.trim())
    const language = /^(zh|en)(-|$)/.exec(tag)?.[1]
    const weight = Number(parameters.find((parameter) => parameter.startsWith('q='))?.slice(2) ?? 1)
    if ((language === 'zh' || language === 'en') && weight > best.weight) best = { language, weight }
  }
  return best.language
}

const standardErrors = {
  NOT_FOUND: [
    404,
    '内容不存在或无权查看，请检查链接或切换岗位后重试。',
    'Not found, or outside your scope. Check the link or switch role.',
  ],
  NOT_SIGNED_IN: [401, '请先登录。已填写内容仍保留在本机。', 'Please sign in. Your input is still on this device.'],
  NOT_ALLOWED: [
    403,
    '当前岗位无此权限，请切换岗位或联系上级。',
    'Your current role does not have permission. Switch role or contact your supervisor.',
  ],
  INVALID: [400, '填写内容有误，请修改标记项。', 'Please correct the highlighted fields.'],
  TOO_LARGE: [413, '内容超过大小上限，请压缩或分批提交。', 'The size limit is exceeded. Compress the content or submit it in parts.'],
  BAD_ADDRESS: [400, '网址格式错误，请检查链接是否完整。', 'Invalid URL. Check that the link is complete.'],
  BAD_REQUEST: [400, '请求格式错误，无法处理。', 'The request is malformed.'],
  HEADERS_TOO_LARGE: [
    431,
    '请求头过大，请清除本站 Cookie 后重试。',
    'The request headers are too large. Clear this site’s cookies and try again.',
  ],
  TOO_SLOW: [408, '请求发送超时，连接已关闭，请重试。', 'The request timed out and the connection was closed. Try again.'],
  NOT_JSON: [400, '请求内容不是有效的 JSON。', 'The body is not valid JSON.'],
  BODY_TYPE: [415, '请求内容类型错误，应为 application/json。', 'The body must be application/json.'],
  WRONG_ORIGIN: [403, '已拒绝跨站请求，请在本平台页面操作。', 'Cross-site request rejected. Use this platform’s own pages.'],
  BUSY: [503, '系统繁忙，请稍后重试，已填写内容不会丢失。', 'The system is busy. Try again shortly; your input is kept.'],
  STORAGE_FULL: [
    507,
    '服务器存储空间不足，本次提交未保存，请联系系统管理员。',
    'Not saved: server storage is full. Contact the system administrator.',
  ],
  DATABASE_AWAY: [
    503,
    '数据库暂时不可用，请稍后重试，已保存的数据不受影响。',
    'The database is temporarily unavailable. Try again shortly; saved data is not affected.',
  ],
  UNEXPECTED: [500, '系统异常，请稍后重试。', 'A system error occurred. Please try again later.'],
  STALE_VERSION: [
    409,
    '该记录已被他人修改，请查看最新内容后再操作。',
    'Another user has changed this record. Review the latest version first.',
  ],
  ID_TAKEN: [
    409,
    '该记录此前已保存，本次提交的内容未保存。请在列表中查看并修改；如需另建一条，请取消后重新新建。',
    'This record was saved earlier, so this submission was not. Find it in the list and edit it. For another record, cancel and start again (with a new ID).',
  ],
  SAME_PERSON: [
    409,
    '此环节须由其他人员办理，记录人不能确认本人的记录。',
    'Another person must complete this step. Recorders cannot confirm their own records.',
  ],
  ENDED: [
    409,
    '该单位已撤销，无法新增内容；原有记录仍可查阅和办结。',
    'This unit is dissolved and accepts no new records. Existing records can still be viewed and completed.',
  ],
  REPLACED: [410, '该办理方式已停用，请更新程序。', 'This is no longer supported; update the program.'],
  WRONG_STATE: [409, '当前状态不支持此操作。', 'This action is unavailable in the current status.'],
  PURPOSE_NEEDED: [
    400,
    '请填写查阅用途（将记录并对当事人可见）。',
    'Enter the purpose of access. It is logged and visible to the person concerned.',
  ],
  SECRET_NEEDED: [401, '请输入回执上的查询码。', 'Enter the tracking code on your receipt.'],
  PASSWORD_CHANGE_NEEDED: [403, '请先修改初始密码。', 'Change your initial password first.'],
  PROOF_NEEDED: [403, '此操作需验证身份，请输入短信验证码或密码。', 'Verify your identity with an SMS code or your password.'],
  TOO_MANY_ATTEMPTS: [429, '尝试次数过多，请稍后再试。', 'Too many attempts; please try again later.'],
  SIGN_IN_REFUSED: [401, '手机号、验证码或密码错误，请核对后重试。', 'Incorrect mobile number, code or password.'],
} as const satisfies Record<string, readonly [number, string, string]>

/** The `cause` is for the log. It is never sent to the client. */
interface DomainErrorOptions extends ErrorOptions {
  sentence?: LocalizedText
  status?: number
  fields?: FieldProblem[]
  retryAfter?: number
  keepsWrites?: boolean
}

/** An error a person can act on. `code` is stable; modules add their own messages through `sentence`. */
export class DomainError extends Error {
  readonly code: string
  readonly status: number
  readonly sentence: LocalizedText
  readonly fields: FieldProblem[]
  /** Seconds after which a retry makes sense. */
  readonly retryAfter: number | undefined
  /** Commit despite the error: a rejected sign-in still counts as an attempt. */
  readonly keepsWrites: boolean

  constructor(code: string, options: DomainErrorOptions = {}) {
    super(code, options)
    const entry: readonly [number, string, string] = (standardErrors as Record<string, readonly [number, string, string]>)[code] ?? [
      409,
      code,
      code,
    ]
    this.code = code
    this.status = options.status ?? entry[0]
    this.sentence = options.sentence ?? { zh: entry[1], en: entry[2] }
    this.fields = options.fields ?? []
    this.retryAfter = options.retryAfter
    this.keepsWrites = options.keepsWrites ?? false
  }
}

/** An error for an action that the current state does not allow. The message says why, and what to do instead. */
export const domainError = (code: string, zh: string, en: string): DomainError => new DomainError(code, { sentence: { zh, en } })

/** The 413 error, which names the limit. A limit that is a round decimal number is shown in decimal units. */
export function tooLargeError(limitBytes: number): DomainError {
  const kilo = limitBytes % 1000 === 0 && limitBytes % 1024 !== 0 ? 1000 : 1024
  const [size, unit] = limitBytes < kilo ** 2 ? [kilo, 'KB'] : [kilo ** 2, 'MB']
  const limit = `${Math.floor((10 * limitBytes) / size) / 10} ${unit}`
  return domainError(
    'TOO_LARGE',
    `内容超过 ${limit} 上限，请压缩或分批提交。`,
    `The content exceeds the limit of ${limit}. Compress it or submit it in parts.`,
  )
}

/** A validation error for one field, in both languages. */
export const validationError = (code: string, path: string, zh: string, en: string, options?: ErrorOptions): DomainError =>
  new DomainError(code, { ...options, status: 400, sentence: { zh, en }, fields: [{ path, message: `${zh} / ${en}` }] })

/** Throws a validation error if there is a violation. @param field the body field to report, if its name differs */
export function assertNoViolation(
  violation: { code: string; field: string; sentence: LocalizedText } | undefined,
  field = violation?.field,
): void {
  if (violation !== undefined) throw validationError(violation.code, `body.${field}`, violation.sentence.zh, violation.sentence.en)
}

/** The error for a malformed pagination cursor. */
export const invalidCursor = (): DomainError =>
  validationError('INVALID', 'query.cursor', '分页参数无效，请返回第一页。', 'Invalid page cursor. Return to the first page.')

/** The body of a problem+json response in the reader's language. */
export function toProblemJson(error: DomainError, language: 'zh' | 'en', instance: string) {
  return {
    type: `urn:yigongli:problem:${error.code}`,
    title: error.sentence[language],
    status: error.status,
    code: error.code,
    detail: error.sentence[language],
    instance,
    fields: error.fields.map(({ path, message }) => ({ path, message: inLanguage(message, language) })),
  }
}

/** @deprecated Use `toProblemJson`. */
export { toProblemJson as problem }
