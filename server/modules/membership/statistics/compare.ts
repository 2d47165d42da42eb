/**
 * Roster comparison (名册核对): compares an uploaded national roster with the current records. No other feature reads the upload, so
 * differences never block work.
 */
import { setImmediate } from 'node:timers/promises'
import { differenceKinds, type listDifferences, maxComparedPeople, type takeItem } from '#contract/membership/national'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import { nameOf } from '#modules/directory/organisations'
import { type Context, domainError, DomainError, type LocalizedText, type Node, Scope, type Services, slicePage, sql } from '#platform'
import { dayOf, maskIdentity } from '#rules'
import { findIdentityNumberProblem, getRosterReader, type SheetRow, formatItemValue } from './cells.ts'
import {
  canImportValue,
  conflictingItems,
  fitsMask,
  listRosterRecords,
  type Match,
  createRowMatcher,
  type RosterRecord,
  saveRosterRecord,
} from './records.ts'
import { assertComparable, hasNationalRoster } from './upload.ts'

type Differences = ReturnsOf<typeof listDifferences>
type Difference = Differences['items'][number]

type UploadedRow = SheetRow & Match & Pick<Difference, 'organisationId' | 'organisationName'>

async function loadRosterAndRecords(ctx: Context, services: Services, node: Node) {
  if (!(await hasNationalRoster(ctx, node))) return { parts: [], files: [], rows: [] }
  await assertComparable(ctx, node)
  const parts = await ctx.query(sql<{ organisationId: string; organisationName: string; sealed: Buffer; on: string; byName: string }>`
    select n.organisation_id, ${nameOf(sql`n.organisation_id`)} as organisation_name, n.rows_sealed as sealed, n.on_day as "on", n.by_name
    from statistics.national n where ${new Scope(node.path).covers(sql`n.path`)} order by n.on_day, n.path`)
  const files = await listRosterRecords(ctx, services, node, maxComparedPeople)
  const matchExported = createRowMatcher(files)
  const match = (row: SheetRow): Match => {
    const { identityNumber = '' } = row.values
    if (!identityNumber.includes('*')) return matchExported(row)
    // Another system's mask may show more digits than that of the export.
    const { file, alike } = matchExported({ ...row, values: { ...row.values, identityNumber: maskIdentity(identityNumber) } })
    return { file: file && fitsMask(file.values.identityNumber, identityNumber) ? file : undefined, alike }
  }
  const rows: UploadedRow[] = []
  for (const { sealed, organisationId, organisationName } of parts) {
    for (const stored of JSON.parse(services.secrets.open(sealed)) as SheetRow[]) {
      // The release that stored the row may have read fewer spellings.
      const row = stored.unread.length === 0 ? stored : { ...stored, ...getRosterReader(ctx).readCells(stored.values, dayOf(ctx.now)) }
      if (rows.push(Object.assign(row, match(row), { organisationId, organisationName })) % 1000 === 0) await setImmediate()
    }
  }
  return { parts, files, rows }
}

const notes = {
  hiddenDigits: {
    zh: '号码的差异在隐藏的数位中，请对照上传的文件核对。',
    en: 'The numbers differ in their hidden digits. Check the uploaded file.',
  },
  twice: { zh: '该人员在全国系统名册中重复。', en: 'The national roster lists this person twice.' },
  alike: {
    zh: '本平台存在姓名、出生日期相同的人员，但身份证号无法匹配，请对照身份证核对。',
    en: 'A member has the same name and date of birth, but the identity number cannot be matched. Check the identity card.',
  },
  there: {
    zh: '属本支部党员的，请登记或导入；已转出或出党的，请在全国系统中办理。',
    en: 'Register or import this person if they are a branch member. If they have left, update the national system.',
  },
  here: {
    zh: '请在全国系统中补录，不影响参会和交纳党费。',
    en: 'Add this member to the national system. Meetings and dues are unaffected.',
  },
} satisfies Record<string, LocalizedText>

const memberFields = ({ id, values, branch }: RosterRecord) => ({
  key: id,
  memberId: id,
  name: values.name,
  identityMasked: formatItemValue('identityNumber', values.identityNumber).zh,
  organisationId: branch.id,
  organisationName: branch.name,
})

