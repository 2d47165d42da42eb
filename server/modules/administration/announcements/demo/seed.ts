/** Demo data: a notice from each committee of the demo users. Most recipients have signed, and branches have passed one down. */
import { signingRoles } from '#contract/administration/announcements'
import { type DemoActor, demoId, findNodes, getDemoActor } from '#modules/directory/organisations'
import { listDemoWorkplaces } from '#modules/directory/registers'
import { type Context, type Node, type Services, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { hasRecipients } from '../audience.ts'
import { forwardAnnouncement, putAnnouncement } from '../changes.ts'
import { signAnnouncement } from '../received.ts'
import type { Audience } from '../rows.ts'

/** A title and its paragraphs, in the order of `listDemoWorkplaces`, then Kunming. */
const notices = [
  [
    '关于做好基层党组织按期换届提醒工作的通知',
    '一、对任期将满的基层党组织，提前6个月书面提醒。',
    '二、需延期或提前换届的，按程序报上级党组织批准。',
    '三、换届进展以平台数据为准，不另行报送表格。',
  ],
  [
    '关于开展党员信息集中核对的通知',
    '一、以支部为单位，逐人核对联系电话、学历和工作岗位。',
    '二、信息有误的，直接在党员名册中更正。',
    '三、长期联系不上的党员，请及时报告上级党委。',
  ],
  [
    '关于走访慰问生活困难党员和老党员的通知',
    '一、各支部摸清生活困难党员、老党员情况，经支委会研究后提出慰问对象。',
    '二、乡镇党委班子成员分片入户，当面听取意见。',
    '三、慰问金从县管党费中列支，须由本人或家属签领。',
  ],
  [
    '关于开展人居环境整治志愿服务的通知',
    '一、各支部结合主题党日，组织党员清理村内道路、沟渠和公共场所。',
    '二、工具和手套到镇党群服务中心领取。',
    '三、年老体弱党员可不参加；如遇降雨，活动顺延。',
  ],
  ['关于联系外出务工党员的通知', '一、各支部与每名外出党员联系一次，了解工作和生活情况。', '二、外出地点有变化的，及时更新流动登记。'],
  ['关于在职党员到社区报到的通知', '一、各社区梳理志愿服务岗位，向报到党员公布。', '二、服务时间由党员与社区商定，不作硬性摊派。'],
  ['关于探访独居老人的通知', '一、各网格支部安排党员结对探访，查看用电、用气安全。', '二、需要助餐、助医的，由社区统一联系。'],
  ['关于设立公路保通党员先锋岗的通知', '一、在易塌方、易结冰路段设立先锋岗，明确带班人员。', '二、上路作业前检查防护装备和应急物资。'],
  [
    '关于流动党员就近参加组织生活的通知',
    '一、各支部尽量把活动安排在晚间或休息日。',
    '二、参加活动时请出示电子活动证，记录将同步到流出地支部。',
  ],
  [
    '关于做好流入党员排查纳管工作的通知',
    '一、以园区、商圈和建筑工地为重点，排查尚未报到的流入党员。',
    '二、核实身份后，及时编入就近支部。',
  ],
]

/** Signatures per notice, which keeps the seed quick. */
const maxSigners = 24

function getOfficer(ctx: Context, services: Services, node: Node): Promise<DemoActor> {
  const role =
    node.kind === 'LOCAL_COMMITTEE' ? 'ORG_DEPARTMENT' : /BRANCH|FLOATING/.test(node.kind) ? 'BRANCH_SECRETARY' : 'COMMITTEE_ADMIN'
  return getDemoActor(ctx, services, node, role)
}

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const { committees, branches } = await listDemoWorkplaces(ctx)
  const daysAgo = (days: number): string => addDays(dayOf(ctx.now), -days)
  const demoIds = [...committees, ...branches].map(({ id }) => id)
  // The floating members' committee receives its notices from Kunming.
  const senders = [...committees, ...(await findNodes(ctx, [demoId('committee', '530100000000')]))]
  for (const [n, committee] of senders.entries()) {
    const [title, ...paragraphs] = notices[n] ?? []
    // The county's notice is recent, and the demo users have yet to sign for it.
    const isOpen = committee.id === demoId('committee', '532530000000')
    const audience: Audience = {
      organisationIds: isOpen ? [demoId('committee', '532530102000')] : [],
      includesBelow: isOpen || committee.kind !== 'LOCAL_COMMITTEE',
      kinds: [],
      roles: [...signingRoles],
    }
    if (title === undefined || !(await hasRecipients(ctx, committee, audience))) continue
    const announcementId = demoId('announcement', committee.id)
    const age = isOpen ? 2 : 10 + n
    const sender = await getOfficer(ctx, services, committee)
    const text = ['各党组织：', '现将有关事项通知如下。', ...paragraphs].join('\n')
    const input = { title, text, audience, dueOn: daysAgo(age - 7), fileIds: [], allowsForwarding: true, isDraft: false, sendAt: null }
    await sender.run(daysAgo(age), (own) => putAnnouncement(own, announcementId, input))
    const signers = await ctx.query(sql<{ id: string }>`
      select organisation_id as id from announcements.recipient
      where announcement_id = ${announcementId}
        and case when organisation_id = any(${demoIds}::uuid[]) then ${!isOpen}::boolean else organisation_id::text < 'e' end
      order by organisation_id = any(${demoIds}::uuid[]) desc, organisation_id limit ${maxSigners}`)
    for (const node of await findNodes(
      ctx,
      signers.map(({ id }) => id),
    )) {
      const officer = await getOfficer(ctx, services, node)
      await officer.run(daysAgo(age - 1), async (own) => {
        await signAnnouncement(own, announcementId, [own.post])
        const forward = {
          audience: { ...audience, roles: ['MEMBER' as const, 'GUEST' as const] },
          note: '请各位党员知悉，有困难请与支部联系。',
        }
        if (branches.some(({ id }) => id === node.id) && (await hasRecipients(own, node, forward.audience)))
          await forwardAnnouncement(own, announcementId, demoId('forward', committee.id, node.id), forward)
      })
    }
  }
}
