/** Import kind `organisations`: records existing organisations and corrects stored ones. Renames and moves need a document. */
import { isDeepStrictEqual } from 'node:util'
import type { RowProblem } from '#contract/administration/imports'
import { organisationKinds, sectors } from '#contract/directory/organisations'
import { type Particular, particulars } from '#contract/directory/particulars'
import type { Words } from '#contract/vocabulary'
import { isPaired } from '#modules/core/exchange'
import {
  addOpeningTerms,
  applyCorrections,
  type Basics,
  basicsOf,
  listLatestTerms,
  listSubtree,
  lockTree,
  type NewOrganisation,
  type OpeningTerm,
  registerOrganisations,
  removeOpeningTerms,
  removeUnused,
  termYears,
  toFounding,
} from '#modules/directory/organisations'
import { type Context, sql } from '#platform'
import { formatDayWithYear, addYears, dayOf, isPoorerValue } from '#rules'
import type { ImportDefinition, ImportRun, RowResult } from '../definition.ts'
import { poorerValueWarning, rowWarning } from '../spreadsheet/cells.ts'
import { AreaIndex } from './organisationsAreas.ts'
import { type OrganisationRow, organisationsFormat } from './organisationsFormat.ts'
import { Placer } from './organisationsPlace.ts'
import { type Entry, Tree } from './organisationsTree.ts'

interface Undo {
  id: string
  /** Null for an organisation that was added. */
  before: Basics | null
  after: Basics
  /** The term that the row added. */
  term: OpeningTerm | null
}

interface Planned {
  result: RowResult<never>
  write?: Undo & { entry: Entry }
}

const knownFoundingDate = ({ establishedOn, establishedPrecision }: ReturnType<typeof toFounding>): string =>
  establishedOn.slice(0, { DAY: 10, MONTH: 7, YEAR: 4, UNKNOWN: 0 }[establishedPrecision])

const listPoorerParticulars = (row: OrganisationRow, stored: Basics['particulars']): Particular[] =>
  particulars.filter((key) => {
    const given = row.particulars[key]
    return given !== undefined && isPoorerValue(given, stored[key] ?? '', key === 'contactName' || key === 'sealKeeper' ? 'name' : 'text')
  })

function basicsAfter(row: OrganisationRow, { stored, areaCode, sector }: Entry): Basics {
  const before: Omit<Basics, 'areaCode' | 'sector'> =
    stored === undefined ? { ...toFounding(null), particulars: {}, orgCode: null } : basicsOf(stored)
  const kept = listPoorerParticulars(row, before.particulars).map((key) => [key, before.particulars[key]] as const)
  return {
    ...before,
    // A year or a month does not replace a stored day within it.
    ...(knownFoundingDate(before).startsWith(row.establishedOn ?? '') ? {} : toFounding(row.establishedOn)),
    areaCode,
    sector,
    particulars: { ...before.particulars, ...row.particulars, ...Object.fromEntries(kept) },
    orgCode: row.orgCode ?? before.orgCode,
  }
}

/** Returns the term that a row gives. A missing start or end follows from the regular length of a term. */
function termOf(row: OrganisationRow, entry: Entry, today: string): OpeningTerm | null {
  const years = termYears(entry.kind, entry.sector, { on: today, at: entry.county })
  const computedStart = row.termEndOn && addYears(row.termEndOn, -years)
  const startOn = row.termStartOn ?? (computedStart !== null && computedStart > today ? today : computedStart)
  if (startOn === null) return null
  return { organisationId: entry.id, seq: row.termSeq ?? 1, startOn, nominalEndOn: row.termEndOn ?? addYears(startOn, years) }
}

function checkTerm(row: OrganisationRow, term: OpeningTerm, stored: OpeningTerm | undefined, today: string): RowProblem[] {
  if (stored === undefined)
    return term.nominalEndOn < today
      ? [
          rowWarning(
            'termEndOn',
            `本届任期已于${formatDayWithYear(term.nominalEndOn).zh}届满，导入后将提示换届。`,
            `The term ended on ${term.nominalEndOn}; it will show as due for election.`,
          ),
        ]
      : []
  const isSame = (row.termStartOn ?? stored.startOn) === stored.startOn && (row.termEndOn ?? stored.nominalEndOn) === stored.nominalEndOn
  return isSame
    ? []
    : [
        rowWarning(
          'termStartOn',
          '平台中已有不同的任期，导入不修改。请按文件登记届次和班子。',
          'A different term is stored and stays. Change it by document.',
        ),
      ]
}

function displayOf(entry: Entry, basics: Basics, term: OpeningTerm | null, areas: AreaIndex): Record<string, string> {
  return {
    ...Object.fromEntries(particulars.map((key) => [key, basics.particulars[key] ?? ''])),
    name: entry.names[0] ?? '',
    shortName: entry.shortName,
    superior: entry.parent?.shortName ?? '',
    kind: organisationKinds.words[entry.kind].zh,
    sector: sectors.words[basics.sector].zh,
    area: areas.describe(basics.areaCode),
    establishedOn: knownFoundingDate(basics) || '不详',
    ...(term === null ? {} : { termSeq: String(term.seq), termStartOn: term.startOn, termEndOn: term.nominalEndOn }),
  }
}

