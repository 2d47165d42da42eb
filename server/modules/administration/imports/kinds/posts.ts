/** The kind `posts`: one row per person and organisation. The posts go into a batch that a second person approves. */
import type { RowProblem } from '#contract/administration/imports'
import { isAgency, isCommittee, type Role, roleNames, roles } from '#contract/roles'
import type { Words } from '#contract/vocabulary'
import { type PostProposal, submitPostBatch } from '#modules/portal/identity'
import type { Context, Node } from '#platform'
import type { ImportDefinition, ImportRun, RowResult } from '../definition.ts'
import { rowError } from '../spreadsheet/cells.ts'
import { loadDirectory, type PlaceDirectory } from './postsPlaces.ts'
import { describePosts, proposeByRow, withdrawByRow } from './postsProposals.ts'
import { parseTitles, resolveTitle, type Title } from './postsTitles.ts'
import { type PostRow, postsFormat } from './postsFormat.ts'

/** The platform's own names of posts, and other words for them. Membership comes with the roster. */
const rolesByName = new Map<string, Role>([
  ...roleNames.filter((role) => role !== 'MEMBER' && role !== 'GUEST').map((role): [string, Role] => [roles[role].zh, role]),
  ['记录人', 'RECORDER'],
  ['记录员', 'RECORDER'],
  ['审计员', 'AUDITOR'],
  ['工作人员', 'CASE_OFFICER'],
  ['代办员', 'CASE_OFFICER'],
])

/** Returns the post of a person who does an organisation's party work without a seat. */
function clerkRoleAt(node: Node): Role {
  if (isAgency(node)) return 'CASE_OFFICER'
  return isCommittee(node) ? 'COMMITTEE_ADMIN' : 'RECORDER'
}

function resolvePost(title: Title, node: Node, directory: PlaceDirectory): { node: Node; roles: Role[] } | Words {
  const { text, meaning } = title
  if (meaning !== undefined) return resolveTitle(title, node, directory)
  if (/^(管理员|组织员|组织干事|(党务|党建)(干事|专干|工作者|管理员))$/.test(text)) {
    if (node.kind !== 'LOCAL_COMMITTEE') return { node, roles: [clerkRoleAt(node)] }
    // An empty organisation cell must not open the whole county's roster to a branch's clerk.
    return {
      zh: `请填写此人所在的基层党组织。确需管理${node.name}全部数据的，岗位请写明“组织部管理员”。`,
      en: `Enter this person's own organisation. For access to all data of ${node.name}, write the post as 组织部管理员.`,
    }
  }
  const role = text === '负责人' && isAgency(node) ? 'AGENCY_HEAD' : rolesByName.get(text)
  return role === undefined ? resolveTitle(title, node, directory) : { node, roles: [role] }
}

async function importPosts(ctx: Context, run: ImportRun, values: readonly PostRow[], writes: boolean): Promise<RowResult<string[]>[]> {
  const directory = await loadDirectory(ctx, run.node)
  const rows = values.map(({ name, phone, organisation, post }) => {
    const node = organisation === '' ? run.node : directory.find(organisation, 'organisation', (place) => !isAgency(place))
    if ('severity' in node) return { problems: [node], proposals: [], display: {} }
    const offices = parseTitles(post).map((title) => resolvePost(title, node, directory))
    const proposals = offices.flatMap((office): PostProposal[] =>
      'zh' in office ? [] : office.roles.map((role) => ({ node: office.node, role, name, phone })),
    )
    const problems = offices.flatMap((office) => ('zh' in office ? rowError('post', office.zh, office.en) : []))
    return {
      problems,
      proposals,
      display: { organisation: node.name, ...(proposals.length > 0 && { post: describePosts(proposals, node.id) }) },
    }
  })
  const results = await proposeByRow(
    ctx,
    run,
    rows.map(({ proposals }) => proposals),
    writes,
  )
  return rows.map(({ problems, display }, index) => {
    const { added = 0, unchanged = 0, ids = [], messages = [] } = results[index] ?? {}
    const outcome = added > 0 ? 'added' : unchanged > 0 ? 'unchanged' : 'failed'
    // A row is stored if at least one of its posts is stored. Its other posts produce warnings.
    const severity: RowProblem['severity'] = outcome === 'failed' ? 'error' : 'warning'
    const all = [...problems, ...messages.map((message) => ({ field: 'post', message }))].map((problem) => ({ ...problem, severity }))
    return { outcome, problems: all, display, ...(ids.length > 0 && { undo: ids }) }
  })
}

export const postsImport: ImportDefinition<PostRow, string[]> = {
  format: () => postsFormat,
  preview: async (ctx, run, values) => (await importPosts(ctx, run, values, false)).map(({ undo: _undo, ...result }) => result),
  apply: (ctx, run, values) => importPosts(ctx, run, values, true),
  finish: (ctx, run) => submitPostBatch(ctx, run.id),
  undo: withdrawByRow,
}
