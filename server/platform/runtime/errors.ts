/** Error codes with messages that the user can act on, sent as RFC 9457 problem+json. */

export interface LocalizedText {
  zh: string
  en: string
}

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
    '没有找到，或不在您的范围内。请检查链接，或切换岗位后再试。',
    'Not found, or outside your scope. Check the address or change the post you act in.',
  ],
  NOT_SIGNED_IN: [401, '请先登录。您已填写的内容仍在本机。', 'Please sign in. What you have typed is still on this device.'],
  NOT_ALLOWED: [
    403,
    '当前岗位没有这项权限。如确需办理，请切换岗位或联系上级。',
    'This post may not do that. Change post, or ask your superior.',
  ],
  INVALID: [400, '有几处需要修改，请看标出的字段。', 'Some fields need correcting; see those marked.'],
  TOO_LARGE: [413, '内容太大，请压缩或分开发送。', 'Too large; please make it smaller or send it in parts.'],
  BAD_ADDRESS: [400, '网址写法不对，请检查链接是否完整。', 'The address is malformed; check that the link is complete.'],
  BAD_REQUEST: [400, '请求格式不对，无法处理。', 'The request is malformed and cannot be handled.'],
  HEADERS_TOO_LARGE: [
    431,
    '请求头太大，请清除本站的 Cookie 后再试。',
    'The headers are too large; clear the cookies of this site and try again.',
  ],
  TOO_SLOW: [408, '请求发送得太慢，连接已关闭，请再试一次。', 'The request came too slowly and the connection was closed; try again.'],
  NOT_JSON: [400, '请求内容不是有效的 JSON。', 'The body is not valid JSON.'],
  BODY_TYPE: [415, '请求内容的类型不对，应为 application/json。', 'The body must be application/json.'],
  WRONG_ORIGIN: [403, '请求来自别的网站，已拒绝。请从本平台页面操作。', 'The request came from another site and was refused.'],
  BUSY: [503, '现在办理的人很多，请稍候几秒再试，已填内容不会丢。', 'Very busy just now. Try again in a few seconds; nothing is lost.'],
  STORAGE_FULL: [
    507,
    '服务器存储空间不足，本次提交的内容没有保存。请联系系统管理员。',
    'The server has no space left; this was not saved. Tell the system administrator.',
  ],
  DATABASE_AWAY: [
    503,
    '数据库暂时不可用，请稍候再试，已确认的内容不会丢。',
    'The database is away for the moment. Try again shortly; nothing acknowledged is lost.',
  ],
  UNEXPECTED: [500, '系统出现意外错误，已记录。请稍后再试。', 'Something unexpected happened and was recorded. Please try again later.'],
  STALE_VERSION: [
    409,
    '这条记录刚被别人改过。请看最新内容，再决定是否覆盖。',
    'Somebody changed this record meanwhile. Look at the latest version and decide.',
  ],
  ID_TAKEN: [
    409,
    '这个编号已用于另一条记录。请重新生成编号后再发。',
    'This id already belongs to another record. Make a new one and send again.',
  ],
  SAME_PERSON: [
    409,
    '同一步骤须由另一个人办理：记录人不能确认自己的记录。',
    'This step needs another person: who recorded it may not confirm it.',
  ],
  ENDED: [
    409,
    '这里已经撤销，不能再登记新的内容；原有的记录仍可查阅和办完。',
    'This place has ended and takes nothing new; what is on record there can be read and finished.',
  ],
  REPLACED: [410, '该办理方式已停用，请更新程序。', 'This is no longer supported; update the program.'],
  WRONG_STATE: [409, '当前状态不能这样办理。', 'Not possible in the present state.'],
  PURPOSE_NEEDED: [
    400,
    '请写明查看用途（会留痕，本人可见）。',
    'Say why you need to see it; the purpose is recorded and shown to the person.',
  ],
  SECRET_NEEDED: [401, '请填写回执上的查询码。', 'Enter the code that stands on the receipt.'],
  PASSWORD_CHANGE_NEEDED: [403, '请先修改初始密码。', 'Change your initial password first.'],
  PROOF_NEEDED: [
    403,
    '这一步需要再次确认是您本人：请输入短信验证码或密码。',
    'Prove once more that it is you: by a code to your phone or by your password.',
  ],
  TOO_MANY_ATTEMPTS: [429, '尝试次数过多，请稍后再试。', 'Too many attempts; please try again later.'],
  SIGN_IN_REFUSED: [401, '手机号、验证码或密码不对，请核对后重试。', 'The number, code or password is not right.'],
} as const satisfies Record<string, readonly [number, string, string]>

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

  constructor(
    code: string,
    options: { sentence?: LocalizedText; status?: number; fields?: FieldProblem[]; retryAfter?: number; keepsWrites?: boolean } = {},
  ) {
    super(code)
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

/** A validation error for one field, in both languages. */
export const validationError = (code: string, path: string, zh: string, en: string): DomainError =>
  new DomainError(code, { status: 400, sentence: { zh, en }, fields: [{ path, message: `${zh} / ${en}` }] })

/** Throws a validation error if there is a violation. @param field the body field to report, if its name differs */
export function assertNoViolation(
  violation: { code: string; field: string; sentence: LocalizedText } | undefined,
  field = violation?.field,
): void {
  if (violation !== undefined) throw validationError(violation.code, `body.${field}`, violation.sentence.zh, violation.sentence.en)
}

/** The error for a malformed pagination cursor. */
export const invalidCursor = (): DomainError =>
  validationError('INVALID', 'query.cursor', '翻页标记无效，请从第一页开始。', 'Start from the first page.')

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
