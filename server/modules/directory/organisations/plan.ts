/**
 * Types and shared checks for change plans. A plan lists a change's effects and blockers. A preview shows the plan; saving the document
 * applies it.
 */
import type { BodyOf } from '#contract/operation'
import type { z } from 'zod'
import type { putChange, Term } from '#contract/directory/organisations'
import { type Context, DomainError, type Node, type LocalizedText, sql } from '#platform'
import { allColumns, type StoredOrganisation } from './rows.ts'

export type ChangeDocument = BodyOf<typeof putChange>

/** The change of one kind. */
export type ChangeOf<K extends ChangeDocument['change']['kind']> = Extract<ChangeDocument['change'], { kind: K }>

/** The earlier values that voiding a document restores. */
export interface Replaced {
  names?: Pick<StoredOrganisation, 'kind' | 'name' | 'shortName' | 'nameFull'>
  parentId?: string | null
  exception?: { documentNo: string; reason: string; fromDay: string; untilDay: string | null } | undefined
  term?: z.output<typeof Term> | undefined
  /** Of the term as the document left it, in hexadecimal. */
  termHash?: string
}

export interface ChangePlan {
  /** Descriptions of the change's effects. */
  effects: LocalizedText[]
  /** Reasons why the change is not possible; empty if it is. */
  blockers: LocalizedText[]
  /** Default: 1. */
  organisationsAffected?: number
  /** Default: 0. */
  membersAffected?: number
  /** The other organisation it concerns, if any. */
  otherId?: string
  /** Writes the change and emits its events. */
  apply(): Promise<Replaced | void>
}

/** The input common to all kinds of change. */
export interface ChangeContext {
  ctx: Context
  organisation: StoredOrganisation
  document: ChangeDocument
  /** Today, Asia/Shanghai. */
  today: string
}

/**
 * Loads the other organisation of a change.
 * @throws DomainError NOT_FOUND if it does not exist or is outside the caller's scope
 */
export async function getOtherOrganisation(ctx: Context, id: string): Promise<StoredOrganisation> {
  return ctx.get(
    sql<StoredOrganisation>`select ${allColumns} from organisations.organisation o where o.id = ${id} and ${ctx.scope.covers(sql`o.path`)}`,
  )
}

/** @throws DomainError ID_TAKEN if an organisation already has this ID or path */
export async function assertOrganisationIdFree(ctx: Context, id: string, path: string): Promise<void> {
  const taken = await ctx.find(sql`select from organisations.organisation where id = ${id} or path = ${path}`)
  if (taken !== undefined) throw new DomainError('ID_TAKEN')
}

/** Drops false and undefined entries. */
export const compactMessages = (...sentences: (LocalizedText | false | undefined)[]): LocalizedText[] =>
  sentences.filter((s): s is LocalizedText => s !== undefined && s !== false)

export const alreadyDissolvedMessage = (name: string): LocalizedText => ({
  zh: `${name}已撤销，无法调整。`,
  en: `${name} has been dissolved and cannot be changed.`,
})

/**
 * Returns a blocker if an active sibling has the same short name, because users could not tell them apart.
 * @param id the organisation that will have the name
 */
export async function findSiblingNameBlocker(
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
        zh: `同一上级已下设${shortName}，请修改简称。`,
        en: `${shortName} already exists under this superior. Use another short name.`,
      }
}

/** Emits an organisation event without an audit row. The change document has its own. */
export function emitOrganisationEvent(
  ctx: Context,
  eventName: string,
  { id, county, path }: Pick<Node, 'id' | 'county' | 'path'>,
  data: object,
): void {
  ctx.emit({ type: `organisations.organisation.${eventName}`, county, nodeId: id, path, subjectId: id, data: { ...data } })
}
