/**
 * Supports the deprecated maps and setters in the modules' `deprecated.ts`. A write during `Module.provides` goes to the app that is being
 * created. A write at any other time names no app, so it applies to all apps, as it did in release 0.2.0.
 */
import { type Hook, type HookId, type HookImplementation, type SingleHook, singleKey } from './hook.ts'

type EntriesOf = (hook: HookId) => Map<string, unknown>

/** The entries of the app whose `Module.provides` is running. */
let currentApp: EntriesOf | undefined

/** Runs `Module.provides`, which is synchronous, and directs its writes to one app's entries. */
export function runProvides(module: { provides?(): void }, entriesOf: EntriesOf): void {
  const previous = currentApp
  currentApp = entriesOf
  try {
    module.provides?.()
  } finally {
    currentApp = previous
  }
}

/** One hook's implementations from all apps, as the mutable map that old code reads and writes. */
class LegacyHookMap extends Map<string, unknown> {
  readonly #hook: HookId
  /** Writes made outside `Module.provides`; undefined marks a deleted key. */
  readonly #overrides = new Map<string, unknown>()

  constructor(hook: HookId) {
    super()
    this.#hook = hook
  }

  override get(key: string): unknown {
    return currentApp === undefined ? super.get(key) : this.applyOverrides(currentApp(this.#hook)).get(key)
  }

  override has(key: string): boolean {
    return this.get(key) !== undefined
  }

  override set(key: string, value: unknown): this {
    if (currentApp === undefined) this.#overrides.set(key, value)
    else {
      this.#overrides.delete(key)
      currentApp(this.#hook).set(key, value)
    }
    return super.set(key, value)
  }

  override delete(key: string): boolean {
    if (!this.has(key)) return false
    this.set(key, undefined)
    currentApp?.(this.#hook).delete(key)
    return super.delete(key)
  }

  override clear(): void {
    for (const key of this.keys()) this.delete(key)
  }

  /** Makes a declared implementation visible to old code. It replaces an earlier write to its key, as creating an app always did. */
  mirror({ key, value, isDefault = false }: HookImplementation): void {
    if (isDefault && super.has(key)) return
    this.#overrides.delete(key)
    super.set(key, value)
  }

  /** An app's entries, combined with the writes made outside `Module.provides`. */
  applyOverrides(entries: ReadonlyMap<string, unknown>): ReadonlyMap<string, unknown> {
    if (this.#overrides.size === 0) return entries
    const combined = new Map([...entries, ...this.#overrides])
    return new Map([...combined].filter(([, value]) => value !== undefined))
  }
}

const maps = new WeakMap<HookId, LegacyHookMap>()

/** The process-wide map of a hook, created on first use. */
export function legacyMapOf(hook: HookId): LegacyHookMap {
  const map = maps.get(hook) ?? new LegacyHookMap(hook)
  maps.set(hook, map)
  return map
}

/** A keyed hook as a mutable map. Only for `deprecated.ts`. */
export function legacyHookMap<T, Key extends string>(hook: Hook<T, Key>): Map<Key, T> {
  const map: Map<string, unknown> = legacyMapOf(hook)
  return map as Map<Key, T>
}

/** A function that replaces the implementation of a single hook; undefined removes it. Only for `deprecated.ts`. */
export function legacyHookSetter<T>(hook: SingleHook<T>): (value: T | undefined) => void {
  return (value) => void legacyMapOf(hook).set(singleKey, value)
}
