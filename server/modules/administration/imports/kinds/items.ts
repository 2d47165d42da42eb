/**
 * The kind `items`: service items from a flat list or the detailed workbook. An administrator's import takes effect at once. The bureau
 * that keeps the catalogue imports an amendment, which has an effective date and needs a second person's approval.
 */
import { amendmentVariant } from '#contract/administration/imports'
import { assertTopOrganisation } from '#modules/directory/organisations'
import {
  assertManagesCatalogue,
  findItemVersion,
  findStartDateFault,
  listLatestItems,
  lockCatalogue,
  nextVersion,
  writeItems,
} from '#modules/public-services/services'
import { type Context, requireApproval } from '#platform'
import { describeItemChanges, describeNewItem, type Item } from '#procedures/services'
import { formatDayWithYear, dayOf } from '#rules'
import type { ImportDefinition } from '../definition.ts'
import { rowError, rowWarning } from '../spreadsheet/cells.ts'
import { getItemsFormat, type ItemImportRow } from './itemsDetailsFormat.ts'
import { planDetailedItems, type RowPlan } from './itemsDetailsPlan.ts'
import { planListRows } from './itemsListPlan.ts'

/** The version that a row wrote. */
type Undo = Pick<Item, 'code' | 'version'>

/** Gives a change the date of its amendment, and describes it for the approver. */
function planAmendment(
  { item, result }: Required<RowPlan>,
  latest: Item | undefined,
  { from, source }: NonNullable<ItemImportRow['amendment']>,
  today: string,
): RowPlan {
  const fault = findStartDateFault(from, today, [{ latest, next: item }])
  if (fault !== undefined) return { result: { ...result, outcome: 'failed', problems: [rowError('from', fault.zh, fault.en)] } }
  const changes = latest === undefined ? describeNewItem(item) : describeItemChanges(latest, item)
  const { name } = latest ?? item
  const summary = {
    zh: `自${formatDayWithYear(from).zh}起${latest ? '修改' : '新增'}“${name.zh}”：${changes.map(({ zh }) => zh).join('；')}（依据：${source}）`,
    en: `${latest ? 'Change' : 'Add'} “${name.en}” from ${from}: ${changes.map(({ en }) => en).join('; ')} (${source})`,
  }
  return { item: { ...item, from }, result: { ...result, review: { summary, subjectIds: [] } } }
}

async function planRows(ctx: Context, rows: readonly ItemImportRow[]): Promise<RowPlan[]> {
  const today = dayOf(ctx.now)
  const catalogue = await listLatestItems(ctx, { withExamples: true })
  const [detailed, flat] = [rows.filter((row) => 'code' in row), rows.filter((row) => 'department' in row)]
  const detailedCodes = detailed.map(({ code }) => code)
  const detailedPlans = (await planDetailedItems(ctx, catalogue, detailed)).values()
  const flatPlans = (await planListRows(ctx, catalogue, flat, detailedCodes)).values()
  return rows.map((row) => {
    const { item, result } = ('code' in row ? detailedPlans : flatPlans).next().value as RowPlan
    if (item === undefined) return { result }
    if (row.amendment !== undefined) return planAmendment({ item, result }, catalogue.get(item.code), row.amendment, today)
    if (item.from > today)
      result.problems.push(
        rowWarning(null, `该事项的修改自${formatDayWithYear(item.from).zh}起生效。`, `This change takes effect on ${item.from}.`),
      )
    return { item, result }
  })
}

export const itemsImport: ImportDefinition<ItemImportRow, Undo> = {
  format: getItemsFormat,
  batchSize: Infinity,
  maxRows: 5000,
  authorize: (ctx, { node, variant }) => (variant === amendmentVariant ? assertManagesCatalogue(ctx, node) : assertTopOrganisation(node)),
  preview: async (ctx, _run, rows) => (await planRows(ctx, rows)).map(({ result }) => result),
  async requireApproval(ctx, { services, node, variant, fileName }, reviews, request) {
    if (variant !== amendmentVariant) return
    const about = {
      zh: `调整事项目录（${fileName}）：${reviews.map(({ summary }) => summary.zh).join('。')}`,
      en: `Catalogue changes (${fileName}): ${reviews.map(({ summary }) => summary.en).join('. ')}`,
    }
    // The usual message repeats every change that the preview already shows.
    const message = {
      zh: `已提交 ${reviews.length} 项，经本局其他负责人或本级政府负责人复核后办理。复核前可在“双人复核”中撤回。`,
      en: `Changes submitted: ${reviews.length}. Another head of the bureau or of its government must approve them. Until then you can withdraw the request.`,
    }
    await requireApproval(ctx, services, { ...request, needs: 'change:agency', node, about, message })
  },
  async apply(ctx, { services, node, fileName }, rows) {
    await lockCatalogue(ctx)
    const plans = await planRows(ctx, rows)
    for (const [source, own] of Map.groupBy(plans, (_, index) => rows[index]?.amendment?.source ?? `导入 ${fileName}`)) {
      const items = own.flatMap(({ item }) => item ?? [])
      await writeItems(ctx, services, node, items, source)
    }
    return plans.map(({ result, item }) => ({ ...result, ...(item && { undo: { code: item.code, version: item.version } }) }))
  },
  /** Adds a version that restores the item, or cancels it if it was new. Versions are never deleted, because cases may use them. */
  async undo(ctx, { services, node, fileName }, rows) {
    await lockCatalogue(ctx)
    const catalogue = await listLatestItems(ctx, { withExamples: true })
    const restored = new Map<string, Item>()
    for (const { code, version } of rows) {
      const latest = catalogue.get(code)
      // Undoing a later import adds a version with this content.
      const imported = latest?.version === version ? latest : await findItemVersion(ctx, code, version)
      if (latest === undefined || imported === undefined || describeItemChanges(latest, imported).length > 0) continue
      const content: Item = (await findItemVersion(ctx, code, version - 1)) ?? { ...latest, status: 'CANCELLED' }
      const next = nextVersion(content, latest, dayOf(ctx.now))
      // A restored suspension that was still pending must not start early.
      restored.set(code, content.version < version && content.from > next.from ? { ...next, from: content.from } : next)
    }
    await writeItems(ctx, services, node, [...restored.values()], `撤销导入 ${fileName}`)
    return rows.map(({ code }) =>
      restored.has(code) ? null : { zh: '该事项在导入后又被修改，未恢复。', en: 'The item was changed again after the import.' },
    )
  },
}
