/** Counts and confirms default rule values that have no verified source. */
import { assertTopOrganisation } from '#modules/directory/organisations'
import { type Context, insert, type Node, sql, validationError } from '#platform'
import { defaultReason, findRule, fingerprintOf, rule, type Rule, rulesOfProvince } from '#rules'
import { getProvince } from './region.ts'

interface Confirmation {
  byName: string
  confirmedAt: string
}

/**
 * Loads the confirmations.
 * @returns a function that finds the confirmation of a rule's built-in version
 */
export async function loadConfirmations(ctx: Context): Promise<(general: Rule) => Confirmation | null> {
  const rows = await ctx.query(sql<Confirmation & { key: string }>`
    select rule_id || ' ' || rule_version as key, by_name, confirmed_at from provisions.confirmation`)
  const byKey = new Map(rows.map(({ key, ...confirmation }) => [key, confirmation]))
  return (general) => byKey.get(`${general.id} ${fingerprintOf(general)}`) ?? null
}

/** Is it a default that no provision replaces in this county, today or from a later day? */
export const usesDefault = (general: Rule, county: string): boolean =>
  defaultReason(general) !== undefined && rule(general.id, { on: '9999-12-31', at: county }) === general

/** How many defaults are neither confirmed nor replaced by a provision in the area of this organisation. */
export async function countUnconfirmedDefaults(ctx: Context, { county }: Pick<Node, 'county'>): Promise<number> {
  const confirmationOf = await loadConfirmations(ctx)
  const rules = rulesOfProvince((await getProvince(ctx)).code)
  return rules.filter((each) => usesDefault(each, county) && confirmationOf(each) === null).length
}

/**
 * Accepts the built-in values for the whole installation. No value changes, so no second person is needed. Idempotent.
 * @throws DomainError KIND_NOT_APPLICABLE below the top organisation, INVALID for a rule that is not a default
 */
export async function confirmDefaults(ctx: Context, node: Node, ruleIds: readonly string[]): Promise<void> {
  assertTopOrganisation(node)
  const rows = ruleIds.map((ruleId, index) => {
    const general = findRule(ruleId)
    if (general === undefined || defaultReason(general) === undefined) {
      throw validationError(
        'INVALID',
        `body.ruleIds.${index}`,
        `${ruleId}不是待确认的默认值，请刷新页面后重新选择。`,
        `${ruleId} is not a default to confirm. Reload the page and choose again.`,
      )
    }
    return { ruleId, ruleVersion: fingerprintOf(general), byName: ctx.account.name }
  })
  const added = await ctx.query(
    sql<{ ruleId: string }>`${insert('provisions.confirmation', rows)} on conflict do nothing returning rule_id`,
  )
  if (added.length > 0)
    ctx.happened('provisions.defaults.confirmed', node, node.id, { data: { ruleIds: added.map(({ ruleId }) => ruleId) } })
}
