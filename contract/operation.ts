/**
 * An operation is one promise of the platform, written as data: where it is called, what it takes and returns,
 * who may call it and what may go wrong. Routes, the OpenAPI file, the typed client and the access matrix are all made from it.
 */
import type { z } from 'zod'
import type { Permission, Role } from './roles.ts'

/**
 * Where the organisation an operation acts on stands, seen from the post the caller acts in.
 * `own` the post's organisation · `child` below it · `parent` above it · `sibling` beside it · `other` another part of the tree.
 */
export type Relation = 'own' | 'child' | 'parent' | 'sibling' | 'other'

/** Which roles succeed on which relations. A role that is not named is refused everywhere. */
export type Expected = Partial<Record<Role, readonly Relation[]>>

/** Two organisations may share one record, each with a part of its own in it. */
export const sides = {
  HOME: { zh: '流出地党组织', en: 'the home organisation' },
  HOST: { zh: '流入地党组织', en: 'the host' },
} as const

export type Side = keyof typeof sides

/**
 * `fresh` marks a sensitive operation. An unlocked phone may be in another person's hands, so the caller must have authenticated in
 * the last ten minutes, by signing in or by `identity.prove`. Otherwise the request fails with PROOF_NEEDED.
 */
export type Access =
  /** Anybody, signed in or not. */
  | { public: true }
  /** Anybody who has signed in; the operation only touches what belongs to the caller. */
  | { self: true; fresh?: true }
  /** Whoever holds the secret of one record, signed in or not; it opens this record and nothing else. It travels in the header `x-secret`. */
  | { secret: true }
  /**
   * Someone acting in a post whose role holds `may`, on an organisation that the post reaches (`reaches`).
   * `within` names the path or query parameter that holds that organisation's id; `post` means the post's whole subtree (lists).
   */
  | {
      may: Permission
      within: string
      /**
       * Separation of duties: the earlier contributors who may not take this step, worded for the error message. The platform
       * enforces it, and the server does not start unless the handler identifies those people.
       */
      notSameAs?: { zh: string; en: string }
      /** Of these roles only those named, in words the refusal uses; kept in the same way. */
      only?: Partial<Record<Role, { zh: string; en: string }>>
      /** Whose part it is, of a record that two organisations share; kept in the same way. Of a record of neither, nothing is said. */
      side?: Side | 'EITHER'
      /** A reason must be given in the header `x-purpose`; it is written to the audit. */
      purpose?: true
      fresh?: true
      /** Finishes or reads what is on record, so it may also be done where the organisation has ended; whatever begins something may not. */
      afterEnd?: true
      expect: Expected
    }
  | { may: Permission; within: 'post'; purpose?: true; fresh?: true; expect: Expected }

export type Method = 'GET' | 'PUT' | 'POST' | 'DELETE'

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
  /** Error codes beyond the ones every operation may give. */
  fails?: readonly string[]
  /** Bytes of body accepted; 1 MiB unless told. */
  bodyLimit?: number
  /** `bytes` when the body is the file itself, not JSON; `form` when a standard has it form-encoded. */
  bodyType?: 'json' | 'bytes' | 'form'
  /** The error format, where a standard requires one other than problem+json (`RouteHandler.refusal`). */
  refuses?: z.ZodType
  /** The answer is a stream of server-sent events, `returns` the data of each; resumed by `Last-Event-ID`. */
  stream?: true
  /** The path stands at the root of the server instead of below `/api`: for programs of others, such as calendars. */
  root?: true
  /** May be done without a network and arrive later, as an act (contract/portal/sync.ts). */
  offline?: true
  /** Pages call it without cookie, device and post, so that nothing on the way can tell who asks. */
  nameless?: true
  /** Pages of other sites may read its answer (CORS); only for what is the same for everybody. */
  anySite?: true
  example?: unknown
}

/** Declares an operation; the identity function, so that the value keeps its exact type. */
export function operation<
  const Id extends string,
  Params extends z.ZodType,
  Query extends z.ZodType,
  Body extends z.ZodType,
  Returns extends z.ZodType,
>(declared: Operation<Params, Query, Body, Returns> & { id: Id }): Operation<Params, Query, Body, Returns> & { id: Id } {
  return declared
}

/** Where the operation stands on the server, with `:name` for path parameters. */
export const placeOf = ({ path, root }: Pick<Operation, 'path' | 'root'>): string => (root === true ? path : `/api${path}`)

/** What a handler receives and a client sends. */
export type ParamsOf<O> =
  O extends Operation<infer P, infer _Q, infer _B, infer _R> ? (z.ZodType extends P ? Record<string, string> : z.output<P>) : never
export type QueryOf<O> =
  O extends Operation<infer _P, infer Q, infer _B, infer _R> ? (z.ZodType extends Q ? Record<string, never> : z.output<Q>) : never
export type BodyOf<O> = O extends Operation<infer _P, infer _Q, infer B, infer _R> ? (z.ZodType extends B ? undefined : z.output<B>) : never
export type ReturnsOf<O> = O extends Operation<infer _P, infer _Q, infer _B, infer R> ? z.output<R> : never
/** What a client sends, before defaults are filled in. */
export type QueryIn<O> = O extends Operation<infer _P, infer Q, infer _B, infer _R> ? (z.ZodType extends Q ? undefined : z.input<Q>) : never
export type BodyIn<O> = O extends Operation<infer _P, infer _Q, infer B, infer _R> ? (z.ZodType extends B ? undefined : z.input<B>) : never
