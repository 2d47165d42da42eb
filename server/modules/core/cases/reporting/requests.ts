/**
 * Information requests to lower units (向下级要材料): recipients and due dates. Both the workload estimate and the recipients' tasks
 * (dueSubmissions.ts) use them.
 */
import { findPlaces, audiencePathOf } from '#modules/directory/agencies'
import { isAgency } from '#contract/roles'
import { type Context, defineSingleHook, type Node, type RawBuilder, Scope, sql, validationError } from '#platform'
import { type Answers, isChosen, getCaseState, resolveTimeLimit } from '#procedures'
import { addDays, addMonths, formatDay } from '#rules'
import { branchKinds } from '#rules/branches'
import { leadsLocalArea } from '../community.ts'
import type { StepHooks } from '../workflow/stepHooks.ts'
import { matchExistingData } from './duplicateRequests.ts'
import { grantReadAccess } from '../workflow/takeStep.ts'
import { findSelectedCase } from '../caseDetail.ts'

type Requester = Pick<Node, 'id' | 'path' | 'kind'>

/**
 * SQL: the condition on organisation or agency `o` for each level. At prefecture and county level, a department addresses the same
 * department, and a government addresses governments.
 */
function levelConditions(requester: Requester): Partial<Record<string, RawBuilder<unknown>>> {
  const department = requester.path.slice(audiencePathOf(requester.path).length)
  const [governs, leads] = isAgency(requester)
    ? [sql`o.kind = ${requester.kind} and o.path like ${`%/${department}`}`, sql`true`]
    : [sql`o.kind = 'LOCAL_COMMITTEE'`, leadsLocalArea]
  return {
    PREFECTURE: sql`${governs} and o.county like '%00'`,
    COUNTY: sql`${governs} and o.county not like '%00'`,
    TOWNSHIP: sql`${leads} and o.area_code like '%000' and o.area_code not like '%000000'`,
    VILLAGE: sql`${leads} and o.area_code not like '%000'`,
    /** Not a form option. Used to check whether the requester has any lower units. */
    ANY: sql`true`,
    BRANCH: sql`o.kind = any(${branchKinds}::text[])`,
  }
}

const parseUnitNames = ({ only }: Answers): string[] => (typeof only === 'string' ? only.split(/[、,，;；\s]+/).filter(Boolean) : [])

/** SQL: selects `id`, `name`, `path` and `area_code` of the units that must report. A request without a level addresses the direct children. */
export function addressees(requester: Requester, answers: Answers): RawBuilder<unknown> {
  const [table, name, ended] = isAgency(requester)
    ? [sql`agencies.agency`, sql`o.name`, sql`o.closed_on`]
    : [sql`organisations.organisation`, sql`o.short_name`, sql`o.dissolved_on`]
  const names = parseUnitNames(answers)
  return sql`
    select o.id, ${name} as name, o.path, o.area_code from ${table} o
    where ${new Scope(audiencePathOf(requester.path)).covers(sql`o.path`)} and o.id <> ${requester.id} and ${ended} is null
      and ${levelConditions(requester)[String(answers['level'])] ?? sql`o.parent_id = ${requester.id}`}
      and ${names.length === 0 ? sql`true` : sql`${name} ^@ any(${names}::text[])`}`
}

export const isAddressed = async (ctx: Context, requester: Requester, answers: Answers, unitId: string): Promise<boolean> =>
  (await ctx.find(sql`select from (${addressees(requester, answers)}) a where a.id = ${unitId}`)) !== undefined

/** Lists the units that must report, by area. */
export const listAddressees = (ctx: Context, requester: Requester, answers: Answers): Promise<{ id: string; name: string }[]> =>
  ctx.query(sql`select id, name from (${addressees(requester, answers)}) a order by area_code, path`)

const monthsApart: Partial<Record<string, number>> = { MONTH: 1, QUARTER: 3, YEAR: 12 }

/** Returns the n-th due date, counting from 0. */
export const nthDueDate = (firstOn: string, every: unknown, n: number): string =>
  every === 'WEEK' ? addDays(firstOn, 7 * n) : addMonths(firstOn, n * (monthsApart[String(every)] ?? 0))

/** Formats the schedule in Chinese, such as 每周五 or 每月5日. */
function formatSchedule(firstOn: string, every: unknown): string {
  const date = Number(firstOn.slice(8))
  const day = date === 31 ? '最后一天' : `${date}日`
  if (every === 'WEEK') return `每周${'日一二三四五六'.charAt(new Date(firstOn).getUTCDay())}`
  if (every === 'MONTH') return `每月${day}`
  if (every === 'QUARTER') return `每季度第${((Number(firstOn.slice(5, 7)) - 1) % 3) + 1}个月${day}`
  return `${every === 'YEAR' ? '每年' : `${firstOn.slice(0, 4)}年`}${formatDay(firstOn).zh}`
}

const fieldError = (key: string, zh: string, en: string) => validationError('INVALID', `body.answers.${key}`, zh, en)

/**
 * Counts and describes the addressed units.
 * @throws DomainError INVALID if there are none, or a name does not match exactly one unit
 */
