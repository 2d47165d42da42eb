/**
 * Keeps the wording of an imported form. Facts hold its content but not its exact text, so an export repeats each imported element for as
 * long as the facts behind it are unchanged.
 */
import { type Context, type Node, put, sql } from '#platform'
import type { Elements } from './elements.ts'
import { noneText } from './content.ts'

export interface ImportedWording {
  original: Elements
  /** The elements as an export would write them from the facts of this form alone. */
  derived: Elements
}

const authorElements = ['TianBiaoRen', 'TianBiaoShiJian', 'JiSuanNianLingShiJian']
const proposalElements = ['NiRenZhiWu', 'NiMianZhiWu', 'RenMianLiYou']

/**
 * Replaces the unchanged elements of an export with their imported text. An imported proposal ends when the person's offices change, and
 * the imported author and date when anything changes.
 */
export function restoreWording(current: Elements, { original, derived }: ImportedWording): Elements {
  // Wordings from earlier releases have 无 for a file without rewards.
  const isUnchanged = (name: string) =>
    current[name] === derived[name] || (name === 'JiangChengQingKuang' && current[name] === '' && derived[name] === noneText)
  const isSameForm = Object.keys(derived).every((name) => authorElements.includes(name) || isUnchanged(name))
  const isSameProposal = ['XianRenZhiWu', ...proposalElements].every(isUnchanged)
  const kept = Object.entries(original).filter(([name]) =>
    authorElements.includes(name) ? isSameForm : proposalElements.includes(name) ? isSameProposal : isUnchanged(name),
  )
  return { ...current, ...Object.fromEntries(kept) }
}

/** Keeps the stored wording of the elements that a later form leaves blank, apart from the proposal and its author. */
export function mergeWording(stored: ImportedWording, next: ImportedWording): ImportedWording {
  const isKept = (name: string) => stored.original[name] && !next.original[name] && ![...authorElements, ...proposalElements].includes(name)
  const merge = (key: keyof ImportedWording) => ({
    ...next[key],
    ...Object.fromEntries(Object.entries(stored[key]).filter(([name]) => isKept(name))),
  })
  return { original: merge('original'), derived: merge('derived') }
}

export const findImportedWording = (ctx: Context, { county }: Node, cadreId: string): Promise<ImportedWording | undefined> =>
  ctx.find(sql<ImportedWording>`select original, derived from cadres.imported_form where county = ${county} and cadre_id = ${cadreId}`)

/** Stores the wording of a file's form, or deletes it if `wording` is undefined. */
export const saveImportedWording = (
  ctx: Context,
  { county, path }: Node,
  cadreId: string,
  wording: ImportedWording | undefined,
): Promise<unknown> =>
  ctx.query(
    wording === undefined
      ? sql`delete from cadres.imported_form where county = ${county} and cadre_id = ${cadreId}`
      : put('cadres.imported_form', ['county', 'cadreId'], { county, cadreId, path, ...wording }),
  )
