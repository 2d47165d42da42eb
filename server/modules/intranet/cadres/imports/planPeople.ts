/**
 * Plans an import of people in memory: finds each person's file, lists the differences, and names the changes that need a head's approval.
 * Later rows see the earlier ones, so a person who occurs twice is added once and then updated.
 */
import { randomUUID } from 'node:crypto'
import { setImmediate } from 'node:timers/promises'
import { sexes } from '#contract/intranet/personnel'
import { holds } from '#contract/roles'
import { type ImportRun, type RowResult, rowError, rowWarning } from '#modules/administration/imports'
import { advisoryLock, type Context, type LocalizedText, sql } from '#platform'
import { dayOf } from '#rules'
import { loadHeadMatcher } from '../approvals.ts'
import { overridesFact, preservesParticulars } from '../criticalFacts.ts'
import { type Cadre, isOwnOrKinFile, listCadreFacts, ownFileError } from '../file.ts'
import type { ImportedWording } from '../form/importedWording.ts'
import { extractFacts, wordingOf } from '../form/toFacts.ts'
import { isSameDate } from '../factDates.ts'
import { findFactViolation, withPositionLevel } from '../factRules.ts'
import { comparableName } from '../uniqueness.ts'
import { countHolders, listUnitsAndPositions } from '../units.ts'
import { listFileWarnings } from '../warnings.ts'
import { isProtected, lockFacts } from '../write.ts'
import { describeChange, type FactChange, type FileFact, mergeFacts } from './mergeFacts.ts'
import type { PersonRow } from './peopleFormat.ts'
import { checkYearOnlyDates } from './yearOnlyDates.ts'

interface KnownFile extends Pick<Cadre, 'id' | 'name' | 'sex' | 'memberId'> {
  identityNumber: string | undefined
  facts: FileFact[]
  isOwnOrKin: boolean
}

export interface PersonWrite {
  cadreId: string
  /** Set if the file is new. */
  created: Pick<Cadre, 'name' | 'sex'> | undefined
  changes: FactChange[]
  /** Set if it is new or has changed. */
  identityNumber: string | undefined
  wording: ImportedWording | undefined
  photo: number | undefined
}

/** `revealsFile` marks a failed row whose error quotes the file. */
export type PlannedPerson = RowResult<never> & { write?: PersonWrite; revealsFile?: true }

/** Loads the files that the rows may concern, with their facts, and what the checks need to know about the office. */
async function loadOffice(ctx: Context, { node: office, services: { secrets } }: ImportRun, rows: readonly PersonRow[]) {
  await advisoryLock(ctx, `names ${office.id}`)
  await advisoryLock(ctx, `positions ${office.id}`)
  const names = new Set(rows.map(({ form }) => comparableName(form.name)))
  const hashes = rows.flatMap(({ form, hasValidNumber }) => (hasValidNumber ? secrets.lookups('identity', form.identityNumber ?? '') : []))
  const numbers = new Set(hashes.map((hash) => hash.toString('hex')))
  const all = await ctx.query(sql<Cadre & { hash: string | null; sealed: Buffer | null }>`
    select id, name, sex, member_id, encode(identity_hash, 'hex') as hash, identity_sealed as sealed from cadres.file where node_id = ${office.id}`)
  const candidates = all.filter(({ name, hash }) => names.has(comparableName(name)) || numbers.has(hash ?? ''))
  const ids = candidates.map(({ id }) => id)
  const facts = Map.groupBy(
    await lockFacts(ctx, office, sql`cadre_id = any(${ids}::uuid[]) and answers_sealed is null`),
    ({ cadreId }) => cadreId,
  )
  const barred = await ctx.query(
    sql<{
      id: string
    }>`select id from cadres.file f where county = ${office.county} and id = any(${ids}::uuid[]) and ${isOwnOrKinFile(ctx)}`,
  )
  const files = candidates.map(({ sealed, hash: _hash, ...file }): KnownFile => {
    const own = (facts.get(file.id) ?? []).map(({ sealed: _sealed, ...fact }) => fact).toSorted((a, b) => a.from.localeCompare(b.from))
    return {
      ...file,
      facts: own,
      identityNumber: sealed === null ? undefined : secrets.open(sealed),
      isOwnOrKin: barred.some(({ id }) => id === file.id),
    }
  })
  const isHead = await loadHeadMatcher(ctx, office)
  const kinNamesOf = async (matches: (file: Cadre) => boolean) => {
    const relatives = await listCadreFacts(
      ctx,
      office,
      ['KIN'],
      all.filter(matches).map(({ id }) => id),
    )
    return new Set(relatives.map(({ answers }) => answers['name']))
  }
  const { name, subjectId } = ctx.account
  return {
    byName: Map.groupBy(files, (file) => comparableName(file.name)),
    byNumber: new Map(files.flatMap((file) => (file.identityNumber === undefined ? [] : [[file.identityNumber, file]]))),
    establishment: await listUnitsAndPositions(ctx, office),
    holders: await countHolders(ctx, office),
    isHead,
    headKinNames: await kinNamesOf(isHead),
    callerName: name,
    callerKinNames: await kinNamesOf((file) => file.name === name || (file.memberId !== null && file.memberId === subjectId)),
    needsApproval: !holds(ctx.post.role, 'decide:personnel', true),
    today: dayOf(ctx.now),
  }
}
type Office = Awaited<ReturnType<typeof loadOffice>>

