/** Demo wishes at every stage, in the demo users' communities. */
import { createReadStream } from 'node:fs'
import { createCaseWithHistory, type PastStep } from '#modules/core/cases'
import { agencyId, findPlaces } from '#modules/directory/agencies'
import { demoId, findNode } from '#modules/directory/organisations'
import type { Context, Node, Services } from '#platform'
import type { Answers, Attached, Chosen } from '#procedures'
import { addDays, dayOf } from '#rules'

const [border, town] = [demoId('branch', '隔界村'), demoId('branch', '532301102006', '1')]

/** `steps` counts the steps taken so far. `near` is a branch of the community, and `matter` names the department that claims the wish. */
const wishes = [
  { what: '老人家的屋顶漏雨，想请人帮忙换瓦', kind: 'REPAIR', contact: '陶小妹', steps: 2, near: border },
  { what: '想请农技员来看看茶树的虫害', kind: 'ADVICE', contact: '盘有贵', steps: 2, near: border },
  { what: '留守的孩子想要一个篮球和一副羽毛球拍', kind: 'GOODS', contact: '马兴兰', steps: 2, near: demoId('branch', '530602104206', '1') },
  {
    what: '孩子上三年级，想要一盏台灯和几本课外书',
    kind: 'GOODS',
    contact: '杨春梅',
    steps: 5,
    matter: 'MARKET',
    result: '送去护眼台灯一盏、课外书12本',
    photo: 'books',
  },
  { what: '独居老人家里电线老化，希望有人上门检修', kind: 'REPAIR', contact: '李国福', steps: 2 },
  { what: '老人腿脚不便，想借一辆轮椅去医院复查', kind: 'CARE', contact: '周丽华', steps: 3, matter: 'CIVIL_AFFAIRS' },
  {
    what: '门前小路坑洼，雨天难走，希望能修补',
    kind: 'REPAIR',
    contact: '王德明',
    steps: 5,
    matter: 'HOUSING',
    result: '修补路面30米，疏通了路边排水沟',
    photo: 'road',
  },
  { what: '想学用手机挂号和交医保', kind: 'ADVICE', contact: '张桂英', steps: 2 },
  { what: '希望有医生上门给卧床老人量血压、测血糖', kind: 'HEALTH', contact: '罗文秀', steps: 1 },
]

const toChoice = ({ id, name }: Pick<Node, 'id' | 'name'>): Chosen => ({ entryId: id, name, organisationId: id })

async function storePhoto(ctx: Context, { files }: Services, picture: string): Promise<Attached> {
  const [id, name, mediaType] = [demoId('file', 'wish', picture), '现场照片.webp', 'image/webp']
  await files.keepMade(ctx, await files.make({ id, name, mediaType }, createReadStream(new URL(`${picture}.webp`, import.meta.url))))
  return { fileId: id, name, mediaType }
}

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  for (const [n, { what, kind, contact, steps, matter, result, photo, near = town }] of wishes.entries()) {
    const photos = photo === undefined ? [] : [await storePhoto(ctx, services, photo)]
    const communityId = (await findNode(ctx, near))?.parentId
    const community = communityId ? await findNode(ctx, communityId) : undefined
    if (community === undefined) continue
    const [unit = community] = matter === undefined ? [] : await findPlaces(ctx, [agencyId(`${community.county}000000`, matter)])
    const id = demoId('case', 'wish', community.id, `${n}`)
    const script: [step: string, side: string, answers: Answers][] = [
      ['open', 'community', { community: toChoice(community), what, contact, phone: `1990000880${n}` }],
      ['publish', 'community', { what, kind }],
      ['claim', 'unit', { unit: toChoice(unit) }],
      ['finish', 'unit', { result, photos }],
      ['confirm', 'community', { consent: true }],
    ]
    const rows = script.slice(0, steps).map(([step, side, answers], i): PastStep => {
      const on = addDays(dayOf(ctx.now), 2 * (i - steps) + 1)
      return {
        id: demoId('step', id, step),
        step,
        side,
        answers,
        on,
        at: `${on}T10:00:00+08:00`,
        nodeId: null,
        accountId: null,
        byName: null,
      }
    })
    await createCaseWithHistory(ctx, services, { id, organisation: null, procedure: 'wish', rows })
  }
}
