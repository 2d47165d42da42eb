/** The places that get demo history. */
import { findPlaces } from '#modules/directory/agencies'
import { demoId } from '#modules/directory/organisations'
import { type Context, type Node, sql } from '#platform'

export interface DemoWorkplaces {
  /** The committees of the demo users, starting with the province. */
  committees: Node[]
  /** The branches of the demo users. */
  branches: Node[]
  /** The agencies that have staff. */
  agencies: Node[]
  /** The committees of the other prefectures. */
  prefectures: Node[]
}

const committees = [
  ...['530000000000', '532500000000', '532530000000', '532530102000', '530602104000', '532301102000'].map((area) =>
    demoId('committee', area),
  ),
  demoId('village', '532301102006'),
  demoId('highways'),
  demoId('floating', 'committee'),
]

const branches = [
  demoId('branch', '隔界村'),
  demoId('branch', '530602104206', '1'),
  demoId('branch', '532301102006', '5'),
  demoId('highways', '532301000000'),
  demoId('branch', '昭通驻昆流动党员'),
  demoId('highways', '530600000000'),
]

export async function listDemoWorkplaces(ctx: Context): Promise<DemoWorkplaces> {
  const load = async (ids: string[]) => (await findPlaces(ctx, ids)).toSorted((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id))
  const { staffed, areas } = await ctx.get(sql<{ staffed: string[]; areas: string[] }>`
    select array(select id::text from agencies.agency where id in (select node_id from platform.post) order by path) as staffed,
      array(select code from areas.area where level = 'PREFECTURE' and code like '53%' order by code) as areas`)
  return {
    committees: await load(committees),
    branches: await load(branches),
    agencies: await load(staffed),
    prefectures: await load(areas.map((area) => demoId('committee', area)).filter((id) => !committees.includes(id))),
  }
}

/** Returns a fictitious name. The same number gives the same name, and an odd number a man's. */
export function demoPersonName(n: number): string {
  const surnames = '李杨张王陈刘赵罗周马何普段和刀白朱黄吴徐高胡熊'
  const [first, second] = n % 2 === 1 ? ['建志文永国正德学兴', '华明强平林荣忠伟东军辉'] : ['秀丽玉春晓桂美红艳', '英芳兰梅珍萍琼芬仙燕琴']
  return [surnames, first, second].map((characters) => characters[(n * 7) % characters.length]).join('')
}
