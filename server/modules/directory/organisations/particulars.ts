/**
 * Registration details (登记信息): simple fields of an organisation, stored in one column and defined in contract/directory/particulars.ts.
 */
import { isDeepStrictEqual } from 'node:util'
import type { z } from 'zod'
import type { BodyOf } from '#contract/operation'
import { particularFields, particulars, type Particulars as Schema, type putParticulars } from '#contract/directory/particulars'
import { isOffice } from '#contract/roles'
import { type Context, DomainError, type Node, sql } from '#platform'

export type Particulars = z.output<typeof Schema>

export const omitEmptyParticulars = (given: Particulars): Particulars =>
  Object.fromEntries(Object.entries(given).filter(([, text]) => text !== ''))

/** Returns the fields that the caller may see. Some are only for office holders. */
export const visibleParticulars = ({ caller }: Context, all: Particulars): Particulars =>
  caller.post === null || isOffice(caller.post.role)
    ? all
    : Object.fromEntries(particulars.flatMap((name) => (particularFields[name].open && name in all ? [[name, all[name]]] : [])))

/**
 * Updates the given fields. Idempotent.
 * @throws DomainError NOT_FOUND, STALE_VERSION
 */
export async function updateParticulars(ctx: Context, node: Node, { version, ...given }: BodyOf<typeof putParticulars>) {
  const before = await ctx.get(sql<{ particulars: Particulars; version: number }>`
    select particulars, version from organisations.organisation where id = ${node.id}`)
  const after = omitEmptyParticulars({ ...before.particulars, ...given })
  if (isDeepStrictEqual(after, before.particulars)) return before
  if (version !== before.version) throw new DomainError('STALE_VERSION')
  const saved = await ctx.find(sql<{ version: number }>`
    update organisations.organisation set particulars = ${JSON.stringify(after)}::jsonb, version = version + 1
    where id = ${node.id} and version = ${version} returning version`)
  if (saved === undefined) throw new DomainError('STALE_VERSION')
  ctx.happened('organisations.organisation.corrected', node, node.id)
  return { particulars: after, ...saved }
}
