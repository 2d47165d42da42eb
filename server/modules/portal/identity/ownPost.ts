import type { z } from 'zod'
import type * as contract from '#contract/portal/identity'
import { holds, isAgency } from '#contract/roles'
import { isLocalLeader } from '#modules/core/cases'
import { findAgency } from '#modules/directory/agencies'
import { directlyBelow } from '#modules/directory/organisations'
import { type Context, type Node, type Post, sql } from '#platform'
import { serializePost } from './posts.ts'

/** Serializes one of the caller's posts, with the facts from which the console chooses its menu. */
export async function serializeOwnPost(ctx: Context, post: Post): Promise<z.output<typeof contract.Post>> {
  const agency = isAgency(post.node) ? await findAgency(ctx, post.node.id) : undefined
  if (agency !== undefined) return { ...serializePost(post), agency: { level: agency.level, matters: agency.matters } }
  const leads = holds(post.role, 'take:case') && (await isLocalLeader(ctx, post.node))
  const hosts = post.node.kind === 'WORK_COMMITTEE' && (await hostsFloatingOnly(ctx, post.node))
  return { ...serializePost(post), ...(leads && { leadsLocalArea: true as const }), ...(hosts && { hostsFloatingOnly: true as const }) }
}

async function hostsFloatingOnly(ctx: Context, { id }: Node): Promise<boolean> {
  const kinds = await ctx.query(sql<{ kind: string }>`select distinct kind from (${directlyBelow([id])}) o`)
  return kinds.length === 1 && kinds[0]?.kind === 'FLOATING_ORG'
}