function fieldDifference(file: RosterRecord, row: UploadedRow, note: LocalizedText | null): Difference {
  const fields = conflictingItems(file, row).map((item) => ({
    item,
    here: formatItemValue(item, file.monthOnly[item] === file.values[item] ? file.values[item].slice(0, 7) : file.values[item]),
    there: formatItemValue(item, row.values[item] ?? ''),
    canTake: row.file === file && canImportValue(row, item),
  }))
  const looksSame = fields.some(({ item, here, there }) => (item === 'identityNumber' || item === 'phone') && here.zh === there.zh)
  const explained = looksSame
    ? { zh: notes.hiddenDigits.zh + (note?.zh ?? ''), en: `${notes.hiddenDigits.en} ${note?.en ?? ''}`.trim() }
    : note
  return { ...memberFields(file), kind: 'DIFFERS', line: row.line, note: explained, fields }
}

function nationalOnlyDifference(
  { sheet = '', line, values: { name = '', identityNumber = '' }, organisationId, organisationName }: UploadedRow,
  note: LocalizedText,
): Difference {
  const identityMasked = formatItemValue('identityNumber', identityNumber).zh
  return {
    key: `${organisationId}.${line}${sheet && `.${sheet}`}`,
    kind: 'ONLY_THERE',
    memberId: null,
    name,
    identityMasked,
    organisationId,
    organisationName,
    line,
    note,
    fields: [],
  }
}

/**
 * Lists the differences. A row without a usable identity number is paired with the only member of the same name and birthday, unless
 * another row matches that member. Values from such a row cannot be accepted.
 */
function compareRosters(rows: readonly UploadedRow[], listed: readonly RosterRecord[]): Difference[] {
  const matched = new Set<RosterRecord>()
  const compared = [...rows.filter(({ file }) => file), ...rows.filter(({ file }) => !file)].map((row) => {
    const numberProblem = row.file === undefined ? findIdentityNumberProblem(row.values.identityNumber ?? '') : undefined
    const file = row.file ?? (numberProblem !== undefined && row.alike.length === 1 ? row.alike[0] : undefined)
    if (file === undefined || matched.has(file))
      return nationalOnlyDifference(row, row.file ? notes.twice : row.alike.length > 0 ? notes.alike : notes.there)
    matched.add(file)
    return fieldDifference(file, row, numberProblem ?? null)
  })
  const onlyHere = listed.filter((file) => !matched.has(file))
  return [
    ...compared,
    ...onlyHere.map((file): Difference => ({ ...memberFields(file), kind: 'ONLY_HERE', line: null, note: notes.here, fields: [] })),
  ]
}

/** Returns one page of differences, with counts by kind. @throws DomainError TOO_MANY_RECORDS */
export async function listRosterDifferences(
  ctx: Context,
  services: Services,
  node: Node,
  query: QueryOf<typeof listDifferences>,
): Promise<Differences> {
  const { kind } = query
  const { parts, files, rows } = await loadRosterAndRecords(ctx, services, node)
  // Members of a branch without an upload are not reported as missing from the national roster.
  const covered = new Set(parts.map(({ organisationId }) => organisationId))
  const all = compareRosters(
    rows,
    files.filter(({ isListed, branch }) => isListed && covered.has(branch.id)),
  )
  const ofKind = (wanted: Difference['kind']) => all.filter((one) => one.kind === wanted && (wanted !== 'DIFFERS' || one.fields.length > 0))
  const chosen = (kind === undefined ? differenceKinds : [kind]).flatMap(ofKind)
  const [oldest] = parts
  return {
    ...slicePage(chosen, query),
    uploaded: oldest === undefined ? null : { on: oldest.on, byName: oldest.byName },
    same: all.length - differenceKinds.flatMap(ofKind).length,
    counts: { DIFFERS: ofKind('DIFFERS').length, ONLY_HERE: ofKind('ONLY_HERE').length, ONLY_THERE: ofKind('ONLY_THERE').length },
  }
}

/**
 * Copies one value from the national roster into the member record. Idempotent.
 * @throws DomainError NOT_FOUND, STALE_VERSION, and any error of a member update, including AGREEMENT_NEEDED
 */
export async function acceptNationalValue(
  ctx: Context,
  services: Services,
  node: Node,
  memberId: string,
  { item, there }: BodyOf<typeof takeItem>,
): Promise<void> {
  const row = (await loadRosterAndRecords(ctx, services, node)).rows.find(({ file }) => file?.id === memberId)
  const [file, value] = [row?.file, row?.values[item]]
  if (row === undefined || file === undefined) throw new DomainError('NOT_FOUND')
  if (value === undefined || !canImportValue(row, item) || formatItemValue(item, value).zh !== there)
    throw domainError('STALE_VERSION', '上传的名册已变更，请刷新后查看。', 'The uploaded roster has changed. Refresh the page.')
  if (conflictingItems(file, row).includes(item))
    await saveRosterRecord(ctx, services, file.branch.id, file.id, { ...file.values, [item]: value }, file.version)
}
