/** The hook implementations of one app. A pool carries the registry, and `transact` passes it to every `Context`. */
import { type Hook, type HookId, type HookImplementation, type SingleHook, singleKey, defineHook } from './hook.ts'
import { legacyMapOf, runProvides } from './legacy.ts'

/** Read-only access to hook implementations. */
export class HookRegistry {
  readonly #entriesOf: (hook: HookId) => ReadonlyMap<string, unknown>

  constructor(entriesOf: (hook: HookId) => ReadonlyMap<string, unknown>) {
    this.#entriesOf = entriesOf
  }

  /** The implementation, or undefined if no module of the app has one. */
  find<T>(hook: SingleHook<T>): T | undefined
  find<T, Key extends string>(hook: Hook<T, Key>, key: NoInfer<Key>): T | undefined
  find(hook: HookId, key: string = singleKey): unknown {
    return this.#entriesOf(hook).get(key)
  }

  /** All implementations, in module order and then in the order of `Module.hooks`. */
  all<T, Key extends string>(hook: Hook<T, Key>): T[] {
    return [...this.#entriesOf(hook).values()] as T[]
  }

  /** The keys that have an implementation. */
  keys<T, Key extends string>(hook: Hook<T, Key>): Key[] {
    return [...this.#entriesOf(hook).keys()] as Key[]
  }
}

/** Each module's `tables` and `references`. The registry fills it, so that any transaction can read the declarations. */
export const tablesHook = defineHook<readonly { table: string }[]>('platform.tables')

/** The part of a `Module` that the registry reads. */
interface HookProvider {
  name: string
  hooks?: readonly HookImplementation[]
  provides?(): void
  tables?: readonly { table: string }[]
  references?: readonly { table: string }[]
}

function assertNoDuplicates(modules: readonly HookProvider[]): void {
  const declared = modules.flatMap(({ name, hooks = [] }) => hooks.map((implementation) => ({ ...implementation, module: name })))
  for (const [index, { hook, key, isDefault, module }] of declared.entries()) {
    const earlier = declared.slice(0, index).find((other) => other.hook === hook && other.key === key && other.isDefault === isDefault)
    if (earlier === undefined) continue
    const forKey = key === singleKey ? '' : ` for the key "${key}"`
    throw new Error(`the hook ${hook.name} is implemented twice${forKey}: by the modules ${earlier.module} and ${module}`)
  }
}

/** Collects the hook implementations of the modules. @throws Error when a key of a hook is implemented twice */
export function createHookRegistry(modules: readonly HookProvider[]): HookRegistry {
  assertNoDuplicates(modules)
  const byHook = new Map<HookId, Map<string, unknown>>()
  const entriesOf = (hook: HookId): Map<string, unknown> => {
    const entries = byHook.get(hook) ?? new Map<string, unknown>()
    byHook.set(hook, entries)
    return entries
  }
  for (const module of modules) {
    for (const implementation of module.hooks ?? []) {
      const { hook, key, value, isDefault = false } = implementation
      if (!isDefault || !entriesOf(hook).has(key)) entriesOf(hook).set(key, value)
      legacyMapOf(hook).mirror(implementation)
    }
    entriesOf(tablesHook).set(module.name, [...(module.tables ?? []), ...(module.references ?? [])])
    runProvides(module, entriesOf)
  }
  return new HookRegistry((hook) => legacyMapOf(hook).applyOverrides(entriesOf(hook)))
}

/**
 * The hooks of every app in the process, for a context that was given no registry. Programs written against release 0.2.0 open their
 * own pools and expect hooks to run. New code uses `withHooks`.
 */
export const processWideHooks: HookRegistry = new HookRegistry(legacyMapOf)
