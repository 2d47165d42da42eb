/** The office's list of standards: those that are stored, and those that its guides still lack. */
import { areaCodePrefix } from '#modules/directory/areas'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import type { StandardKind } from '#contract/public-services/standardKinds'
import { type listStandards as operation, type StandardInput, standardStates } from '#contract/public-services/standards'
import { type Context, createMatcher, DomainError, hashOf, type Node, slicePage, sql, uuidFromHash, versionOf } from '#platform'
import { findSharedSource, hasExpired, listExpectedKinds, procedureCodeOf, resolveStandards, type Service } from '#procedures/services'
import { dayOf } from '#rules'
import { coversArea, coversStandard, findStandardScope, type StandardScope } from './scope.ts'
import { standardValues } from './write.ts'

type Result = ReturnsOf<typeof operation>
type Row = Result['items'][number]

async function listStoredRows(ctx: Context, scope: StandardScope, today: string): Promise<Row[]> {
  const stored = await ctx.query(sql<{ id: string; values: StandardInput; areaName: string; nextFrom: string | null }>`
    select s.id, ${standardValues} as "values", a.short_name as area_name,
      lead(s.from_day) over (partition by s.area_code, s.code, s.kind order by s.from_day) as next_from
    from services.standard s join areas.area a on a.code = s.area_code
    where starts_with(s.area_code, ${areaCodePrefix(scope.areaCode)})
      or s.area_code = any(select unnest(above) from areas.area where code = ${scope.areaCode})
    order by s.code, s.kind, s.area_code, s.from_day desc`)
  return stored.flatMap(({ id, values, areaName, nextFrom }) => {
    const name = scope.services.get(values.code)?.name
    if (name === undefined) return []
    const begunState = nextFrom !== null && nextFrom <= today ? 'REPLACED' : hasExpired(values, today) ? 'EXPIRED' : 'CURRENT'
    const state = values.from > today ? 'AHEAD' : begunState
    return { ...values, id, name, state, areaName, national: null, version: versionOf(values), isEditable: coversStandard(scope, values) }
  })
}

/** Returns the key of the row that asks for a missing standard. */
export const missingRowId = (areaCode: string, code: string, kind: StandardKind): string => uuidFromHash(hashOf([areaCode, code, kind]))

/** A standard is missing if the agency's area has none of its own, and none in force from above. A shared one is listed once. */
function listMissingRows(scope: StandardScope, stored: readonly Row[], today: string): Row[] {
  const { areaCode, areaName, mayEnter } = scope
  const applying = stored.filter((row) => row.areaCode === areaCode || (row.state === 'CURRENT' && !coversArea(scope, row.areaCode)))
  const covered = new Set(applying.map(({ code, kind }) => `${code} ${kind}`))
  const isShared = (service: Service, kind: StandardKind) => {
    const source = findSharedSource(service.code, kind)
    return source !== undefined && scope.services.has(procedureCodeOf(source))
  }
  return [...scope.services].flatMap(([code, service]) =>
    listExpectedKinds(service)
      .filter((kind) => !covered.has(`${code} ${kind}`) && !isShared(service, kind))
      .map((kind): Row => {
        const national = resolveStandards(service, [], today).find((each) => each.kind === kind && each.state === 'CURRENT')
        return {
          id: missingRowId(areaCode, code, kind),
          code,
          name: service.name,
          kind,
          state: 'MISSING',
          areaCode,
          areaName,
          text: '',
          source: '',
          from: null,
          until: null,
          national: national?.value?.says ?? null,
          version: versionOf(undefined),
          isEditable: mayEnter,
        }
      }),
  )
}

/** Lists standards by state, expired ones first, and fees after the other kinds. @throws DomainError KIND_NOT_APPLICABLE, INVALID for a bad cursor */
export async function listStandards(
  ctx: Context,
  agency: Node,
  { q = '', kind, state, ...paging }: QueryOf<typeof operation>,
): Promise<Result> {
  const scope = await findStandardScope(ctx, agency)
  if (scope === undefined) throw new DomainError('KIND_NOT_APPLICABLE')
  const today = dayOf(ctx.now)
  const stored = await listStoredRows(ctx, scope, today)
  const rank = (row: Row) => standardStates.indexOf(row.state) * 2 + Number(row.kind === 'FEE')
  const matches = createMatcher(q)
  const rows = [...stored, ...listMissingRows(scope, stored, today)]
    .filter((row) => (kind ?? row.kind) === row.kind && (state ?? row.state) === row.state)
    .filter(({ name, areaName }) => matches({ names: [name.zh, areaName], texts: [name.en] }))
    .toSorted((a, b) => rank(a) - rank(b))
  const services = scope.mayEnter ? [...scope.services].map(([code, { name }]) => ({ code, name })) : []
  return { ...slicePage(rows, paging), total: rows.length, services }
}
