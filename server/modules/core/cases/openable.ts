/**
 * Decides which procedures an organisation or agency may open itself. Listing and opening use the same check, so users are offered only
 * what they may open.
 */
import { getAgencyAreaCode } from '#modules/directory/agencies'
import { holds, isAgency } from '#contract/roles'
import type { Context, Node } from '#platform'
import { isOffice, isOfOrganisation, list, permissionOf } from '#procedures'
import { proceduresForRole } from '#procedures/definitions'
import { isLocalLeader } from './community.ts'
import { findStepHooks } from './workflow/stepHooks.ts'
import { resolveOffices, type CaseDetail } from './caseDetail.ts'

/**
 * Finds the side on which the caller may open this procedure at the node.
 * @param areaCode the case's area; undefined for a case that belongs to an organisation
 */
export async function findOpeningSide(
  ctx: Context,
  node: Node,
  defined: CaseDetail['defined'],
  areaCode?: string,
): Promise<string | undefined> {
  const { opens, sides, agencies } = defined
  // A resident's case for a selected community is entered by that community, and any other area case by an agency.
  if (isOfOrganisation(defined) ? isAgency(node) && agencies !== true : isAgency(node) === (defined.local === true)) return undefined
  const allowed = list(opens.by).filter((name) => {
    const office = sides[name]
    return isOffice(office) && holds(ctx.post.role, permissionOf(office), ctx.post.node.id === node.id)
  })
  if (allowed.length === 0 || areaCode === undefined) return allowed[0]
  const offices = await resolveOffices(ctx, defined, { areaCode, organisationId: null }, {})
  return allowed.find((name) => offices.get(name)?.id === node.id)
}

/** Lists the codes of the procedures that the caller may open at the node. */
export async function listOpenable(ctx: Context, node: Node): Promise<string[]> {
  const [area, leads] = isAgency(node) ? [await getAgencyAreaCode(ctx, node.id), false] : [undefined, await isLocalLeader(ctx, node)]
  const codes: string[] = []
  for (const defined of proceduresForRole(ctx.post.role)) {
    if (defined.sealed === true || (defined.local === true && !leads)) continue
    if ((await findOpeningSide(ctx, node, defined, isOfOrganisation(defined) ? undefined : area)) === undefined) continue
    if ((await findStepHooks(ctx, defined.code)?.isOffered?.(ctx, node)) !== false) codes.push(defined.code)
  }
  return codes
}
