/** Demo articles (资讯) and education films (党员教育片) from the plain forms. The illustrated ones are in the `news` and `library` modules. */
import { demoId } from '#modules/directory/organisations'
import { addDays } from '#rules'
import type { DemoCase } from './demoCase.ts'

const border = demoId('branch', '隔界村')
const community = demoId('village', '532301102006')
const committee = (area: string) => demoId('committee', area)
const pass = { verdict: 'PASS' }

/** Builds one passed editorial review step per reviewer, all dated `daysAgo`. */
const reviewSteps = (reviewers: readonly string[], daysAgo: number): DemoCase['steps'] =>
  (['first', 'second', 'final'] as const).flatMap((step, n) => {
    const [name] = reviewers.slice(n, n + 1)
    return name === undefined ? [] : [[step, step === 'final' ? 'head' : 'reviewer', name, daysAgo, pass] as const]
  })

const article = (
  at: string,
  [writer = '', ...reviewers]: readonly string[],
  daysAgo: number,
  content: { title: string; column: string; text: string; reach?: string },
): DemoCase => ({
  procedure: 'article',
  at,
  steps: [['open', 'staff', writer, daysAgo, { reach: 'EVERYBODY', ...content }], ...reviewSteps(reviewers, daysAgo)],
})

/** Builds a film case. It starts twelve days earlier for each person after the maker, who delivers the film the day before the reviews. */
const film = (
  at: string,
  people: readonly string[],
  daysAgo: number,
  topic: { title: string; kind: string; languages: string[]; about: string },
  licence?: { owner: string; licence: string; days: number },
): DemoCase => {
  const [maker = '', head, ...reviewers] = people
  const began = daysAgo + 12 * (people.length - 1)
  const cut = { minutes: 15, where: `片库 ${topic.title}`, reach: 'EVERYBODY' }
  const rights =
    ({ days, ...fields }: NonNullable<typeof licence>) =>
    (today: string) => ({ ...fields, ends: addDays(today, days), agreed: true })
  return {
    procedure: 'film',
    at,
    steps: [
      ['open', 'staff', maker, began, topic],
      ...(head === undefined ? [] : [['approve', 'head', head, began - 12, (today: string) => ({ readyOn: addDays(today, 12) })] as const]),
      ...(reviewers.length === 0 ? [] : [['deliver', 'staff', maker, daysAgo + 1, cut] as const]),
      ...reviewSteps(reviewers, daysAgo),
      ...(licence === undefined ? [] : [['release', 'reviewer', reviewers[0] ?? '', daysAgo, rights(licence)] as const]),
    ],
  }
}

export const publicationCases: readonly DemoCase[] = [
  article(border, ['白云芬'], 0, {
    title: '雨后巡边，这三段路绕着走',
    column: 'DAILY',
    text: '昨晚下了一夜雨，七号界碑下面的土坡塌了一角，老鹰岩和小河口两处路面全是稀泥。这几天巡边、上山收草果，请走上面的机耕路，多花二十分钟，稳当。\n路修好了再告诉大家。',
  }),
  article(committee('530602104000'), ['吴兴平', '赵德明', '王秀英', '刘永贵'], 5, {
    title: '返乡党员的学习安排',
    column: 'NOTICE',
    reach: 'BELOW',
    text: '春节前后回来的党员多，各支部把集中学习排在腊月二十六以后。路上赶不回来的，可以线上参加，或者由支部送学上门。',
  }),
  article(committee('530602104000'), ['吴兴平', '赵德明', '王秀英'], 0, {
    title: '苹果进冷库，党员先试了一季',
    column: 'VILLAGES',
    text: '去年冬天，六户党员先把自家苹果存进村里的冷库，过完年才卖，每斤多卖了几角钱。\n今年想存的农户多了，村里正在排库位，先报名的先安排。',
  }),
  article(community, ['杨秀兰', '李建平', '周文丽', '杨学忠'], 1, {
    title: '三楼的张阿姨，给全楼修了十年的灯',
    column: 'PEOPLE',
    text: '楼道灯一坏，大家先想到的不是物业，是三楼的张阿姨。她退休前在电厂，工具箱一直放在门口。\n问她图什么，她说：黑着灯，老人孩子容易摔。',
  }),
  film(committee('530000000000'), ['段晓梅'], 1, {
    title: '用佤语讲党章',
    kind: 'COURSE',
    languages: ['prk'],
    about: '请本地老师用佤语讲，给听不惯汉语的老党员。',
  }),
  film(committee('532530000000'), ['李志宏', '普文华', '白玉珍', '张建华', '普文华'], 0, {
    title: '草果育苗和采收',
    kind: 'COURSE',
    languages: ['zh', 'hni', 'hmn'],
    about: '农技员在地里讲，给种植户看。',
  }),
  film(committee('530602000000'), ['吴兴平', '蒋国华'], 3, {
    title: '在外十年，支部没有断过联系',
    kind: 'CASE',
    languages: ['zh'],
    about: '一个支部怎么管好三十多名外出党员。',
  }),
  film(
    committee('532301000000'),
    ['普丽芬', '李建国', '杨学忠', '周文丽', '李建国'],
    6,
    {
      title: '火塘边的党课',
      kind: 'FILM',
      languages: ['ii', 'zh'],
      about: '彝族老支书用彝语讲村里的变化。',
    },
    { owner: '州广播电视台', licence: '授字2026-77号', days: 20 },
  ),
]
