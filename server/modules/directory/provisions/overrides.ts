/** Creates local rule overrides (provisions), and lists the effective rules of an area. */
import type { BodyOf, ReturnsOf } from '#contract/operation'
import * as contract from '#contract/directory/provisions'
import {
  domainError,
  type Context,
  hashOf,
  requireApproval,
  type Node,
  assertNoViolation,
  checkIdempotency,
  type Services,
  sql,
} from '#platform'
import {
  formatDayWithYear,
  citeRuleVersion,
  dayOf,
  defaultReason,
  findRule,
  fingerprintOf,
  areaContains,
  parametersOf,
  validateRuleOverride,
  type Rule,
  rule,
  rulesOfProvince,
  formatParameterValue,
} from '#rules'
import { loadConfirmations, usesDefault } from './defaults.ts'
import { selectProvisions, type StoredProvision } from './cache.ts'
import { getProvince } from './region.ts'

type Input = BodyOf<typeof contract.putProvision>

const appliesTo = (node: Pick<Node, 'county'>) => (provision: { at: string }) => areaContains(provision.at, node.county)

export const serializeRule = (effectiveRule: Rule): ReturnsOf<typeof contract.getRule> => {
  const { id, name_zh: name, scope, confidence, params } = effectiveRule
  return { id, name, citation: citeRuleVersion(effectiveRule).zh, scope, confidence, params, version: fingerprintOf(effectiveRule) }
}

/** Lists the rules in effect today in the node's county, each with its past and future provisions. */
export async function listRules(ctx: Context, node: Node): Promise<ReturnsOf<typeof contract.listRules>> {
  const when = { on: dayOf(ctx.now), at: node.county }
  const rows = await ctx.query(sql<StoredProvision & { areaName: string; byName: string; madeAt: string }>`
    select p.id, p.rule_id, p.county as at, p.from_day as "from", p.params, p.source, p.article, p.by_name, p.made_at,
      coalesce(a.short_name, '') as "areaName"
    from provisions.provision p left join areas.area a on a.code = p.county || '000000' order by p.from_day desc, p.made_at desc, p.id`)
  const provisionsByRule = Map.groupBy(rows.filter(appliesTo(node)), ({ ruleId }) => ruleId)
  const confirmationOf = await loadConfirmations(ctx)
  return {
    items: rulesOfProvince((await getProvince(ctx)).code).map((general) => ({
      ...serializeRule(rule(general.id, when)),
      configurable: general.configurable,
      general: general.params,
      defaultReason: usesDefault(general, node.county) ? (defaultReason(general) ?? null) : null,
      confirmation: confirmationOf(general),
      provisions: provisionsByRule.get(general.id) ?? [],
    })),
  }
}

/** Lists the provisions that apply in a county: its own and those of the areas above. Phones store them for offline use. */
export async function listProvisions(ctx: Context, at: string): Promise<ReturnsOf<typeof contract.listProvisions>> {
  return { items: (await ctx.query(selectProvisions)).filter(appliesTo({ county: at })) }
}

/**
 * Stores a provision after a second person approves it. Idempotent.
 * @throws DomainError KIND_NOT_APPLICABLE, INVALID, ID_TAKEN, AGREEMENT_NEEDED
 */
export async function putProvision(ctx: Context, services: Services, node: Node, id: string, input: Input): Promise<StoredProvision> {
  if (node.kind !== 'LOCAL_COMMITTEE' && node.parentId !== null) {
    throw domainError(
      'KIND_NOT_APPLICABLE',
      '规则须由县级以上党委组织部统一设置。',
      'Rules are set by organisation departments at county level or above.',
    )
  }
  const hash = hashOf([node.id, input])
  const before = await ctx.find(sql<{ hash: Buffer }>`select content_hash as hash from provisions.provision where id = ${id}`)
  const provision: StoredProvision = { id, at: node.county, ...input }
  if (checkIdempotency(before, {}, { hash }) !== undefined) return provision
  assertNoViolation(validateRuleOverride({ ...input, at: node.county }, dayOf(ctx.now)))
  const { ruleId, from, params, source, article } = input
  await requireApproval(ctx, services, {
    operation: contract.putProvision,
    needs: 'agree:change',
    node,
    about: describeProvision(node, input),
    asked: { params: { organisationId: node.id, provisionId: id }, body: input },
    matter: [node.id, ruleId, from],
  })
  await ctx.query(sql`
    insert into provisions.provision (id, county, rule_id, from_day, params, source, article, by_name, content_hash)
    values (${id}, ${node.county}, ${ruleId}, ${from}, ${params === null ? null : JSON.stringify(params)}::json, ${source}, ${article}, ${ctx.account.name}, ${hash})`)
  ctx.happened('provisions.laidDown', node, id, { data: { ruleId, since: from } })
  return provision
}

/** Describes the change for the approver: each parameter's old and new value. */
function describeProvision(node: Node, { ruleId, from, params, source }: Input): { zh: string; en: string } {
  const now = rule(ruleId, { on: from, at: node.county }).params
  const name = findRule(ruleId)?.name_zh ?? ruleId
  if (params === null) {
    return {
      zh: `${node.name}自${formatDayWithYear(from).zh}起不再另行规定“${name}”，执行上级规定。依据：${source}`,
      en: `From ${from}, ${node.name} follows the superior’s rule for ${ruleId}. ${source}`,
    }
  }
  const was = new Map(parametersOf(now).map(({ path, value }) => [path, formatParameterValue(value)]))
  const changes = parametersOf(params).flatMap(({ path, name: of, value }) => {
    const [before, after] = [was.get(path), formatParameterValue(value)]
    if (before?.zh === after.zh) return []
    return [{ zh: `${of.zh}${after.zh}（原为${before?.zh ?? '无'}）`, en: `${of.en} ${after.en} (was ${before?.en ?? 'nothing'})` }]
  })
  const summary =
    changes.length === 0
      ? { zh: '内容不变', en: 'no change' }
      : { zh: changes.map(({ zh }) => zh).join('，'), en: changes.map(({ en }) => en).join(', ') }
  return {
    zh: `${node.name}自${formatDayWithYear(from).zh}起对“${name}”另行规定：${summary.zh}。依据：${source}`,
    en: `From ${from}, ${node.name} sets a local rule for ${ruleId}: ${summary.en}. ${source}`,
  }
}