const particularsOf = (file: KnownFile | undefined) => file?.facts.findLast(({ kind }) => kind === 'PARTICULARS')?.answers

/** Finds a person's file by the identity number, or else by the name and the month of birth. */
function findFile({ byName, byNumber }: Office, { form, hasValidNumber }: PersonRow): KnownFile | undefined {
  const namesakes = byName.get(comparableName(form.name)) ?? []
  const bornOn = form.bornIn.length === 7 ? `${form.bornIn}-01` : form.bornIn
  return (
    (hasValidNumber ? byNumber.get(form.identityNumber ?? '') : undefined) ??
    namesakes.find((file) => isSameDate(String(particularsOf(file)?.['bornOn']), bornOn)) ??
    namesakes.find((file) => particularsOf(file) === undefined)
  )
}

function findRefusal(
  office: Office,
  { form, sex }: PersonRow,
  file: KnownFile | undefined,
): RowResult<never>['problems'][number] | undefined {
  const { callerName, callerKinNames } = office
  const isOwnOrKin = [form.name, ...form.kin.map(({ name }) => name)].includes(callerName) || callerKinNames.has(form.name)
  if (isOwnOrKin || file?.isOwnOrKin === true) return rowError(null, ownFileError().sentence.zh, ownFileError().sentence.en)
  if (file !== undefined && comparableName(file.name) !== comparableName(form.name))
    return rowError(
      'identityNumber',
      `该号码已属于“${file.name}”。请核对号码；确属改名的，请先在档案中更正姓名。`,
      `This number belongs to “${file.name}”. Check it, or correct the name in that file first.`,
    )
  if (file !== undefined && sex !== undefined && file.sex !== sex) {
    const { zh, en } = sexes.words[file.sex]
    return rowError(
      'sex',
      `档案中记载为“${zh}”。请核对，或先在档案中更正。`,
      `The file says “${en}”. Check the row, or correct the file first.`,
    )
  }
  return form.ethnicity === '' && particularsOf(file) === undefined
    ? rowError('ethnicity', '新建档案须填写民族。', 'A new file needs the ethnicity.')
    : undefined
}

/** The rule of `putFact`: a change to a protected fact, or an addition that overrides one. */
function changesProtectedFact({ before, after }: FactChange, stored: readonly FileFact[], today: string): boolean {
  if (before === undefined) return stored.some((old) => isProtected(old) && overridesFact(after, old, today))
  return isProtected(before) && (after.kind !== 'PARTICULARS' || !preservesParticulars(before, after))
}

