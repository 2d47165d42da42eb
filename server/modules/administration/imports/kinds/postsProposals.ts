/** Post proposals of a batch of rows, where one row may propose several posts. */
import type { Words } from '#contract/vocabulary'
import { addPostProposals, checkPostProposals, type PostProposal, roleNameAt, withdrawPostProposals } from '#modules/portal/identity'
import type { Context } from '#platform'
import type { ImportRun } from '../definition.ts'

interface RowProposals {
  added: number
  unchanged: number
  /** The ids of the stored proposals. */
  ids: string[]
  messages: Words[]
}

/** Cuts a flat list back into the rows that it was made from. */
function regroup<Item>(flat: readonly Item[], rows: readonly (readonly unknown[])[]): Item[][] {
  let end = 0
  return rows.map(({ length }) => flat.slice(end, (end += length)))
}

/** Checks the proposals and, if `writes`, adds them to the batch of this import. */
export async function proposeByRow(
  ctx: Context,
  run: ImportRun,
  rows: readonly (readonly PostProposal[])[],
  writes: boolean,
): Promise<RowProposals[]> {
  const results = writes
    ? await addPostProposals(ctx, run.services, { id: run.id, title: run.fileName, node: run.node }, rows.flat())
    : (await checkPostProposals(ctx, run.services, rows.flat())).map((result) => ({ ...result, id: null }))
  return regroup(results, rows).map((own) => ({
    added: own.filter(({ outcome }) => outcome === 'added').length,
    unchanged: own.filter(({ outcome }) => outcome === 'unchanged').length,
    ids: own.flatMap(({ id }) => id ?? []),
    messages: [...new Map(own.flatMap(({ message }) => (message === null ? [] : [[message.zh, message] as const]))).values()],
  }))
}

/** Withdraws the proposals of each row. @param rows the proposal ids of each row @returns per row null, or why one of its posts stays */
export async function withdrawByRow(ctx: Context, run: ImportRun, rows: readonly (readonly string[])[]): Promise<(Words | null)[]> {
  const reasons = await withdrawPostProposals(ctx, run.services, rows.flat())
  return regroup(reasons, rows).map((own) => own.find((reason) => reason !== null) ?? null)
}

/** Formats the posts in Chinese, each with its organisation unless that is the row's own. */
export function describePosts(proposals: readonly Pick<PostProposal, 'node' | 'role'>[], ownId: string): string {
  const names = proposals.map(({ node, role }) => `${node.id === ownId ? '' : node.name}${roleNameAt(role, node).zh}`)
  return [...new Set(names)].join('、')
}
