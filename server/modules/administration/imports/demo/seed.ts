/** The demo: 金平县委组织部 has imported the meeting rooms of its county town and the hours of a class, through the same steps as a user. */
import { demoId, findNode } from '#modules/directory/organisations'
import { type Context, type Node, onBehalfOf, type Services, sql, type RunInTransaction } from '#platform'
import { commit, dismiss } from '../actions.ts'
import { runImport } from '../jobs.ts'
import { putMapping } from '../mapping.ts'
import { openOwnImport } from '../records.ts'
import { upload } from '../upload.ts'
import { seedRosterUpdate } from './rosterUpdate.ts'

const file = `金平县党群活动场所统计表
序号,名称,地点,座位,设备
1,县党群服务中心多功能厅,县城河东南路12号一楼,120,投影或大屏、音响
2,县党群服务中心远程教室,县城河东南路12号二楼,40,视频会议
3,县图书馆党员学习室,县图书馆三楼,24,
4,县融媒体中心演播厅,县城文化路8号,约五十人,音响
`

/** Returns the county committee, and a way to act as its administrator on the sign-in page. */
export async function getCountyImporter(ctx: Context, services: Services): Promise<{ node: Node; within: RunInTransaction }> {
  const node = await findNode(ctx, demoId('committee', '532530000000'))
  if (node === undefined) throw new Error('the demo has no county committee of 金平')
  const { postId, ...account } = await ctx.get(sql<{ id: string; name: string; postId: string }>`
    select a.id, a.name, p.id as post_id from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = ${node.id} and p.role = 'ORG_DEPARTMENT' order by p.granted_at, p.id limit 1`)
  const posts = await services.identity.posts(ctx, account.id)
  const caller = onBehalfOf(
    { ...account, posts },
    posts.find((post) => post.id === postId),
  )
  return { node, within: (work) => ctx.as(caller, work) }
}

export async function seed(ctx: Context, services: Services): Promise<void> {
  const { node, within } = await getCountyImporter(ctx, services)
  await importCsv(
    within,
    services,
    { id: demoId('import', 'rooms'), node, kind: 'registers', variant: 'rooms', fileName: '党群活动场所统计表.csv' },
    file,
  )

  // The tours show the ledgers of 隔界村, which stay as they are.
  const learners = await ctx.query(sql<{ cells: string }>`
    select concat_ws(',', m.name, m.identity_masked, o.name_full) as cells from members.member m join organisations.organisation o on o.id = m.organisation_id
    where m.county = ${node.county} and starts_with(m.path, ${node.path}) and m.stage = 'FULL' and m.left_on is null and o.name_full not like '%隔界%'
    order by m.path desc, m.id limit 5`)
  if (learners.length === 0) return
  const hours = [
    '姓名,身份证号,所在党支部,学习内容,学习形式,学时',
    ...learners.map(({ cells }) => `${cells},万名党员进党校,集中培训,16`),
  ].join('\n')
  await importCsv(
    within,
    services,
    { id: demoId('import', 'hours'), node, kind: 'studyHours', variant: null, fileName: '党员培训学时登记表.csv' },
    hours,
  )
  await seedRosterUpdate(within, services, node)
}

/** Takes a file through all steps, and dismisses the task that reports the result. */
export async function importCsv(
  within: RunInTransaction,
  services: Services,
  target: Parameters<typeof upload>[2],
  csv: string,
): Promise<void> {
  const { id } = target
  await upload(within, services, target, Buffer.from(csv))
  const proposed = await within((part) => openOwnImport(part, services, id))
  const sheets = proposed.sheets.map(({ used, columns }) => ({ used, fields: columns.map(({ field }) => field) }))
  const { version } = await putMapping(within, services, id, { sheets, acknowledgeUnused: true })
  await runImport(within, services, id)
  await within((part) => commit(part, services, id, version))
  await runImport(within, services, id)
  await within((part) => dismiss(part, id))
}
