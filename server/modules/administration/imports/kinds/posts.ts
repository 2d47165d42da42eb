/** The kind `posts`: one row per person and organisation. The posts go into a batch that a second person approves. */
import type { RowProblem } from '#contract/administration/imports'
import { isAgency, isCommittee, type Role, roleNames, roles } from '#contract/roles'
import type { Words } from '#contract/vocabulary'
import { type PostProposal, submitPostBatch } from '#modules/portal/identity'
import type { Context, Node } from '#platform'
import type { ImportDefinition, ImportFormat, ImportRun, RowResult } from '../definition.ts'
import { compact, isBlank, normalizeName, parseMobile, rowError } from '../spreadsheet/cells.ts'
import { loadDirectory, type PlaceDirectory } from './postsPlaces.ts'
import { describePosts, proposeByRow, withdrawByRow } from './postsProposals.ts'
import { parseTitles, resolveTitle, type Title } from './postsTitles.ts'

interface PostRow {
  name: string
  phone: string
  /** Empty for the organisation that the file is imported into. */
  organisation: string
  post: string
}

const format: ImportFormat<PostRow> = {
  fields: [
    { key: 'name', heading: { zh: '姓名', en: 'Name' }, synonyms: ['人员姓名', '党员姓名', '任职人'], required: true },
    {
      key: 'phone',
      heading: { zh: '手机号', en: 'Mobile number' },
      synonyms: ['手机号码', '手机', '联系电话', '联系方式', '电话', '移动电话'],
      hint: { zh: '用于本人登录', en: 'Used to sign in' },
      required: true,
      sensitive: true,
    },
    {
      key: 'organisation',
      heading: { zh: '所在党组织', en: 'Organisation' },
      synonyms: [
        '党组织',
        '党组织名称',
        '组织名称',
        '任职党组织',
        '所在党支部',
        '所在支部',
        '党支部',
        '支部名称',
        '单位',
        '所在单位',
        '单位名称',
      ],
      hint: { zh: '不填时为导入时所选的组织', en: 'When empty, the organisation that the file is imported into' },
    },
    {
      key: 'post',
      heading: { zh: '岗位', en: 'Post' },
      synonyms: ['职务', '党内职务', '岗位名称', '担任职务', '现任职务', '角色'],
      hint: {
        zh: '如：支部书记、组织委员、党委管理员；多个用“、”隔开',
        en: 'Such as 支部书记, 组织委员 or 党委管理员; separate several with 、',
      },
      required: true,
    },
  ],
  parse({ cells }) {
    const name = normalizeName(cells.name ?? '')
    const phone = parseMobile(cells.phone ?? '')
    const [organisation, post] = [isBlank(cells.organisation ?? '') ? '' : compact(cells.organisation ?? ''), cells.post ?? '']
    const problems: RowProblem[] = []
    if (isBlank(name) || name.length > 60)
      problems.push(rowError('name', '请填写姓名，不超过60个字。', 'Enter a name of at most 60 characters.'))
    if (phone === undefined) problems.push(rowError('phone', '请填写本人的11位手机号。', 'Enter the holder’s 11-digit mobile number.'))
    if (organisation.length > 200)
      problems.push(rowError('organisation', '组织名称不能超过200个字。', 'The name is longer than 200 characters.'))
    if (post.length > 200 || parseTitles(post).length === 0)
      problems.push(
        rowError('post', '请填写岗位，如“支部书记”，不超过200个字。', 'Enter the post, such as 支部书记, in at most 200 characters.'),
      )
    const value = phone === undefined || problems.length > 0 ? undefined : { name, phone, organisation, post }
    return { value, display: { name, phone: phone ?? cells.phone ?? '', organisation, post }, problems }
  },
  keyOf: ({ name, phone, organisation, post }) => [name, phone, organisation, compact(post)].join(' '),
}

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
  format: () => format,
  preview: async (ctx, run, values) => (await importPosts(ctx, run, values, false)).map(({ undo: _undo, ...result }) => result),
  apply: (ctx, run, values) => importPosts(ctx, run, values, true),
  finish: (ctx, run) => submitPostBatch(ctx, run.id),
  undo: withdrawByRow,
}
