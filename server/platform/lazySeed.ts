import type { Context } from './db/context.ts'
import type { Services } from './module.ts'

type Seed<Rest extends unknown[]> = (ctx: Context, services: Services, ...rest: Rest) => Promise<void>

/** Imports a seed function on its first call, so that a real installation does not load the demo's code and texts. */
export const lazySeed =
  <Rest extends unknown[]>(load: () => Promise<Seed<Rest>>): Seed<Rest> =>
  async (...args) =>
    (await load())(...args)
