/** Finds the letters and passes that state what a voided change had recorded. None of them states the day of a change. */
import { type Context, defineHook, type LocalizedText, type Node, type Services } from '#platform'
import type { LocatedMember, StatusValues } from '../currentStatus.ts'
import { isMember } from '../membership.ts'

/** The facts about a member that a correction shows to be wrong. */
export interface WrongFacts {
  memberId: string
  /** When the change was recorded. */
  since: string
  /** The branch of a voided arrival. */
  branch: Node | undefined
  stage: string | undefined
  /** The record is not that of a current member, such as a double registration. */
  isNoMember: boolean
}

export interface IssuedDocument {
  title: LocalizedText
  /** Makes the document fail every check. It runs in the correction's transaction, with the scope of the whole tree. */
  revoke: (ctx: Context) => Promise<unknown>
}

/** Lists a member's valid documents that state a wrong fact. Keyed by the module that issues them. */
export const wrongDocumentsHook =
  defineHook<(ctx: Context, services: Services, wrong: WrongFacts) => Promise<IssuedDocument[]>>('members.wrongDocuments')

/**
 * @param status the status fields that the voiding sets
 */
export async function listWrongDocuments(
  ctx: Context,
  services: Services,
  member: LocatedMember,
  status: Partial<StatusValues>,
  { branch, since }: Pick<WrongFacts, 'branch' | 'since'>,
): Promise<IssuedDocument[]> {
  if (!isMember(member)) return []
  const after = { ...member, ...status }
  const wrong = {
    memberId: member.memberId,
    branch,
    since,
    stage: after.stage === member.stage ? undefined : member.stage,
    isNoMember: !isMember(after),
  }
  const documents: IssuedDocument[] = []
  for (const list of ctx.hooks.all(wrongDocumentsHook)) documents.push(...(await list(ctx, services, wrong)))
  return documents
}

export const describeWrongDocuments = (documents: readonly IssuedDocument[]): LocalizedText[] =>
  documents.map(({ title: { zh, en } }) => ({
    zh: `据此出具的《${zh}》作废，不得继续使用；仍需要的，请重新办理。`,
    en: `“${en}” rests on this entry. It is void and must not be used. Apply again if it is still needed.`,
  }))
