/** A change is planned first: what it does to whom and why it may not be done. The preview shows the plan, the decision carries it out. */
import type { BodyOf } from '#contract/operation'
import type { putChange } from '#contract/directory/organisations'
import { type Context, DomainError, type Node, type LocalizedText, sql } from '#platform'
import { allColumns, type Stored } from './rows.ts'

export type Document = BodyOf<typeof putChange>

/** The change of one kind. */
export type ChangeOf<K extends Document['change']['kind']> = Extract<Document['change'], { kind: K }>

export interface Plan {
  /** What will be different. */
  effects: LocalizedText[]
  /** Why it cannot be done; empty when it can. */
  blockers: LocalizedText[]
  /** One unless told. */
  organisationsAffected?: number
  /** None unless told. */
  membersAffected?: number
  /** The other organisation it concerns, if any. */
  otherId?: string
  /** Carries it out and emits its events. */
  apply(): Promise<void>
}

/** What every kind of change needs to know. */
export interface Case {
  ctx: Context
  organisation: Stored
  document: Document
  /** Today, Asia/Shanghai. */
  today: string
}

/** The other organisation of a change. @throws DomainError NOT_FOUND outside the caller's scope, as if it did not exist */
export async function getOther(ctx: Context, id: string): Promise<Stored> {
  return ctx.get(
    sql<Stored>`select ${allColumns} from organisations.organisation o where o.id = ${id} and ${ctx.scope.covers(sql`o.path`)}`,
  )
}

/** @throws DomainError ID_TAKEN when an organisation has this id already */
export async function refuseTaken(ctx: Context, id: string, path: string): Promise<void> {
  const taken = await ctx.find(sql`select from organisations.organisation where id = ${id} or path = ${path}`)
  if (taken !== undefined) throw new DomainError('ID_TAKEN')
}

/** Keeps those that are there. */
export const present = (...sentences: (LocalizedText | false | undefined)[]): LocalizedText[] =>
  sentences.filter((s): s is LocalizedText => s !== undefined && s !== false)

export const endedAlready = (name: string): LocalizedText => ({
  zh: `${name}已经撤销，不能再调整。`,
  en: `${name} has been dissolved and cannot be changed.`,
})

/** Somebody beside it is called so already: nobody could tell the two apart. @param id of whoever is to bear the name */
export async function sameNameBeside(
  ctx: Context,
  parentId: string | null,
  id: string,
  shortName: string,
): Promise<LocalizedText | undefined> {
  const same = await ctx.find(sql`
    select from organisations.organisation where parent_id = ${parentId} and id <> ${id} and short_name = ${shortName} and dissolved_on is null`)
  return same === undefined
    ? undefined
    : {
        zh: `同一上级之下已有${shortName}，请换一个简称。`,
        en: `There is a ${shortName} under the same superior already; choose another short name.`,
      }
}

/** Emits what happened to this organisation; the audit has the document. */
export function emitOrganisationEvent(
  ctx: Context,
  what: string,
  { id, county, path }: Pick<Node, 'id' | 'county' | 'path'>,
  data: object,
): void {
  ctx.emit({ type: `organisations.organisation.${what}`, county, nodeId: id, path, subjectId: id, data: { ...data } })
}
