/**
 * Hooks let a module call later modules, which it may not import. The earlier module exports a hook, later modules list their
 * implementations in `Module.hooks`, and the earlier module reads them from `ctx.hooks`.
 */

/** The identity of a hook, without the type of its implementations. Hooks are compared by reference; the name is for error messages. */
export interface HookId {
  readonly name: string
}

/** An entry of `Module.hooks`. */
export interface HookImplementation<T = unknown> {
  readonly hook: HookId
  readonly key: string
  readonly value: T
  readonly isDefault?: boolean
}

/** A hook with at most one implementation per key. */
export interface Hook<T, Key extends string = string> extends HookId {
  implement(key: Key, value: T): HookImplementation<T>
  /** Like `implement`, but used only if no other module implements the key. */
  implementDefault(key: Key, value: T): HookImplementation<T>
}

/** A hook with at most one implementation per app. */
export interface SingleHook<T> extends HookId {
  implement(value: T): HookImplementation<T>
}

/** The key under which the implementation of a `SingleHook` is stored. */
export const singleKey = ''

/** Defines a keyed hook. @param name `module.hook` */
export function defineHook<T, Key extends string = string>(name: string): Hook<T, Key> {
  const hook: Hook<T, Key> = {
    name,
    implement: (key, value) => ({ hook, key, value }),
    implementDefault: (key, value) => ({ hook, key, value, isDefault: true }),
  }
  return hook
}

/** Defines a hook that only one module implements. @param name `module.hook` */
export function defineSingleHook<T>(name: string): SingleHook<T> {
  const hook: SingleHook<T> = { name, implement: (value) => ({ hook, key: singleKey, value }) }
  return hook
}
