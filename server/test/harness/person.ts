/** The API client for tests. It calls operations anonymously, or with a real account, session and device id. */
import { randomUUID } from 'node:crypto'
import { type BodyIn, type Operation, type ParamsOf, placeOf, type QueryIn, type ReturnsOf } from '#contract/operation'
import type { Role } from '#contract/roles'
import { type App, type Node, sessionCookie, sql, transact } from '#platform'
import { assertPublishedResponse } from '../compatibility/published.ts'

/** An error response (RFC 9457). */
export interface Problem {
  type: string
  title: string
  status: number
  code: string
  detail: string
  instance: string
  fields: { path: string; message: string }[]
}

interface CallInput<O> {
  /** The client's IP address; default: localhost. */
  from?: string
  params?: ParamsOf<O>
  query?: QueryIn<O>
  body?: BodyIn<O> | Buffer
  purpose?: string
  /** The access secret of the requested record. */
  secret?: string
  language?: 'zh' | 'en'
}

interface TestSession {
  accountId: string
  postId: string
  /** The id of the person's member record, if any. */
  memberId: string | null
  token: string
  deviceId: string
}

export class Person {
  readonly #http: App['http']
  readonly #held: TestSession | undefined

  constructor(http: App['http'], session?: TestSession) {
    this.#http = http
    this.#held = session
  }

  /** The same person, calling another instance of the app. */
  on(http: App['http']): Person {
    return new Person(http, this.#held)
  }

  /** The same person, acting in another of their posts. */
  as(postId: string): Person {
    return new Person(this.#http, { ...this.#signedIn, postId })
  }

  /** The same person, signed in once more, on another device. */
  async elsewhere({ jobsPool, services }: App): Promise<Person> {
    const deviceId = randomUUID()
    const token = await transact(jobsPool, (ctx) => services.identity.openSession(ctx, this.accountId, deviceId, '另一台设备'))
    return new Person(this.#http, { ...this.#signedIn, token, deviceId })
  }

  get accountId(): string {
    return this.#signedIn.accountId
  }

  get postId(): string {
    return this.#signedIn.postId
  }

  get memberId(): string {
    const { memberId } = this.#signedIn
    if (memberId === null) throw new Error('this person is not a member')
    return memberId
  }

  get #signedIn(): TestSession {
    if (this.#held === undefined) throw new Error('this person has not signed in')
    return this.#held
  }

  /** Headers with the session, device and post. */
  get headers(): Record<string, string> {
    const session = this.#held
    return session === undefined
      ? {}
      : { cookie: `${sessionCookie}=${session.token}`, 'x-device-id': session.deviceId, 'x-post': session.postId }
  }

  /** Calls an operation and returns the response body. @throws Error with the problem when the call is rejected */
  async call<O extends Operation>(operation: O, input: CallInput<O> = {}): Promise<ReturnsOf<O>> {
    const { status, body } = await this.ask(operation, input)
    if (status >= 300) throw new Error(`${operation.id} was refused: ${status} ${JSON.stringify(body)}`)
    return body as ReturnsOf<O>
  }

  /** Calls an operation that must be rejected and returns the problem. @throws Error when the call succeeds */
  async refusal<O extends Operation>(operation: O, input: CallInput<O> = {}): Promise<Problem> {
    const { status, body } = await this.ask(operation, input)
    if (status < 400) throw new Error(`${operation.id} was not refused: ${status} ${JSON.stringify(body)}`)
    return body as Problem
  }

  /** Calls an operation and returns the status and body, whether it succeeds or not. */
  async ask<O extends Operation>(operation: O, input: CallInput<O> = {}): Promise<{ status: number; body: unknown }> {
    const params = (input.params ?? {}) as Record<string, string>
    const path = placeOf(operation).replaceAll(/:([A-Za-z]+)/g, (_all, name: string) => encodeURIComponent(params[name] ?? ''))
    const query = Object.entries((input.query ?? {}) as Record<string, unknown>).filter(([, value]) => value !== undefined)
    const response = await this.#http.inject({
      ...(input.from === undefined ? {} : { remoteAddress: input.from }),
      method: operation.method,
      url: path,
      query: Object.fromEntries(query.map(([key, value]) => [key, String(value)])),
      headers: {
        ...this.headers,
        ...(input.purpose === undefined ? {} : { 'x-purpose': encodeURIComponent(input.purpose) }),
        ...(input.secret === undefined ? {} : { 'x-secret': input.secret }),
        ...(input.language === undefined ? {} : { 'accept-language': input.language }),
        ...(Buffer.isBuffer(input.body) ? { 'content-type': 'application/octet-stream' } : {}),
      },
      ...(input.body === undefined ? {} : { payload: input.body as Buffer | object }),
    })
    // A response to HEAD has a type but no body.
    const isJson = operation.method !== 'HEAD' && /json/.test(String(response.headers['content-type']))
    const body = isJson ? response.json<unknown>() : response.rawPayload
    if (isJson && response.statusCode === 200) assertPublishedResponse(operation.id, body)
    return { status: response.statusCode, body }
  }
}

export interface SignInOptions {
  /** The sign-in phone number; default: a new one. */
  phone?: string
  role: Role
  node: Node
  /** The default differs for members, because the two-person rule treats an account without a record as the member of the same name. */
  name?: string
  /** The person's own record, for members. */
  memberId?: string
}

/** Starts above the demo's phone numbers, so that a test person never shares an account with a demo person. */
let phoneCounter = 10_000

/** Makes an account with one post and opens a session on a new device, without the one-time code. */
export async function signInAs(
  app: App,
  { role, node, memberId, phone: requestedPhone, name = memberId === undefined ? '张三' : '李四' }: SignInOptions,
): Promise<Person> {
  const { identity } = app.services
  const deviceId = randomUUID()
  const postId = randomUUID()
  return transact(app.jobsPool, async (ctx) => {
    phoneCounter += 1
    // Test phone numbers start with 199; the counter makes them unique.
    const phone = requestedPhone ?? `199${String(phoneCounter).padStart(8, '0')}`
    const accountId = await identity.ensureAccount(ctx, { id: randomUUID(), name, phone, subjectId: memberId ?? null })
    await identity.putPost(ctx, { id: postId, accountId, role, nodeId: node.id, from: '2020-01-01', until: null, grantedBy: null })
    const token = await identity.openSession(ctx, accountId, deviceId, '测试设备')
    return new Person(app.http, { accountId, postId, memberId: memberId ?? null, token, deviceId })
  })
}

/** Opens a session for the demo account that has this name and holds this role today. */
export function signInByName({ http, jobsPool, services }: App, name: string, role: Role): Promise<Person> {
  return transact(jobsPool, async (ctx) => {
    const holder = await ctx.get(sql<{ accountId: string; postId: string; memberId: string | null }>`
      select a.id as "accountId", p.id as "postId", a.subject_id as "memberId" from platform.account a join platform.post p on p.account_id = a.id
      where a.name = ${name} and p.role = ${role} and p.from_day <= platform.today() and coalesce(p.until_day, 'infinity') >= platform.today()
      order by p.id limit 1`)
    const deviceId = randomUUID()
    const token = await services.identity.openSession(ctx, holder.accountId, deviceId, '测试设备')
    return new Person(http, { ...holder, token, deviceId })
  })
}
