/** Reading entries: the newest version of each, inside a scope. */
import type { QueryOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/directory/registers'
import { findChoiceProblem, parseChoices } from '#contract/core/choiceFilter'
import { placeName } from '#modules/directory/agencies'
import { type Context, DomainError, listPage, matchesSearch, type Node, type RawBuilder, Scope, sql, validationError } from '#platform'
import { findRegister } from '#procedures/definitions'

export type Entry = ReturnsOf<typeof contract.putEntry>
type EntryWithHistory = ReturnsOf<typeof contract.getEntry>

const columns = sql<Entry>`e.id, e.organisation_id, ${placeName(sql`e.organisation_id`)} as "organisationName", e.answers, e.until_on as until, e.version`

export const listScopedEntries = (ctx: Context, node: Node, register: string, query: QueryOf<typeof contract.listEntries>) =>
  queryEntries(ctx, new Scope(node.path).covers(sql`e.path`), register, query)

/**
 * Lists the entries of a public register.
 * @param of limits the list to one organisation
 */
export const listPublicEntries = (ctx: Context, register: string, { of, ...query }: QueryOf<typeof contract.listOpenEntries>) =>
  queryEntries(ctx, of === undefined ? sql`true` : sql`e.organisation_id = ${of}`, register, query)

export const getPublicEntry = (ctx: Context, register: string, id: string): Promise<Entry> =>
  ctx.get(sql<Entry>`select ${columns} from registers.entry e where e.id = ${id} and ${isActiveIn(register)}`)

/** SQL: entry `e` matches the search, by its answers, its name or its organisation's name. */
export const matchesEntry = (q: string | undefined): RawBuilder<boolean> =>
  matchesSearch({ names: [sql`e.name`, placeName(sql`e.organisation_id`)], texts: [sql`e.found_by`] }, q)

async function queryEntries(ctx: Context, condition: RawBuilder<unknown>, register: string, query: QueryOf<typeof contract.listEntries>) {
  const { q, ended, choices: filter } = query
  const choices = parseChoices(filter)
  const problem = findChoiceProblem(choices, findRegister(register)?.fields ?? {})
  if (problem !== undefined) throw validationError('INVALID', 'query.choices', problem.zh, problem.en)
  const where = sql.join(
    [
      sql`e.register = ${register} and e.latest and not e.gone and ${condition}`,
      ...(ended === undefined ? [sql`(e.until_on is null or e.until_on >= platform.today())`] : []),
      ...choices.map(([key, option]) => sql`e.answers -> ${key}::text @> to_jsonb(${option}::text)`),
      matchesEntry(q),
    ],
    sql` and `,
  )
  const [page, { total }] = await Promise.all([
    listPage(ctx, query, {
      columns,
      from: sql`registers.entry e`,
      where,
      // The end day puts shifts in date order.
      order: [
        ['path', sql`e.path`],
        ['day', sql`coalesce(e.until_on, 'infinity')`],
        ['text', sql`e.name`],
        ['id', sql`e.id`],
      ],
      cursorRow: (id) => sql`registers.entry e where e.latest and e.id = ${id}`,
    }),
    ctx.get(sql<{ total: number }>`select count(*)::int as total from registers.entry e where ${where}`),
  ])
  return { ...page, total }
}

/**
 * Loads an entry with all its versions.
 * @throws DomainError NOT_FOUND
 */
export async function getEntryWithHistory(ctx: Context, node: Node, register: string, id: string): Promise<EntryWithHistory> {
  const versions = await ctx.query(sql<Entry & { on: string; byName: string }>`
    select ${columns}, e.on_day as "on", e.by_name from registers.entry e
    where e.id = ${id} and e.register = ${register} and ${new Scope(node.path).covers(sql`e.path`)} order by e.version desc`)
  const [latest] = versions
  if (latest === undefined) throw new DomainError('NOT_FOUND')
  const { on: _on, byName: _byName, ...entry } = latest
  return { ...entry, changes: versions.map(({ answers, until, version, on, byName }) => ({ answers, until, version, on, byName })) }
}

/** An entry that users can select in a form. */
export interface SelectableEntry {
  entryId: string
  name: string
  organisationId: string
  organisationName: string
}

/** SQL: the owner to display. For an entry that is itself an agency, this is the parent agency. */
const displayOwnerId = sql`coalesce((select a.parent_id from agencies.agency a where a.id = e.id), e.organisation_id)`
const selectableColumns = sql`e.id as "entryId", e.name, e.organisation_id, ${placeName(displayOwnerId)} as "organisationName"`
/** SQL condition: entry `e` is the latest version and valid today. */
export const isCurrentEntry = sql`e.latest and not e.gone and (e.until_on is null or e.until_on >= platform.today())`
export const isActiveIn = (register: string) => sql`e.register = ${register} and ${isCurrentEntry}`

const maxSelectable = 100

/** A filter: the entry's field `key` must contain `name`. */
interface NameFilter {
  key: string
  name: string
}
const nameCondition = (naming: NameFilter | undefined) =>
  naming === undefined
    ? sql`true`
    : sql`position(replace(${naming.name}, ' ', '') in translate(coalesce(e.answers ->> ${naming.key}, ''), ' 　', '')) > 0`

/**
 * Lists the entries that a form can offer.
 * @param near a path; entries of that node and its ancestors come first, but neighbouring stations rank before distant higher offices
 * @param of limits the list to one organisation
 */
export const listSelectableEntries = (
  ctx: Context,
  register: string,
  {
    counties,
    q,
    near,
    of,
    naming,
  }: Record<'near' | 'of' | 'q', string | undefined> & { counties: readonly string[] | undefined; naming: NameFilter | undefined },
): Promise<SelectableEntry[]> =>
  isSelectable(register)
    ? ctx.query(sql<SelectableEntry>`
        select ${selectableColumns} from registers.entry e where ${isActiveIn(register)}
          and ${counties === undefined ? sql`true` : sql`e.county = any(${counties}::text[])`}
          and ${nameCondition(naming)} and ${of === undefined ? sql`true` : sql`e.organisation_id = ${of}`}
          and ${matchesEntry(q)}
        order by starts_with(e.path, ${(register === 'stations' ? near?.replace(/[^/]+\/$/, '') : undefined) ?? ''}) desc, starts_with(${near ?? ''}, e.path) desc,
          length(e.path) desc, e.path, e.name limit ${maxSelectable}`)
    : Promise.resolve([])

export const findSelectableEntry = async (
  ctx: Context,
  register: string,
  id: string,
  naming?: NameFilter,
): Promise<(SelectableEntry & Pick<Entry, 'until'>) | undefined> =>
  isSelectable(register)
    ? ctx.find(
        sql<
          SelectableEntry & Pick<Entry, 'until'>
        >`select ${selectableColumns}, e.until_on as until from registers.entry e where e.id = ${id} and ${isActiveIn(register)} and ${nameCondition(naming)}`,
      )
    : undefined

const isSelectable = (register: string): boolean => findRegister(register)?.offered === true
