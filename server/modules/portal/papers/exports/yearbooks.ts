/** The yearbooks of all branches below a committee: one zip with a PDF for each. */
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import type { PassThrough } from 'node:stream'
import { setImmediate } from 'node:timers/promises'
import { ZipFile } from 'yazl'
import { putYearbooksExport } from '#contract/portal/papers'
import { getOrganisation } from '#modules/directory/organisations'
import { assertNoTransaction, type Context, type Node, Scope, sql, validationError } from '#platform'
import { branchKinds } from '#rules/branches'
import { fonts } from '../fonts.ts'
import { fileName, type Gathering, isConfirmedRecord } from '../format.ts'
import { type Duty, gatheringAt, type GatheringSummary, listYearDuties, listYearGatherings } from '../year.ts'
import { Yearbook } from '../yearbook.ts'
import type { ExportKind, FileExportSource } from './kinds.ts'

type Options = { year: number; origin: string }

interface BranchRecords {
  superior: string
  organisation: Awaited<ReturnType<typeof getOrganisation>>
  held: GatheringSummary[]
  duties: Duty[]
  records: { record: Gathering; day: string }[]
}

/** More than a large county has. */
const maxBranches = 3000

/** SQL: the branches that existed in the year or have meetings in it, including those dissolved since. */
const branchesOf = (node: Node, year: number) => sql`
  organisations.organisation o where ${new Scope(node.path).covers(sql`o.path`)} and o.kind = any(${[...branchKinds, 'GENERAL_BRANCH']}::text[])
    and ((greatest(o.established_on, o.arrived_on) <= ${`${year}-12-31`} and (o.dissolved_on is null or o.dissolved_on > ${`${year}-01-01`})) or exists (
      select from meetings.gathering g where g.county = o.county and g.organisation_id = o.id and g.held_on between ${`${year}-01-01`} and ${`${year}-12-31`}))`

/** Reads one branch per batch, so that only one yearbook is in memory. */
async function readNextBranch(
  ctx: Context,
  node: Node,
  year: number,
  after: string,
): Promise<{ items: BranchRecords[]; next: string | null }> {
  const branch = await ctx.find(sql<Node & { superior: string }>`
    select id, path, county, short_name as name, kind, parent_id, dissolved_on is not null as ended,
      coalesce((select short_name from organisations.organisation p where p.id = o.parent_id), '') as superior
    from ${branchesOf(node, year)} and o.path > ${after} order by o.path limit 1`)
  if (branch === undefined) return { items: [], next: null }
  const held = await listYearGatherings(ctx, branch, year)
  const records = []
  for (const { id, day } of held.filter(isConfirmedRecord)) records.push({ record: await gatheringAt(ctx, branch, id), day })
  const [organisation, duties] = [await getOrganisation(ctx, branch.id), await listYearDuties(ctx, branch, year)]
  return { items: [{ superior: branch.superior, organisation, held, duties, records }], next: branch.path }
}

async function renderYearbook({ organisation, held, duties, records }: BranchRecords, { year, origin }: Options): Promise<Buffer> {
  const book = new Yearbook(await fonts(), organisation, year, held, { origin, tellsReasons: false })
  book.duties(duties)
  for (const { record, day } of records) {
    book.record(record, day)
    // Layout blocks the event loop, so let requests run between records.
    await setImmediate()
  }
  book.without(held.filter((one) => !isConfirmedRecord(one)))
  return book.finish()
}

async function* streamZip(batches: AsyncIterable<readonly BranchRecords[]>, options: Options): AsyncGenerator<Buffer> {
  assertNoTransaction('an archive')
  const zip = new ZipFile()
  const output = zip.outputStream as PassThrough
  async function fill(): Promise<void> {
    const checksums: string[] = []
    for await (const [branch] of batches) {
      if (output.destroyed) return
      if (branch === undefined) continue
      // The number keeps branches of the same name apart.
      const name = fileName([`${checksums.length + 1}`.padStart(4, '0'), branch.superior, branch.organisation.shortName], 'pdf')
      const content = await renderYearbook(branch, options)
      checksums.push(`${createHash('sha256').update(content).digest('hex')}  ${name}\n`)
      if (output.writableNeedDrain) await once(output, 'drain')
      zip.addBuffer(content, name, { compress: false })
    }
    zip.addBuffer(Buffer.from(checksums.join('')), 'SHA256SUMS.txt')
    zip.end()
  }
  fill().catch((error: Error) => output.destroy(error))
  yield* output as AsyncIterable<Buffer>
}

export const yearbooksExport: ExportKind<Options> = {
  operation: putYearbooksExport,
  needsOrigin: true,
  open(_ctx, _services, node, options): FileExportSource<BranchRecords> {
    const { year } = options
    const title = { zh: `${year}年度各支部档案`, en: `Branch yearbooks ${year}` }
    return {
      title,
      fileName: fileName([node.name, title.zh], 'zip'),
      mediaType: 'application/zip',
      count: async (ctx) => (await ctx.get(sql<{ count: number }>`select count(*)::int from ${branchesOf(node, year)}`)).count,
      read: (ctx, _limit, cursor = '') => readNextBranch(ctx, node, year, cursor),
      write: (batches) => streamZip(batches, options),
      async admit(ctx, rows) {
        if (rows > maxBranches)
          throw validationError(
            'TOO_MANY_RECORDS',
            'path.organisationId',
            `支部超过${maxBranches}个，请选择下级党委分别导出。`,
            `More than ${maxBranches} branches. Select a lower committee.`,
          )
        ctx.audit({ operation: putYearbooksExport.id, county: node.county, subjectId: node.id, rows: Math.max(1, rows) })
      },
    }
  },
}
