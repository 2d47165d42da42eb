/**
 * An operation is an API endpoint declared as data: its route, input, output, access rule and error codes. The routes, the OpenAPI file,
 * the typed client and the access tests are all generated from operations.
 */
import type { z } from 'zod'
import type { Permission, Role } from './roles.ts'

/**
 * The position of the target organisation relative to the caller's post: `own` (the post's organisation), `child` (below it), `parent`
 * (above it), `sibling` (beside it) or `other` (elsewhere in the tree).
 */
export type Relation = 'own' | 'child' | 'parent' | 'sibling' | 'other'

/** The relations on which each role is expected to succeed. Unlisted roles are always rejected. */
export type Expected = Partial<Record<Role, readonly Relation[]>>

/** The two organisations that share a floating member's record. Each has its own part of the record. */
export const sides = {
  HOME: { zh: '流出地党组织', en: 'the home organisation' },
  HOST: { zh: '流入地党组织', en: 'the host organisation' },
} as const

export type Side = keyof typeof sides

/**
 * `fresh` marks a sensitive operation. An unlocked phone may be in another person's hands, so the caller must have authenticated in
 * the last ten minutes, by signing in or by `identity.prove`. Otherwise the request fails with PROOF_NEEDED.
 */
export type Access =
  /** No sign-in needed. */
  | { public: true }
  /** Any signed-in user. The operation touches only the caller's own data. */
  | { self: true; fresh?: true }
  /** Any caller who sends a record's secret in the header `x-secret`, signed in or not. The secret grants access to that record only. */
  | { secret: true }
  /**
   * A caller whose post has the permission `may` and has the target organisation in scope (`reaches`). `within` names the path or query
   * parameter with that organisation's id; `post` means the post's whole subtree, as used by lists.
   */
  | {
      may: Permission
      within: string
      /**
       * Separation of duties: the earlier contributors who may not take this step, worded for the error message. The platform
       * enforces it, and the server does not start unless the handler identifies those people.
       */
      notSameAs?: { zh: string; en: string }
      /** Restricts the operation to these roles, each worded for the error message. Enforced by the platform. */
      only?: Partial<Record<Role, { zh: string; en: string }>>
      /**
       * Which side (home or host) may call this on a shared record. Enforced by the platform; reveals nothing about other organisations'
       * records.
       */
      side?: Side | 'EITHER'
      /** The caller must state a purpose in the header `x-purpose`. It is written to the audit log. */
      purpose?: true
      fresh?: true
      /**
       * Also allowed after the organisation is dissolved. Use it for operations that read or finish existing records, never for those that
       * start new ones.
       */
      afterEnd?: true
      expect: Expected
    }
  | { may: Permission; within: 'post'; purpose?: true; fresh?: true; expect: Expected }

export type Method = 'GET' | 'PUT' | 'POST' | 'DELETE' | 'HEAD' | 'PATCH'

export interface Operation<
  Params extends z.ZodType = z.ZodType,
  Query extends z.ZodType = z.ZodType,
  Body extends z.ZodType = z.ZodType,
  Returns extends z.ZodType = z.ZodType,
> {
  /** `module.verbThing`, unique. */
  id: string
  method: Method
  /** Below `/api`, with `:name` for path parameters. */
  path: string
  summary: { zh: string; en: string }
  access: Access
  params?: Params
  query?: Query
  body?: Body
  returns: Returns
  /** The fields by which a list can be sorted. Set by `listOperation`. */
  sorts?: readonly string[]
  /** Error codes in addition to the common ones. */
  fails?: readonly string[]
  /** Maximum body size in bytes. Default: 1 MiB. */
  bodyLimit?: number
  /**
   * `bytes` for a raw file body; `stream` for one that the handler reads itself; `form` where a standard requires it; `signed` for JSON whose
   * bytes and headers the handler must verify before parsing. Default: JSON.
   */
  bodyType?: 'json' | 'bytes' | 'stream' | 'form' | 'signed'
  /** The error format, where a standard requires one other than problem+json (`RouteHandler.refusal`). */
  refuses?: z.ZodType
  /** The response is a stream of server-sent events, resumable with `Last-Event-ID`. `returns` describes each event's data. */
  stream?: true
  /** The path is at the server's root instead of below `/api`. For third-party clients such as calendars. */
  root?: true
  /** A POST that changes no record, such as a search or a preview. Like a GET, it reads from one snapshot. */
  onlyReads?: true
  /** The server may work for more than 30 seconds before it answers, so pages wait longer. */
  slow?: true
  /** Clients may queue the call offline and send it later as an offline command (contract/portal/sync.ts). */
  offline?: true
  /** Clients call it without cookie, device id or post, so that no intermediary can identify the caller. */
  nameless?: true
  /** Left out of the access log, like a `nameless` call, because its time and address could identify a voter. */
  unlogged?: true
  /** Allows cross-origin reads (CORS). Only for responses that are the same for every caller. */
  anySite?: true
  /** Marks the operation as deprecated, and gives the id of the operation to use instead. */
  replacedBy?: string
  example?: unknown
}

/** Declares an operation. Returns its argument unchanged, preserving the exact type. */
export function operation<
  const Id extends string,
  Params extends z.ZodType,
  Query extends z.ZodType,
  Body extends z.ZodType,
  Returns extends z.ZodType,
>(declared: Operation<Params, Query, Body, Returns> & { id: Id }): Operation<Params, Query, Body, Returns> & { id: Id } {
  return declared
}

/** A list counts at most this many rows, so that its total costs little more than its first page. */
export const maxListTotal = 10_000

/** Every response of the platform's API has this header, and a gateway's page has not. It is a standard one, so proxies pass it on. */
export const apiHeader = 'cross-origin-resource-policy'

/** Is it a POST that changes records for a signed-in user? With the header `Idempotency-Key`, a retry gets the first response. */
export const acceptsIdempotencyKey = ({ method, access, onlyReads, nameless, unlogged }: Operation): boolean =>
  method === 'POST' && !('public' in access || 'secret' in access) && !onlyReads && !nameless && !unlogged

/** Returns the operation's full URL path, with `:name` for path parameters. */
export const placeOf = ({ path, root }: Pick<Operation, 'path' | 'root'>): string => (root === true ? path : `/api${path}`)

/** The parsed types of an operation's input and output, as a handler sees them. */
export type ParamsOf<O> =
  O extends Operation<infer P, infer _Q, infer _B, infer _R> ? (z.ZodType extends P ? Record<string, string> : z.output<P>) : never
export type QueryOf<O> =
  O extends Operation<infer _P, infer Q, infer _B, infer _R> ? (z.ZodType extends Q ? Record<string, never> : z.output<Q>) : never
export type BodyOf<O> = O extends Operation<infer _P, infer _Q, infer B, infer _R> ? (z.ZodType extends B ? undefined : z.output<B>) : never
export type ReturnsOf<O> = O extends Operation<infer _P, infer _Q, infer _B, infer R> ? z.output<R> : never
/** The input types as a client sends them, before defaults are applied. */
export type QueryIn<O> = O extends Operation<infer _P, infer Q, infer _B, infer _R> ? (z.ZodType extends Q ? undefined : z.input<Q>) : never
export type BodyIn<O> = O extends Operation<infer _P, infer _Q, infer B, infer _R> ? (z.ZodType extends B ? undefined : z.input<B>) : never
