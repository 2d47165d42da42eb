/** The hierarchy that posts are held in. A module provides it; the platform only knows nodes and paths. */
import type { Node } from './caller.ts'
import type { Context } from './context.ts'

export interface Hierarchy {
  /** The current node, or undefined. Includes dissolved nodes, so that their records stay readable. */
  find(ctx: Context, id: string): Promise<Node | undefined>
  /** The nodes that exist, by id. All cache misses are loaded with one query. */
  findAll(ctx: Context, ids: Iterable<string>): Promise<Map<string, Node>>
}

/** Reads nodes; ids that do not exist are left out. */
export type FindNodes = (ctx: Context, ids: readonly string[]) => Promise<Node[]>

const cacheMilliseconds = 10_000
const maxCacheEntries = 20_000

/** Caches nodes for ten seconds to save a query per request. Every change in this process calls `forget`. */
export class CachedHierarchy implements Hierarchy {
  readonly #source: FindNodes
  readonly #kept = new Map<string, { node: Node; until: number }>()
  /** Cache generation: a lookup that started before `forget` is not cached after it. */
  #age = 0

  constructor(source: FindNodes) {
    this.#source = source
  }

  async find(ctx: Context, id: string): Promise<Node | undefined> {
    // Not `get(id)`: the client may send the id in upper case.
    return (await this.findAll(ctx, [id])).values().next().value
  }

  async findAll(ctx: Context, ids: Iterable<string>): Promise<Map<string, Node>> {
    const found = new Map<string, Node>()
    const missingIds: string[] = []
    for (const id of ids) {
      const node = this.peek(id)
      if (node === undefined) missingIds.push(id)
      else found.set(id, node)
    }
    if (missingIds.length === 0) return found
    const generation = this.#age
    const nodes = await this.#source(ctx, missingIds)
    const until = Date.now() + cacheMilliseconds
    if (this.#kept.size >= maxCacheEntries) this.#kept.clear()
    for (const node of nodes) {
      found.set(node.id, node)
      if (generation === this.#age) this.#kept.set(node.id, { node, until })
    }
    return found
  }

  /** The cached node, if it has not expired; never queries. */
  peek(id: string): Node | undefined {
    const cached = this.#kept.get(id)
    return cached !== undefined && cached.until > Date.now() ? cached.node : undefined
  }

  forget(): void {
    this.#age += 1
    this.#kept.clear()
  }
}
