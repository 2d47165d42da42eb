/** A party organisation signs a document with the name on its seal (中共…委员会), while a case shows short names. */
import { findNode, superiorPaths } from '#modules/directory/organisations'
import { type Context, sql } from '#platform'
import { isChosen } from '#procedures'
import type { Case } from './caseFormat.ts'

/** Maps a short name to the full one. Any other name is returned unchanged. */
export type FullNameOf = (name: string) => string

/** Loads the names of a case's organisation, its superiors, and the receiving committee of a transfer. */
export async function loadSignerNames(ctx: Context, { organisationId, entries }: Case): Promise<FullNameOf> {
  const node = organisationId === null ? undefined : await findNode(ctx, organisationId)
  if (node === undefined) return (name) => name
  const receivers = entries.flatMap(({ answers: { committee } }) => (isChosen(committee) ? committee.entryId : []))
  const signers = await ctx.query(sql<{ shortName: string; nameFull: string }>`
    select short_name, name_full from organisations.organisation
    where path = any(${[...superiorPaths(node.path), node.path]}::text[]) or id = any(${receivers}::uuid[])`)
  return (name) => {
    const [signer, namesake] = signers.filter(({ shortName }) => shortName === name)
    return signer === undefined || namesake !== undefined ? name : signer.nameFull
  }
}
