/** Imports the local premiums, benefits, periods and fees of services. */
import { randomUUID } from 'node:crypto'
import type { RowProblem } from '#contract/administration/imports'
import { type StandardInput, standardKinds } from '#contract/public-services/standards'
import { areaCodePrefix } from '#modules/directory/areas'
import {
  deleteStandard,
  findSameStandard,
  findStandard,
  findStandardFault,
  getEditingScope,
  lockStandards,
  normalizeStandardText,
  type StandardScope,
  writeStandard,
} from '#modules/public-services/services'
import { type Context, sql, versionOf } from '#platform'
import { serviceShortNames } from '#procedures'
import { listExpectedKinds, type Service } from '#procedures/services'
import { isPoorerValue } from '#rules'
import type { ImportDefinition, ImportRun, RowResult } from '../definition.ts'
import { compact, poorerValueWarning, rowError, rowWarning } from '../spreadsheet/cells.ts'
import { failedRow, mapInOrder } from './activityCells.ts'
import { type StandardRow, standardsFormat } from './standardsFormat.ts'

/** `version` is that of the imported values. */
interface StandardUndo {
  id: string
  version: number
  before: StandardInput | null
}

type Plan = RowResult<never> & { change?: { id: string; input: StandardInput; before: StandardInput | null } }

/** Finds the service with this name, short name or code, or else the only one whose name contains it. */
function findService({ services }: StandardScope, written: string): [code: string, service: Service] | undefined {
  const text = serviceShortNames.find(([, , shortNames]) => shortNames.includes(compact(written)))?.[0] ?? compact(written)
  const exact = [...services].filter(([code, service]) =>
    [code, service.code, compact(service.name.zh), compact(service.name.en)].includes(text),
  )
  const found = exact.length > 0 ? exact : [...services].filter(([, { name }]) => compact(name.zh).includes(text))
  return found.length === 1 ? found[0] : undefined
}

async function findArea(ctx: Context, scope: StandardScope, text: string): Promise<{ code: string; name: string } | RowProblem> {
  if (['', '本级', `全${scope.areaName.at(-1)}`].includes(text)) return { code: scope.areaCode, name: scope.areaName }
  const key = /^\d+$/.test(text) ? text.padEnd(12, '0') : text
  const [area, other] = await ctx.query(sql<{ code: string; name: string }>`
    select code, short_name as name from areas.area a
    where retired_on is null and starts_with(code, ${areaCodePrefix(scope.areaCode)})
      and (${key} in (code, name, short_name, new_code) or ${key} = any(former_names)) limit 2`)
  if (area !== undefined && other === undefined) return area
  return rowError(
    'areaCode',
    `${scope.areaName}内${area ? '有多个' : '没有'}“${text}”。请核对名称，或填写区划代码。`,
    `${scope.areaName} has ${area ? 'several areas' : 'no area'} named “${text}”. Check the name, or enter the area code.`,
  )
}

async function planRow(ctx: Context, scope: StandardScope, row: StandardRow, seen: Set<string>): Promise<Plan> {
  const [code, service] = findService(scope, row.service) ?? []
  if (code === undefined || service === undefined)
    return failedRow(
      rowError(
        'code',
        `本单位主管的事项中无法确定“${row.service}”。请填写事项目录中的全称。`,
        `“${row.service}” names no single service of this agency. Enter its full name from the catalogue.`,
      ),
    )
  const expected = listExpectedKinds(service).filter((each) => each !== 'PERIOD')
  const kind = row.kind ?? (expected.length === 1 ? expected[0] : service.pays && 'BENEFIT')
  if (kind === undefined)
    return failedRow(
      rowError('kind', '请填写类别：缴费标准、待遇标准、办理时间或办理费用。', 'Enter 缴费标准, 待遇标准, 办理时间 or 办理费用.'),
    )
  const area = await findArea(ctx, scope, row.area)
  if ('severity' in area) return failedRow(area)
  const { source, from, until } = row
  const given = { code, kind, areaCode: area.code, text: normalizeStandardText(kind, row.text), source, from, until }
  const fault = await findStandardFault(ctx, scope, given)
  if (fault !== undefined) return failedRow(rowError(fault.field, fault.says.zh, fault.says.en))
  const key = [code, kind, area.code, from].join(' ')
  if (seen.has(key))
    return failedRow(rowError('code', '与前面的行重复，请跳过其中一行。', 'This repeats an earlier row. Skip one of the two.'))
  seen.add(key)
  const stored = await findSameStandard(ctx, given)
  const before = stored?.values ?? null
  const poorer = (['text', 'source'] as const).filter((field) => before !== null && isPoorerValue(given[field], before[field], 'name'))
  const input = { ...given, ...Object.fromEntries(poorer.map((field) => [field, before?.[field]])), until: until ?? before?.until ?? null }
  const problems = poorer.map(poorerValueWarning)
  if (compact(row.service) !== compact(service.name.zh))
    problems.push(rowWarning('code', `按“${service.name.zh}”导入，请核对。`, `This is read as “${service.name.en}”. Check it.`))
  const names = { code: service.name.zh, kind: standardKinds.words[kind].zh, areaCode: area.name }
  const display = { ...names, text: input.text, source: input.source, until: input.until ?? '' }
  if (versionOf(before) === versionOf(input)) return { outcome: 'unchanged', display, problems }
  return { outcome: before ? 'changed' : 'added', display, problems, change: { id: stored?.id ?? randomUUID(), input, before } }
}

async function planRows(ctx: Context, run: ImportRun, rows: readonly StandardRow[]): Promise<Plan[]> {
  const [scope, seen] = [await getEditingScope(ctx, run.node), new Set<string>()]
  return mapInOrder(rows, (row) => planRow(ctx, scope, row, seen))
}

const changedSince = { zh: '该标准在导入后已被修改，请在页面上更正。', en: 'This standard has changed since. Correct it on its page.' }

export const standardsImport: ImportDefinition<StandardRow, StandardUndo> = {
  format: () => standardsFormat,
  authorize: async (ctx, { node }) => void (await getEditingScope(ctx, node)),
  preview: async (ctx, run, rows) => (await planRows(ctx, run, rows)).map(({ change: _change, ...result }) => result),
  async apply(ctx, run, rows) {
    await lockStandards(ctx)
    return mapInOrder(await planRows(ctx, run, rows), async ({ change, ...result }): Promise<RowResult<StandardUndo>> => {
      if (change === undefined) return result
      await writeStandard(ctx, run.node, change.id, change.input)
      return { ...result, undo: { id: change.id, version: versionOf(change.input), before: change.before } }
    })
  },
  async undo(ctx, { node }, rows) {
    await lockStandards(ctx)
    return mapInOrder(rows, async ({ id, version, before }) => {
      const stored = await findStandard(ctx, id)
      if (stored === undefined) return null
      if (versionOf(stored) !== version) return changedSince
      await (before === null ? deleteStandard(ctx, node, id) : writeStandard(ctx, node, id, before))
      return null
    })
  },
}