async function summarizeAddressees(ctx: Context, requester: Requester, answers: Answers): Promise<Answers> {
  const all = addressees(requester, answers)
  const [unclear] = await ctx.query(sql<{ name: string; units: number }>`
    select n.name, count(a.id)::int as units from unnest(${parseUnitNames(answers)}::text[]) n(name) left join (${all}) a on a.name ^@ n.name
    group by n.name having count(a.id) <> 1 limit 1`)
  if (unclear?.units === 0) throw fieldError('only', `该层级未找到“${unclear.name}”。`, `There is no “${unclear.name}” at this level.`)
  if (unclear !== undefined)
    throw fieldError(
      'only',
      `该层级有${unclear.units}个“${unclear.name}”，请填写全称；同名单位请由其上级下发。`,
      `${unclear.units} units match “${unclear.name}”. Enter the full name, or ask their parent to issue the request.`,
    )
  const first = await ctx.query(sql<{ name: string; units: number }>`
    select name, count(*) over ()::int as units from (${all}) a order by path limit ${Math.max(1, parseUnitNames(answers).length)}`)
  const units = first[0]?.units
  if (units === undefined)
    throw fieldError('level', '本单位无该层级的下级单位，请重新选择。', 'No subordinate units at this level. Select another.')
  return { units, whom: `${first.map(({ name }) => name).join('、')}${units > first.length ? `等${units}个单位` : ''}` }
}

/** Lets a module attach a form to a request. Replies to the form then take the place of `info-answer` cases. */
export const requestFormHook = defineSingleHook<{
  moved: StepHooks['moved']
  isSuperseded: NonNullable<StepHooks['isSuperseded']>
  /** The date from which due dates are counted. For a revised form it can lie before the request's own first due date. */
  findScheduleStart(ctx: Context, requestId: string): Promise<string | undefined>
  /** Returns undefined if the request has no form. */
  findSubmission(
    ctx: Context,
    requestId: string,
    unitId: string,
  ): Promise<{ title: string; href: string; due: string | null; isOwed: boolean } | undefined>
}>('cases.requestForm')

export const infoRequestHooks: Partial<StepHooks> = {
  moved: async (ctx, services, detail, added) => ctx.hooks.find(requestFormHook)?.moved(ctx, services, detail, added),
  isSuperseded: async (ctx, id) => (await ctx.hooks.find(requestFormHook)?.isSuperseded(ctx, id)) ?? false,
  isOffered: async (ctx, requester) => (await ctx.find(sql`${addressees(requester, { level: 'ANY' })} limit 1`)) !== undefined,
  async opens(ctx, _services, { caseId, organisation, on }, answers) {
    const { firstOn, every, until } = answers
    if (organisation === null || typeof firstOn !== 'string') return {}
    const { n, unit } = resolveTimeLimit('DATA-BURDEN.longest', { on, at: organisation.county })
    const ends = addDays(unit === 'months' ? addMonths(on, n) : addDays(on, n), -1)
    if (firstOn > ends)
      throw fieldError(
        'firstOn',
        `报送期限不能晚于${ends}，后续任务请另行下发。`,
        `The due date cannot be after ${ends}. Issue later requests separately.`,
      )
    const last = String(until) < ends ? String(until) : ends
    const start = (caseId && (await ctx.hooks.find(requestFormHook)?.findScheduleStart(ctx, caseId))) ?? firstOn
    let times = 1
    if (every !== 'ONCE')
      for (let next = 1; nthDueDate(start, every, next) <= last; next += 1) if (nthDueDate(start, every, next) > firstOn) times += 1
    return { ...(await summarizeAddressees(ctx, organisation, answers)), dueBy: formatSchedule(start, every), times }
  },
  async brings(_ctx, { life }, step) {
    const { rest } = life.answers
    return step === 'sort' && typeof rest === 'string' ? matchExistingData(rest) : {}
  },
}

export const infoObjectionHooks: Partial<StepHooks> = {
  /** The unit to excuse is the node of the objector's post. */
  async opens(ctx, services, _at, answers) {
    if (answers['own'] !== true) return {}
    const unit = ctx.caller.post?.node
    const request = await findSelectedCase(ctx, services, answers, 'request')
    const [requester] = await findPlaces(ctx, request === undefined ? [] : [request.receivedBy])
    if (unit && request && requester && (await isAddressed(ctx, requester, request.life.answers, unit.id)))
      return { place: { entryId: unit.id, name: unit.name, organisationId: unit.id } }
    throw fieldError('own', `${unit?.name ?? '本单位'}不在该任务的报送范围内。`, 'This request does not apply to your unit.')
  },
  /** Gives an excused unit read access to the objection. dueSubmissions.ts recognises excused units by this turn. */
  async moved(ctx, _services, detail) {
    const { place } = detail.life.answers
    if (getCaseState(detail.life) !== 'EXCUSED' || !isChosen(place)) return
    for (const unit of await findPlaces(ctx, [place.entryId])) await grantReadAccess(ctx, detail, unit)
  },
}
