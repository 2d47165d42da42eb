/** Demo wishes at every stage, in the demo users' communities and in one community of each prefecture. */
import { createReadStream } from 'node:fs'
import { createCaseWithHistory, leadsLocalArea, type PastStep } from '#modules/core/cases'
import { agencyId, findPlaces } from '#modules/directory/agencies'
import { demoId } from '#modules/directory/organisations'
import { type Context, type Node, type Services, sql } from '#platform'
import type { Answers, Attached, Chosen } from '#procedures'
import { addDays, dayOf } from '#rules'

/** `steps` is the number of steps taken so far. `matter` names the county's department that claims the wish. */
const wishes = [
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
  const communities = await ctx.query(sql<Pick<Node, 'id' | 'name' | 'county'> & { isStaffed: boolean }>`
    select distinct on (left(o.area_code, 4)) o.id, o.short_name as name, o.county, o.area_code in (
      select s.area_code from platform.post p join organisations.organisation s on s.id = p.node_id) as is_staffed
    from organisations.organisation o where ${leadsLocalArea} and o.area_code not like '%000'
    order by left(o.area_code, 4), o.id = ${demoId('village', '532301102006')} desc,
      o.area_code in (select area_code from organisations.organisation where id = ${demoId('branch', '隔界村')}) desc, is_staffed desc, o.area_code`)
  for (const [n, { what, kind, contact, steps, matter, result, photo }] of wishes.entries()) {
    const photos = photo === undefined ? [] : [await storePhoto(ctx, services, photo)]
    for (const community of communities.filter(({ isStaffed }, place) => isStaffed || (steps > 1 && place % 3 === n % 3))) {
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
}