/** Counts the changes in `office.holders`, and names the positions that they overfill. */
function fillPositions({ holders, establishment, today }: Office, changes: readonly FactChange[]): LocalizedText[] {
  const seatOf = (fact: FileFact | undefined) => (fact?.kind === 'OFFICE' && (fact.until ?? today) >= today ? fact.positionId : null)
  // A row may leave a position and take it again, so only the net change counts.
  const seats = new Set(changes.flatMap(({ before, after }) => [seatOf(before) ?? [], seatOf(after) ?? []].flat()))
  return [...seats].flatMap((seat) => {
    const gain = changes.reduce((sum, { before, after }) => sum + Number(seatOf(after) === seat) - Number(seatOf(before) === seat), 0)
    const count = Math.max(0, (holders.get(seat) ?? 0) + gain)
    holders.set(seat, count)
    const { name = '', places = 0 } = establishment.positions.find(({ id }) => id === seat) ?? {}
    return gain > 0 && count > places
      ? [{ zh: `${name}职数${places}名，导入后有${count}人`, en: `${name} has ${places} places and would have ${count} holders` }]
      : []
  })
}

function listDoubts(office: Office, { form }: PersonRow, isNew: boolean, changes: readonly FactChange[]): LocalizedText[] {
  const { isHead, headKinNames, byName } = office
  const newKin = changes.flatMap(({ before, after }) => (before === undefined && after.kind === 'KIN' ? [after.answers['name']] : []))
  const isHeadKin = (isNew && headKinNames.has(form.name)) || newKin.some((name) => isHead({ name }) || isHead(form))
  const hasNamesake = isNew && byName.has(comparableName(form.name))
  return [
    ...(hasNamesake
      ? [
          {
            zh: '已有同名但出生年月不同的档案，将另建一份',
            en: 'a file with this name has another birth date, so a second file is created',
          },
        ]
      : []),
    ...(isHeadKin
      ? [{ zh: '涉及负责人的亲属，该负责人今后须回避', en: 'this involves a relative of a head, who must then be recused' }]
      : []),
    ...fillPositions(office, changes),
  ]
}

