/**
 * A top administrator's changes to the catalogue, from the form or a flat list. They need no approval and usually take effect immediately.
 */
import { hash } from 'node:crypto'
import type * as contract from '#contract/directory/directory'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { type Context, DomainError, hashOf, uuidFromHash, advisoryLock, type Node, type Services, sql, validationError } from '#platform'
import { findDepartmentDocuments, isPartOfLifeEvent, lintItem, getItemVersions, itemsOn } from '#procedures/definitions'
import {
  applyItemChanges,
  describeItemChanges,
  type Item,
  type ItemChanges,
  itemLevels,
  itemStatuses,
  itemTypes,
} from '#procedures/services'
import { addDays, dayOf, type LocalizedText } from '#rules'
import { cacheItemsOnCommit } from './versions.ts'

/** Serialises amendments until the transaction ends. */
export const lockCatalogue = (ctx: Context) => advisoryLock(ctx, 'amending the catalogue')

/** Returns the latest version of every item by code. It reads the table, because another process may just have written one. */
export async function listLatestItems(ctx: Context, { withExamples = false } = {}): Promise<Map<string, Item>> {
  const stored = await ctx.query(sql<{ item: Item }>`select distinct on (code) item from services.version order by code, version desc`)
  const all = [...itemsOn(dayOf(ctx.now)), ...stored.map(({ item }) => item)]
  return new Map(all.filter(({ example }) => withExamples || example !== true).map((item) => [item.code, item]))
}

/** Finds a stored or built-in version of an item. */
export async function findItemVersion(ctx: Context, code: string, version: number): Promise<Item | undefined> {
  const stored = await ctx.find(sql<{ item: Item }>`select item from services.version where code = ${code} and version = ${version}`)
  return stored?.item ?? getItemVersions(code).find((item) => item.version === version)
}

/** Builds the version after `latest`. A part of a life event (一件事) changes tomorrow, because life event versions are numbered by day. */
export function nextVersion(content: Item, latest: Item | undefined, today: string): Item {
  const earliest = isPartOfLifeEvent(content.code) ? addDays(today, 1) : today
  const from = content.status === 'IN_USE' && latest !== undefined && latest.from > earliest ? latest.from : earliest
  return { ...content, version: (latest?.version ?? 0) + 1, from }
}

export interface ItemPlan {
  /** The version to write; the latest one when `isChanged` is false. */
  item: Item
  isChanged: boolean
  /** Validation errors, each naming a field of `Item`. */
  faults: { field: string; says: LocalizedText }[]
}

/** Returns a function that previews changes to an item without saving them. @param catalogue from `listLatestItems` */
export function itemPlanner(catalogue: ReadonlyMap<string, Item>, today: string): (code: string, changes: ItemChanges) => ItemPlan {
  const items = [...catalogue.values()]
  const documentsOnFile = findDepartmentDocuments(items)
  const papers = new Map(items.flatMap((item) => item.papers).map((paper) => [paper.name.zh, paper]))
  const paperFor = (name: string) => {
    const { key = `p-${hash('sha256', name).slice(0, 12)}`, heldBy } = papers.get(name) ?? {}
    return { key, ...(heldBy !== undefined && documentsOnFile.has(name) && { heldBy }) }
  }
  return (code, changes) => {
    const latest = catalogue.get(code)
    const content = applyItemChanges(code, latest, changes, paperFor)
    if (latest !== undefined && describeItemChanges(latest, content).length === 0) return { item: latest, isChanged: false, faults: [] }
    const item = nextVersion(content, latest, today)
    return { item, isChanged: true, faults: item.status === 'IN_USE' || latest === undefined ? lintItem(item, documentsOnFile) : [] }
  }
}

/** Stores new versions. Call `lockCatalogue` before reading the previous versions. @param source shown beside each version */
export async function writeItems(ctx: Context, services: Services, top: Node, items: readonly Item[], source: string): Promise<void> {
  if (items.length === 0) return
  const contentHash = hashOf(items)
  const id = uuidFromHash(contentHash)
  await ctx.query(sql`
    insert into services.version (code, version, from_day, item, amendment_id, source, by_name, content_hash)
    select item ->> 'code', (item ->> 'version')::int, (item ->> 'from')::date, item, ${id}, ${source}, ${ctx.account.name}, ${contentHash}
    from json_array_elements(${JSON.stringify(items)}::json) as item`)
  ctx.happened('services.catalogue.amended', top, id, { rows: items.length, data: { since: dayOf(ctx.now) } })
  cacheItemsOnCommit(ctx, services, items)
}

/** Creates or changes one item. @throws DomainError INVALID, NOT_FOUND, ID_TAKEN, STALE_VERSION */
export async function putItem(
  ctx: Context,
  services: Services,
  top: Node,
  code: string,
  { version, ...changes }: BodyOf<typeof contract.putItem>,
): Promise<ReturnsOf<typeof contract.putItem>> {
  const choices = [
    ['status', itemStatuses],
    ['type', itemTypes],
    ['level', itemLevels],
  ] as const
  for (const [field, options] of choices) {
    const value = changes[field]
    if (value !== undefined && !(options as readonly string[]).includes(value))
      throw validationError('INVALID', `body.${field}`, `请从这些值中选择：${options.join('、')}。`, `Choose one of ${options.join(', ')}.`)
  }
  if (getItemVersions(code)[0]?.example === true)
    throw validationError('INVALID', 'path.code', '示例事项不能修改，请新增事项。', 'An example cannot be changed. Add a new item.')
  await lockCatalogue(ctx)
  const catalogue = await listLatestItems(ctx)
  const latest = catalogue.get(code)
  if (latest === undefined && version !== undefined) throw new DomainError('NOT_FOUND')
  const { item, isChanged, faults } = itemPlanner(catalogue, dayOf(ctx.now))(code, changes)
  if (isChanged) {
    if (latest?.version !== version) throw new DomainError(version === undefined ? 'ID_TAKEN' : 'STALE_VERSION')
    const [fault] = faults
    if (fault !== undefined)
      throw validationError('INVALID', `${fault.field === 'code' ? 'params' : 'body'}.${fault.field}`, fault.says.zh, fault.says.en)
    await writeItems(ctx, services, top, [item], '管理员修改')
  }
  return { version: item.version, from: item.from }
}

/** Records that the catalogue has been checked. Idempotent. */
export async function confirmCatalogue(ctx: Context, top: Node): Promise<void> {
  const added = await ctx.query(sql`
    insert into services.catalogue_confirmation (organisation_id, by_name) values (${top.id}, ${ctx.account.name})
    on conflict do nothing returning organisation_id`)
  if (added.length > 0) ctx.happened('services.catalogue.confirmed', top, top.id)
}
