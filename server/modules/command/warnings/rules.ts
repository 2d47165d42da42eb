/** A jurisdiction's rules. Government offices neither define nor see rules on party data. */
import {
  type listWarningRules,
  partyIndicators,
  type putWarningRule,
  type WarningCondition,
  type WarningRule,
} from '#contract/command/warnings'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { isAgency } from '#contract/roles'
import { commandRoles, findJurisdiction, getJurisdiction } from '#modules/command/jurisdictions'
import { placeName } from '#modules/directory/agencies'
import {
  advisoryLock,
  checkIdempotency,
  type Context,
  DomainError,
  mayShowCount,
  type RawBuilder,
  save,
  sql,
  validationError,
  isUsablePostSql,
} from '#platform'
import { endWarnings, evaluateRule, type StoredRule } from './evaluate.ts'
import { findBreaches, isSensitive } from './indicators.ts'

type Rules = ReturnsOf<typeof listWarningRules>

/** Per area, for the government's and the party's rules each. */
const maxRules = 30

const isPartyPost = ({ caller: { post } }: Context): boolean => post !== null && !isAgency(post.node)

/** SQL: the caller may see the indicator in this column. Without a post, party data is left out. */
export const maySeeIndicator = (ctx: Context, column: RawBuilder<unknown>): RawBuilder<boolean> =>
  sql<boolean>`${column} <> all(${isPartyPost(ctx) ? [] : partyIndicators}::text[])`

const listOwners = (ctx: Context, areaCode: string) =>
  ctx.query(sql<Rules['owners'][number]>`
    select id, name, is_party from (
      select id, name, path, false as is_party from agencies.agency where area_code = ${areaCode} and closed_on is null
      union all select id, short_name, path, true from organisations.organisation where area_code = ${areaCode}
        and case when kind = 'LOCAL_COMMITTEE' or area_code not like '%000000' then jurisdictions.area_of(path) = ${areaCode} end) u
    where exists (select from platform.post p where p.node_id = u.id and p.role = any(${commandRoles}::text[]) and ${isUsablePostSql})
    order by is_party desc, path`)

export async function listRules(ctx: Context): Promise<Rules> {
  const area = await findJurisdiction(ctx)
  if (area === undefined) return { items: [], owners: [] }
  const items = await ctx.query(sql<WarningRule>`
    select id, name, indicator, scope, threshold, level, unit_id, is_enabled, version, ${placeName(sql`r.unit_id`)} as unit_name,
      (select count(*)::int from warnings.warning w where w.rule_id = r.id and w.ended_at is null) as active_count
    from warnings.rule r where area_code = ${area.code} and ${maySeeIndicator(ctx, sql`indicator`)} order by is_enabled desc, name, id`)
  return { items, owners: await listOwners(ctx, area.code) }
}

const invalid = (field: string, zh: string, en: string) => validationError('INVALID', `body.${field}`, zh, en)

/** @returns the code of the caller's area */
async function checkCondition(ctx: Context, condition: WarningCondition): Promise<string> {
  const { code, level } = await getJurisdiction(ctx)
  if (partyIndicators.includes(condition.indicator) && !isPartyPost(ctx))
    throw invalid('indicator', '党务指标仅限党组织岗位使用，请选择其他指标。', 'Only party posts can use this indicator. Choose another.')
  if (condition.scope === 'CHILDREN' && level === 'VILLAGE')
    throw invalid('scope', '村（社区）没有下级地区，请选择“本辖区合计”。', 'A village has no areas below it. Choose the whole area.')
  if (isSensitive(condition, code) && !mayShowCount(condition.threshold))
    throw invalid(
      'threshold',
      '为保护反映人，乡镇和村的随手拍阈值不能小于5。',
      'To protect reporters, the threshold for issue reports in townships and villages must be at least 5.',
    )
  return code
}

/** @throws DomainError KIND_NOT_APPLICABLE without a jurisdiction, INVALID */
export const previewRule = async (ctx: Context, condition: WarningCondition): ReturnType<typeof findBreaches> =>
  findBreaches(ctx, await checkCondition(ctx, condition), condition)

async function assertOwner(ctx: Context, { areaCode, unitId, indicator }: Omit<StoredRule, 'version'>): Promise<void> {
  const owner = (await listOwners(ctx, areaCode)).find(({ id }) => id === unitId)
  if (owner === undefined)
    throw invalid('unitId', '请选择本级已开通账号的单位。', 'Choose a unit of this level that has officers with accounts.')
  if (partyIndicators.includes(indicator) && !owner.isParty)
    throw invalid('unitId', '党务指标的责任单位须为党组织。', 'The owner of a rule on party data must be a party organisation.')
}

async function assertRoomForRule(ctx: Context, { id, areaCode, indicator }: Omit<StoredRule, 'version'>): Promise<void> {
  const { count } = await ctx.get(sql<{ count: number }>`
    select count(*)::int from warnings.rule
    where area_code = ${areaCode} and id <> ${id} and (indicator = any(${partyIndicators}::text[])) = ${partyIndicators.includes(indicator)}`)
  if (count >= maxRules)
    throw invalid('name', `最多设置${maxRules}条规则，请先删除不再使用的规则。`, `An area has at most ${maxRules} rules. Delete one first.`)
}

/**
 * Saves a rule and evaluates it. A change of its indicator or scope ends its warnings, because they were about something else.
 * @throws DomainError KIND_NOT_APPLICABLE, INVALID, NOT_FOUND, ID_TAKEN, STALE_VERSION
 */
export async function putRule(ctx: Context, id: string, { version, ...content }: BodyOf<typeof putWarningRule>): Promise<void> {
  const areaCode = await checkCondition(ctx, content)
  await advisoryLock(ctx, `warning rules ${areaCode}`)
  const before = await ctx.find(sql<StoredRule>`select * from warnings.rule where id = ${id} for update`)
  if (before !== undefined && partyIndicators.includes(before.indicator) && !isPartyPost(ctx)) throw new DomainError('ID_TAKEN')
  if (checkIdempotency(before, { areaCode }, content, version) !== undefined) return
  const rule = { id, areaCode, ...content, version: 0 }
  if (content.isEnabled || before?.unitId !== content.unitId) await assertOwner(ctx, rule)
  await assertRoomForRule(ctx, rule)
  await ctx.query(save('warnings.rule', before, { id }, content, { areaCode }))
  ctx.happened('warnings.rule.saved', ctx.post.node, id, { person: null, data: { areaCode } })
  if (before !== undefined && (before.indicator !== rule.indicator || before.scope !== rule.scope))
    await endWarnings(ctx, before, 'RULE_CHANGED')
  await evaluateRule(ctx, rule, 'RULE_CHANGED')
}

/** Does nothing unless the caller's area has this rule. @throws DomainError KIND_NOT_APPLICABLE without a jurisdiction */
export async function deleteRule(ctx: Context, id: string): Promise<void> {
  const { code: areaCode } = await getJurisdiction(ctx)
  const rule = await ctx.find(sql<StoredRule>`
    delete from warnings.rule where id = ${id} and area_code = ${areaCode} and ${maySeeIndicator(ctx, sql`indicator`)} returning *`)
  if (rule === undefined) return
  ctx.happened('warnings.rule.deleted', ctx.post.node, id, { person: null, data: { areaCode } })
  await endWarnings(ctx, rule, 'RULE_CHANGED')
}
