/** A party organisation signs a document with the name on its seal (中共…委员会), while a case shows short names. */
import { findNode, superiorPaths } from '#modules/directory/organisations'
import { type Context, sql } from '#platform'
import { isChosen } from '#procedures'
import type { Case } from './caseFormat.ts'

/** Maps a short name to the full one. Any other name is returned unchanged. */
export type FullNameOf = (name: string) => string

/**
 * Loads the names that a case's organisation, its superiors, and the receiving committee of a transfer had on the day of an entry.
 * @returns `asIssued`: the case with that day's short names
 */
export async function loadSignerNames(ctx: Context, caseView: Case, entryId: string): Promise<{ asIssued: Case; fullNameOf: FullNameOf }> {
  const { organisationId, entries } = caseView
  const node = organisationId === null ? undefined : await findNode(ctx, organisationId)
  const day = entries.find(({ id }) => id === entryId)?.on
  if (node === undefined || day === undefined) return { asIssued: caseView, fullNameOf: (name) => name }
  const receivers = entries.flatMap(({ answers: { committee } }) => (isChosen(committee) ? committee.entryId : []))
  const signers = await ctx.query(sql<{ currentName: string; shortName: string; nameFull: string }>`
    select o.short_name as current_name, coalesce(a.short_name, o.short_name) as short_name, coalesce(a.name_full, o.name_full) as name_full
    from organisations.organisation o
    left join organisations.affiliation a on a.organisation_id = o.id and a.valid_from <= ${day} and a.valid_to > ${day}
    where o.path = any(${[...superiorPaths(node.path), node.path]}::text[]) or o.id = any(${receivers}::uuid[])`)
  const findSigner = (key: 'currentName' | 'shortName', name: string) => {
    const [signer, namesake] = signers.filter((each) => each[key] === name)
    return namesake === undefined ? signer : undefined
  }
  const nameOnDay = (name: string) => findSigner('currentName', name)?.shortName ?? name
  return {
    asIssued: {
      ...caseView,
      office: nameOnDay(caseView.office),
      waitsFor: caseView.waitsFor.map((side) => ({ ...side, name: { ...side.name, zh: nameOnDay(side.name.zh) } })),
      entries: entries.map((entry) => ({
        ...entry,
        by: { ...entry.by, zh: nameOnDay(entry.by.zh) },
        ...(entry.superior !== undefined && { superior: nameOnDay(entry.superior) }),
      })),
    },
    fullNameOf: (name) => findSigner('shortName', name)?.nameFull ?? name,
  }
}
