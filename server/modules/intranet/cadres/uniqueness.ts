/**
 * Enforces one file per person, because a second file would hide their sanctions and relatives. Also stops a single officer from excluding
 * a head from a file.
 */
import { domainError, type Context, advisoryLock, type Node, type LocalizedText, validationError } from '#platform'
import { loadHeadMatcher } from './approvals.ts'
import { type Cadre, listCadreFacts, listCadreFiles, includesOwnOrKinFile, ownFileError } from './file.ts'
import { logCadreListAccess } from './auditedRead.ts'
import { isSameDate } from './factDates.ts'

type FileIdentity = Pick<Cadre, 'id' | 'name' | 'memberId'>

/** Normalises a name for comparison: 吴 刚, 吴刚（小） and 吴刚2 all become 吴刚. */
export const comparableName = (name: string) =>
  name
    .normalize('NFKC')
    .replaceAll(/\(.*?\)|\P{L}|\p{Default_Ignorable_Code_Point}/gu, '')
    .toLowerCase()

/**
 * Returns the other files with this name, and rejects duplicates.
 * @param field the field to report the error on; by default the whole request
 * @throws DomainError HAS_FILE if one also has this date of birth, unless they are linked to different members
 */
export async function checkNamesakes(ctx: Context, office: Node, person: FileIdentity, bornOn: unknown, field?: string): Promise<Cadre[]> {
  await advisoryLock(ctx, `names ${office.id}`)
  const namesakes = (await listCadreFiles(ctx, office)).filter(
    ({ id, name }) => id !== person.id && comparableName(name) === comparableName(person.name),
  )
  const possibleDuplicates = namesakes.flatMap(({ id, memberId }) =>
    person.memberId === null || [null, person.memberId].includes(memberId) ? [id] : [],
  )
  if (typeof bornOn !== 'string' || possibleDuplicates.length === 0) return namesakes
  const particulars = await listCadreFacts(ctx, office, ['PARTICULARS'], possibleDuplicates)
  if (!particulars.some(({ answers }) => isSameDate(String(answers['bornOn']), bornOn))) return namesakes
  await logCadreListAccess(ctx, office, 'KEEPING', ['BASIC'], null)
  const zh = `${person.name}已建档（姓名和出生日期相同），不可重复建档。请在列表中查看；无法查看的，请由其他人员办理。`
  const en = `${person.name} has a file already (same name and birthday), and nobody has two. Find it in the list; if it is not there, leave it to a colleague.`
  throw field === undefined ? domainError('HAS_FILE', zh, en) : validationError('HAS_FILE', field, zh, en)
}

/** Checks whether these relatives would make a head related to a file, and so exclude the head from it and its cases. */
export async function wouldExcludeHead(
  ctx: Context,
  office: Node,
  person: FileIdentity,
  relatives: readonly { name: unknown; kinId: string | null }[],
): Promise<boolean> {
  const [isHead, files] = [await loadHeadMatcher(ctx, office), await listCadreFiles(ctx, office)]
  return relatives.some(({ name, kinId }) => {
    const kin = files.filter((file) => file.id === kinId || file.name === name)
    return isHead({ name }) || kin.some(isHead) || (kin.length > 0 && isHead(person))
  })
}

/**
 * Lists the reasons why a file's name or roster link needs a head's approval. `doubts` is empty if it needs none.
 * @returns also `cadreIds`, the files to which the approver must not be related
 * @throws DomainError HAS_FILE, OWN_FILE
 */
export async function findApprovalReasons(
  ctx: Context,
  office: Node,
  person: FileIdentity,
  { bornOn, kinNames = [] }: { bornOn?: unknown; kinNames?: readonly unknown[] } = {},
): Promise<{ doubts: LocalizedText[]; cadreIds: string[] }> {
  const cadreIds = (await checkNamesakes(ctx, office, person, bornOn)).map(({ id }) => id)
  if (await includesOwnOrKinFile(ctx, office.county, cadreIds)) throw ownFileError()
  const isHead = await loadHeadMatcher(ctx, office)
  const headFileIds = (await listCadreFiles(ctx, office)).flatMap((file) => (isHead(file) ? [file.id] : []))
  const relatives = kinNames.map((name) => ({ name, kinId: null }))
  const isKin =
    (await listCadreFacts(ctx, office, ['KIN'], headFileIds)).some(({ answers }) => answers['name'] === person.name) ||
    (await wouldExcludeHead(ctx, office, person, relatives))
  if (isKin) await logCadreListAccess(ctx, office, 'KEEPING', ['FAMILY'], null)
  const isLinkedToHead = isHead(person) && !isHead({ name: person.name })
  const doubts = [
    cadreIds.length > 0 && {
      zh: '本级已有同名的档案，须确认不是同一人',
      en: 'a file with this name exists; confirm that this is a different person',
    },
    isKin && { zh: '涉及负责人的亲属，该负责人今后须回避', en: 'this involves a relative of a head, who must then be recused' },
    isLinkedToHead && { zh: '对应的党员是负责人本人', en: 'the linked member is a head' },
  ]
  return { doubts: doubts.filter((doubt) => doubt !== false), cadreIds }
}
