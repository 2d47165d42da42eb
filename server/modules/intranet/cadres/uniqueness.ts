/**
 * Enforces one file per person, because a second file would hide their sanctions and relatives. Also stops a single officer from excluding
 * a head from a file.
 */
import { domainError, type Context, advisoryLock, type Node, type LocalizedText, validationError } from '#platform'
import { knowHeads } from './approvals.ts'
import { type Cadre, factsOf, filesOf, isNearAny, ownFile } from './file.ts'
import { exported } from './auditedRead.ts'

type Who = Pick<Cadre, 'id' | 'name' | 'memberId'>

/** Normalises a name for comparison: 吴 刚, 吴刚（小） and 吴刚2 all become 吴刚. */
const bare = (name: string) =>
  name
    .normalize('NFKC')
    .replaceAll(/\(.*?\)|\P{L}|\p{Default_Ignorable_Code_Point}/gu, '')
    .toLowerCase()

/** Imported forms give only the month, stored as its first day. Such a date matches any day of that month. */
const isSameBirth = (one: string, other: string) =>
  one === other || (one.slice(0, 7) === other.slice(0, 7) && [one, other].some((day) => day.endsWith('-01')))

/**
 * Returns the other files with this name, and rejects duplicates.
 * @param field the field to report the error on; by default the whole request
 * @throws DomainError HAS_FILE if one also has this date of birth, unless they are linked to different members
 */
export async function namesakesOf(ctx: Context, office: Node, who: Who, bornOn: unknown, field?: string): Promise<Cadre[]> {
  await advisoryLock(ctx, `names ${office.id}`)
  const namesakes = (await filesOf(ctx, office)).filter(({ id, name }) => id !== who.id && bare(name) === bare(who.name))
  const unsure = namesakes.flatMap(({ id, memberId }) => (who.memberId === null || [null, who.memberId].includes(memberId) ? [id] : []))
  if (typeof bornOn !== 'string' || unsure.length === 0) return namesakes
  const particulars = await factsOf(ctx, office, ['PARTICULARS'], unsure)
  if (!particulars.some(({ answers }) => isSameBirth(String(answers['bornOn']), bornOn))) return namesakes
  await exported(ctx, office, 'KEEPING', ['BASIC'], null)
  const zh = `${who.name}已经有档案（姓名和出生日期相同），一人只建一份。请在列表里找；找不到的请交给同事。`
  const en = `${who.name} has a file already (same name and birthday), and nobody has two. Find it in the list; if it is not there, leave it to a colleague.`
  throw field === undefined ? domainError('HAS_FILE', zh, en) : validationError('HAS_FILE', field, zh, en)
}

/** Checks whether these relatives would make a head related to a file, and so exclude the head from it and its cases. */
export async function shutsHeadOut(
  ctx: Context,
  office: Node,
  who: Who,
  relatives: readonly { name: unknown; kinId: string | null }[],
): Promise<boolean> {
  const [isHead, files] = [await knowHeads(ctx, office), await filesOf(ctx, office)]
  return relatives.some(({ name, kinId }) => {
    const kin = files.filter((file) => file.id === kinId || file.name === name)
    return isHead({ name }) || kin.some(isHead) || (kin.length > 0 && isHead(who))
  })
}

/**
 * Lists the reasons why a file's name or roster link needs a head's approval. `doubts` is empty if it needs none.
 * @returns also `cadreIds`, the files to which the approver must not be related
 * @throws DomainError HAS_FILE, OWN_FILE
 */
export async function doubtsAbout(
  ctx: Context,
  office: Node,
  who: Who,
  { bornOn, kinNames = [] }: { bornOn?: unknown; kinNames?: readonly unknown[] } = {},
): Promise<{ doubts: LocalizedText[]; cadreIds: string[] }> {
  const cadreIds = (await namesakesOf(ctx, office, who, bornOn)).map(({ id }) => id)
  if (await isNearAny(ctx, office.county, cadreIds)) throw ownFile()
  const isHead = await knowHeads(ctx, office)
  const ofHeads = (await filesOf(ctx, office)).flatMap((file) => (isHead(file) ? [file.id] : []))
  const relatives = kinNames.map((name) => ({ name, kinId: null }))
  const isKin =
    (await factsOf(ctx, office, ['KIN'], ofHeads)).some(({ answers }) => answers['name'] === who.name) ||
    (await shutsHeadOut(ctx, office, who, relatives))
  if (isKin) await exported(ctx, office, 'KEEPING', ['FAMILY'], null)
  const isHeads = isHead(who) && !isHead({ name: who.name })
  const doubts = [
    cadreIds.length > 0 && { zh: '本级已有同名的档案，须确认不是同一人', en: 'a file of this name exists, so it must be another person' },
    isKin && { zh: '涉及负责人的亲属，该负责人今后须回避', en: 'it makes kin of a head, who must then stand aside' },
    isHeads && { zh: '对应的党员是负责人本人', en: 'the member it is linked to is a head' },
  ]
  return { doubts: doubts.filter((doubt) => doubt !== false), cadreIds }
}
