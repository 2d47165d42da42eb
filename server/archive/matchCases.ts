/** Makes sure that imported work can be finished: brings the item versions that cases use, and reports work that cannot move. */
import { isDeepStrictEqual } from 'node:util'
import { type Context, hashOf, sql } from '#platform'
import { findProcedure, getItemVersions } from '#procedures/definitions'
import type { Item } from '#procedures/services'
import { dayOf } from '#rules'
import { readRows } from './format.ts'
import type { ImportPlan } from './importPlan.ts'

type CaseRow = Record<'id' | 'number' | 'procedure', string> & { version: number; closed_on: string | null }

/** Their cases stay in the archive, with the content that they are about. */
const contentProcedures = new Set([
  'article',
  'assessment-appeal',
  'assessment-mending',
  'exhibition-hall',
  'film',
  'form-approval',
  'study-pack',
])

/**
 * Both installations number their own item versions. The archive's version is appended, followed by those in effect here with their own
 * start days, so the catalogue does not change. An item that is unknown here is added as suspended.
 * @returns the version's number here
 */
async function adoptItem(ctx: Context, { archive, notices }: ImportPlan, item: Item, isBuiltIn: boolean): Promise<number> {
  const stored = await ctx.query(sql<{ item: Item }>`select item from services.version where code = ${item.code} order by version`)
  const ours = [...(isBuiltIn ? getItemVersions(item.code).slice(0, 1) : []), ...stored.map((row) => row.item)]
  const same = ours.find((each) => isDeepStrictEqual(each, { ...item, version: each.version, from: each.from }))
  if (same !== undefined) return same.version
  const current = Math.max(
    0,
    ours.findLastIndex(({ from }) => from <= dayOf(ctx.now)),
  )
  const inEffect: Item[] = ours.length === 0 ? [{ ...item, status: 'SUSPENDED' }] : ours.slice(current)
  const first = (ours.at(-1)?.version ?? 0) + 1
  const { id, root } = archive.manifest
  for (const [n, each] of [{ ...item, from: inEffect[0]?.from ?? item.from }, ...inEffect].entries())
    await ctx.query(sql`
      insert into services.version (code, version, from_day, item, amendment_id, source, by_name, made_at, content_hash)
      values (${item.code}, ${first + n}, ${each.from}, ${JSON.stringify({ ...each, version: first + n })}, ${id},
        ${`并入${root.name}的办件`}, '系统', ${ctx.now}, ${hashOf(id)})`)
  notices.push({
    zh: `事项“${item.name.zh}”的已有办件按原版本办理；新申请以本平台目录为准，请在“事项管理”中核对。`,
    en: `Existing cases of ${item.code} keep their version. New applications follow the catalogue here; check the item there.`,
  })
  return first
}

/** Adds to the plan's conflicts, and writes the missing item versions. */
export async function matchCases(ctx: Context, plan: ImportPlan): Promise<void> {
  const { archive, overrides, conflicts } = plan
  const items = new Map<string, Item>()
  for await (const { item } of readRows<{ item: Item }>(archive, 'services.version')) items.set(`${item.code} ${item.version}`, item)
  const leftOut = new Map<string, number>()
  const adopted = new Map<Item, { version: number }>()
  for await (const { id, number, procedure, version, closed_on: closedOn } of readRows<CaseRow>(archive, 'cases.case')) {
    const item = items.get(`${/^(?:service|past)\.(.+)/.exec(procedure)?.[1]} ${version}`)
    // A life event's later versions are derived from the old installation's whole catalogue.
    const isLocalLifeEvent = procedure.startsWith('life.') && version > 1
    if (item !== undefined) {
      const change = adopted.get(item) ?? { version: await adoptItem(ctx, plan, item, !items.has(`${item.code} 1`)) }
      adopted.set(item, change)
      overrides.set(`cases.case ${id}`, change)
    } else if (contentProcedures.has(procedure)) {
      overrides.set(`cases.case ${id}`, null)
      leftOut.set(procedure, (leftOut.get(procedure) ?? 0) + 1)
    } else if (closedOn === null && isLocalLifeEvent)
      conflicts.push({
        zh: `办件 ${number}（${findProcedure(procedure)?.words.zh}）使用了本地修改的事项，请先在原平台办结或撤回。`,
        en: `Case ${number} (${procedure}) uses locally changed items. Finish or withdraw it in the old installation.`,
      })
    else if (isLocalLifeEvent) overrides.set(`cases.case ${id}`, { version: 1 })
    else if (findProcedure(procedure, version) === undefined)
      conflicts.push({
        zh: `本平台没有办件 ${number} 的流程（${procedure} ${version}），请先升级本平台。`,
        en: `Case ${number} needs version ${version} of ${procedure}. Upgrade this installation first.`,
      })
  }
  for (const [procedure, count] of leftOut)
    plan.notices.push({
      zh: `${count} 件“${findProcedure(procedure)?.words.zh}”办件随其内容仅存档，未办完的请先在原平台办结。`,
      en: `Cases that stay in the archive with their content: ${count} × ${procedure}. Finish any pending ones in the old installation.`,
    })
  const voting = new Set<unknown>()
  for await (const review of readRows(archive, 'reviews.review')) if (review['state'] === 'RATING') voting.add(review['organisation_id'])
  for await (const { id, name } of readRows<{ id: string; name: string }>(archive, 'organisations.organisation'))
    if (voting.has(id))
      conflicts.push({
        zh: `${name}的民主评议正在投票，选票不能导出。请先在原平台结束投票。`,
        en: `${name} is voting in its review, and ballots never leave. End the vote in the old installation.`,
      })
}