async function plan(ctx: Context, { node }: ImportRun, rows: readonly OrganisationRow[]): Promise<Planned[]> {
  const today = dayOf(ctx.now)
  const [stored, areas, coded] = await Promise.all([
    listSubtree(ctx, node.path),
    AreaIndex.load(ctx),
    ctx.query(sql<{ id: string; orgCode: string }>`
      select id, org_code from organisations.organisation where org_code = any(${rows.flatMap(({ orgCode }) => orgCode ?? [])}::text[])`),
  ])
  const terms = await listLatestTerms(
    ctx,
    stored.map(({ id }) => id),
  )
  const codes = new Map(coded.map(({ id, orgCode }) => [orgCode, id]))
  const placer = new Placer(new Tree(stored, areas), areas, rows, codes, ctx.post.role === 'ORG_DEPARTMENT')
  for (const row of rows) placer.place(row)
  return rows.map((row): Planned => {
    const { entry, problems } = placer.place(row)
    if (entry === undefined) return { result: { outcome: 'failed', problems } }
    const [before, after] = [entry.stored === undefined ? null : basicsOf(entry.stored), basicsAfter(row, entry)]
    problems.push(...listPoorerParticulars(row, before?.particulars ?? {}).map(poorerValueWarning))
    const [given, storedTerm] = [termOf(row, entry, today), terms.get(entry.id)]
    if (given !== null) problems.push(...checkTerm(row, given, storedTerm, today))
    const [possibleDuplicate] = before === null ? placer.findNamesakes(row) : []
    if (possibleDuplicate !== undefined)
      problems.push(
        rowWarning(
          'name',
          `平台中已有${possibleDuplicate}。如果是同一个党组织，请跳过本行，并按文件调整隶属。`,
          `${possibleDuplicate} is stored. If it is the same organisation, skip this row and move it by document.`,
        ),
      )
    const term = storedTerm === undefined ? given : null
    const outcome = before === null ? 'added' : term !== null || !isDeepStrictEqual(before, after) ? 'changed' : 'unchanged'
    const result = { outcome, problems, display: displayOf(entry, after, storedTerm ?? term, areas) } as const
    return outcome === 'unchanged' ? { result } : { result, write: { id: entry.id, entry, before, after, term } }
  })
}

function toNewOrganisation({ id, path, county, parent, names, shortName, kind }: Entry, basics: Basics): NewOrganisation {
  const [nameFull = '', name = ''] = names
  const place = { id, path, parentId: parent?.id ?? null, county: kind === 'GROUP' ? (parent?.county ?? county) : county }
  return { ...place, nameFull, name, shortName, kind, unitSituation: 'SAME_AS_SUPERIOR', units: [], ...basics }
}

async function apply(ctx: Context, run: ImportRun, rows: readonly OrganisationRow[]): Promise<RowResult<Undo>[]> {
  await lockTree(ctx)
  const planned = await plan(ctx, run, rows)
  const writes = planned.flatMap(({ write }) => write ?? [])
  await registerOrganisations(
    ctx,
    writes.flatMap(({ entry, after }) => (entry.stored === undefined ? [toNewOrganisation(entry, after)] : [])),
  )
  await applyCorrections(
    ctx,
    writes.flatMap(({ entry, after }) => (entry.stored === undefined ? [] : [{ before: entry.stored, after }])),
  )
  await addOpeningTerms(
    ctx,
    writes.flatMap(({ term }) => term ?? []),
  )
  ctx.after(() => run.services.forget())
  return planned.map(({ result, write }) =>
    write === undefined ? result : { ...result, undo: { id: write.id, before: write.before, after: write.after, term: write.term } },
  )
}

const reasons = {
  changed: { zh: '该党组织在导入后已被修改或调整，不能撤销此行。', en: 'The organisation has been changed since the import.' },
  used: {
    zh: '该党组织已有党员、岗位、下级党组织或其他记录。请先撤销这些记录的导入，或按文件撤销该党组织。',
    en: 'The organisation has members, posts, subordinates or other records. Undo those first, or dissolve it by document.',
  },
  copied: {
    zh: '党组织会同步到内网，不能删除。请按文件撤销该党组织。',
    en: 'Organisations are copied to the intranet; dissolve it by document.',
  },
} satisfies Record<string, Words>

async function undo(ctx: Context, run: ImportRun, rows: readonly Undo[]): Promise<(Words | null)[]> {
  await lockTree(ctx)
  const stored = new Map((await listSubtree(ctx, run.node.path)).map((organisation) => [organisation.id, organisation]))
  const untouched = rows.flatMap((row) => {
    const now = stored.get(row.id)
    return now !== undefined && isDeepStrictEqual(basicsOf(now), row.after) ? [{ ...row, now }] : []
  })
  const changed = untouched.flatMap(({ before, now, term }) => (before === null ? [] : [{ before: now, after: before, term }]))
  await removeOpeningTerms(
    ctx,
    changed.flatMap(({ term }) => term ?? []),
  )
  await applyCorrections(ctx, changed)
  const isCopied = await isPaired(ctx)
  const removed = await removeUnused(ctx, isCopied ? [] : untouched.flatMap(({ before, now }) => (before === null ? [now] : [])))
  ctx.after(() => run.services.forget())
  const untouchedIds = new Set(untouched.map(({ id }) => id))
  return rows.map(({ id, before }) => {
    if (!untouchedIds.has(id)) return reasons.changed
    if (before !== null || removed.has(id)) return null
    return isCopied ? reasons.copied : reasons.used
  })
}

export const organisationsImport: ImportDefinition<OrganisationRow, Undo> = {
  format: () => organisationsFormat,
  batchSize: Infinity,
  maxRows: 20_000,
  preview: async (ctx, run, rows) => (await plan(ctx, run, rows)).map(({ result }) => result),
  apply,
  undo,
}