/** Plans one row, and records its result in `office` for the rows after it. */
export function planPerson(office: Office, row: PersonRow): PlannedPerson {
  const { form, placement, elements, photo } = row
  const { today } = office
  const found = findFile(office, row)
  const refusal = findRefusal(office, row, found)
  if (refusal !== undefined) return { outcome: 'failed', problems: [refusal] }
  const sex = row.sex ?? found?.sex
  if (sex === undefined)
    return {
      outcome: 'failed',
      problems: [rowError('sex', '新建档案须填写性别或身份证号。', 'A new file needs the sex or the identity number.')],
    }
  const file = found ?? { id: randomUUID(), name: form.name, sex, memberId: null, identityNumber: undefined, facts: [], isOwnOrKin: false }
  const ethnicity = form.ethnicity || String(particularsOf(found)?.['ethnicity'])
  // An exported roster repeats the start of the office beside an undated grade, which does not date that grade.
  const repeatsStart = file.facts.some(({ kind, from }) => kind === 'OFFICE' && from.slice(0, 7) === placement.postSince?.slice(0, 7))
  const knownGrades = Object.fromEntries(
    file.facts.flatMap(({ kind, from, answers }) =>
      kind === 'GRADE' && (repeatsStart || !answers['undated']) ? [[String(answers['grade']), answers['undated'] ? '' : from]] : [],
    ),
  )
  const { facts, notes, seatNotes } = extractFacts({ ...form, ethnicity }, today, office.establishment, { ...placement, knownGrades })
  const { changes, notes: mergeNotes, unseated } = mergeFacts(file.id, file.facts, facts, today)
  const effective = (fact: FileFact) => withPositionLevel(fact, office.establishment.positions)
  const [bar] = changes.flatMap(({ before, after }) => {
    const others = file.facts.filter((fact) => fact !== before)
    return findFactViolation(effective(after), others, today, before && effective(before))?.message ?? []
  })
  if (bar !== undefined) return { outcome: 'failed', problems: [rowError(null, bar.zh, bar.en)], revealsFile: true }
  const merged = [...file.facts.filter((fact) => changes.every(({ before }) => before !== fact)), ...changes.map(({ after }) => after)]
  const yearProblems = checkYearOnlyDates(row.years ?? {}, merged, today)
  const yearErrors = yearProblems.filter(({ severity }) => severity === 'error')
  if (yearErrors.length > 0) return { outcome: 'failed', problems: yearErrors, ...(found && { revealsFile: true }) }
  const doubts = listDoubts(office, row, found === undefined, changes)
  const isNewNumber =
    Boolean(form.identityNumber) && form.identityNumber !== file.identityNumber && (row.hasValidNumber || file.identityNumber === undefined)
  const replacesNumber = isNewNumber && file.identityNumber !== undefined
  const numberChange =
    isNewNumber && found
      ? [replacesNumber ? { zh: '更改身份证号', en: 'Change the identity number' } : { zh: '补录身份证号', en: 'Add the identity number' }]
      : []
  const differences = found === undefined ? [] : [...numberChange, ...changes.map(describeChange)]
  const critical = changes.filter((change) => changesProtectedFact(change, file.facts, today)).map(describeChange)
  const reasons = [...doubts, ...(replacesNumber ? numberChange : []), ...critical]
  const summary = {
    zh: `${file.name}：${reasons.map(({ zh }) => zh).join('；')}`,
    en: `${file.name}: ${reasons.map(({ en }) => en).join('; ')}`,
  }
  const needsApproval = office.needsApproval && reasons.length > 0
  const warnings = [
    ...differences,
    ...doubts,
    // The format has already compared the row with its own identity number.
    ...listFileWarnings({ sex, facts: merged, identityNumber: row.hasValidNumber ? undefined : file.identityNumber }, today),
    ...mergeNotes,
    ...notes.filter((note) => !seatNotes.has(note) || unseated.has(seatNotes.get(note) ?? '')),
    ...(needsApproval ? [{ zh: '本行须经负责人同意。', en: 'This row needs the head’s approval.' }] : []),
  ]

  const write: PersonWrite = {
    cadreId: file.id,
    created: found === undefined ? { name: file.name, sex } : undefined,
    changes,
    identityNumber: isNewNumber ? form.identityNumber : undefined,
    wording: elements && wordingOf(elements, { name: file.name, sex, facts }, today, office.establishment.units),
    photo,
  }
  file.facts = merged
  file.identityNumber = write.identityNumber ?? file.identityNumber
  if (found === undefined) office.byName.set(comparableName(file.name), [...(office.byName.get(comparableName(file.name)) ?? []), file])
  if (row.hasValidNumber) office.byNumber.set(form.identityNumber ?? '', file)
  return {
    write,
    outcome: found === undefined ? 'added' : differences.length > 0 ? 'changed' : 'unchanged',
    problems: [...warnings.map(({ zh, en }) => rowWarning(null, zh, en)), ...yearProblems],
    review: needsApproval ? { summary, subjectIds: found === undefined ? [] : [file.id] } : undefined,
  }
}

/** Plans every row. Locks the office's names and positions until the transaction ends. */
export async function planPeople(ctx: Context, run: ImportRun, rows: readonly PersonRow[]): Promise<PlannedPerson[]> {
  const office = await loadOffice(ctx, run, rows)
  const plans: PlannedPerson[] = []
  for (const row of rows) {
    plans.push(planPerson(office, row))
    await setImmediate()
  }
  return plans
}
