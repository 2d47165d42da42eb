/** Storyboards of the demo's films. After a change, run `render.ts` and commit its output. */

/** How long each slide is shown. The title is the first slide. */
export const slideSeconds = 5

export interface DemoFilm {
  /** The name of its files in `films/`. */
  name: string
  title: string
  about: string
  /** The scene behind the title. */
  cover: string
  /** The headline is drawn into the picture; the caption goes into the caption track. */
  slides: readonly (readonly [scene: string, headline: string, caption: string])[]
}

export const films = {
  flood: {
    name: 'flood',
    title: '山洪来了怎么办',
    about: '认准山洪前兆，记住转移方向。适合在村民会议前集中播放。',
    cover: 'stream',
    slides: [
      ['storm', '溪水变浑猛涨，马上撤离', '溪水突然变浑、上涨，或上游传来轰鸣，要马上撤离。'],
      ['evacuate', '往两侧高处跑，不要顺沟跑', '向沟谷两侧的高处转移，先带上老人和孩子。'],
      ['crossing', '漫水路桥，人车都不过', '不蹚水、不开车过漫水路，远离电杆和断落的电线。'],
      ['shelter', '预警不解除，不要回家', '到安置点清点人数。有人被困，拨打119或110。'],
    ],
  },
  fraud: {
    name: 'fraud',
    title: '四句话守好钱袋子',
    about: '用四句话讲清常见电信网络诈骗的防范方法，适合老年人观看。',
    cover: 'market',
    slides: [
      ['fraud', '先交钱再领钱，都是诈骗', '领补贴、退货款不用先交钱，刷单返利都是骗局。'],
      ['shield', '密码、验证码，谁要都不给', '不点陌生链接，不和陌生人共享手机屏幕。'],
      ['family', '转账之前，先问家里人', '公检法不会电话办案，也没有“安全账户”。'],
      ['hotline', '96110来电，一定要接', '96110是反诈预警劝阻专线。发现被骗，立即拨打110。'],
    ],
  },
  meeting: {
    name: 'meeting',
    title: '开好一次支部党员大会',
    about: '从通知、讨论到表决、记录，供新任党支部书记和组织委员学习。',
    cover: 'village',
    slides: [
      ['notice', '会前：定好议题，提前通知', '支部党员大会一般每季度召开一次，议题要提前告知党员。'],
      ['meeting', '会上：清点人数，充分讨论', '半数以上有表决权的党员到会，才能进行表决。'],
      ['vote', '表决：赞成超过应到人数一半', '赞成人数超过应到会有表决权党员的半数，即为通过。'],
      ['minutes', '会后：如实记录，抓好落实', '记清到会情况、发言要点和决议，并向缺席党员传达。'],
    ],
  },
  fire: {
    name: 'fire',
    title: '进山不带火',
    about: '介绍进入林区的防火要求，以及发现火情后的报警和避险方法。',
    cover: 'patrol',
    slides: [
      ['forest', '进山先登记，火种留卡点', '进入林区要配合检查，把打火机、火柴留在卡点。'],
      ['nofire', '不吸烟、不烧荒、不烧纸', '林区和林缘不吸烟、不野炊，不烧地埂和秸秆。'],
      ['wildfire', '发现火情，拨打12119', '先撤到安全地带，再说清起火地点和火势。'],
      ['road', '避开下风口，不往山顶跑', '向侧风方向的道路、空地撤离，不要自行扑火。'],
    ],
  },
  insurance: {
    name: 'insurance',
    title: '居民医保这样缴',
    about: '介绍城乡居民医保的缴费渠道、家人代缴和异地就医备案。',
    cover: 'terraces',
    slides: [
      ['clinic', '一年一缴，看病有保障', '请在集中缴费期内缴费，错过可能有待遇等待期。'],
      ['pay', '手机能缴，家人能代缴', '通过税务部门的官方渠道缴费，先核对姓名和参保地。'],
      ['counter', '不会操作，到服务站办', '带上身份证或社保卡，请代办员协助，留好缴费凭证。'],
      ['city', '跨省看病，先备案', '在国家医保服务平台备案，到联网定点医院直接结算。'],
    ],
  },
  pass: {
    name: 'pass',
    title: '带着活动证去务工',
    about: '介绍流动党员外出登记、领取电子活动证和在流入地报到的步骤。',
    cover: 'tea',
    slides: [
      ['road', '外出之前，告诉党支部', '登记外出地点和联系方式，支部会安排专人联系。'],
      ['pass', '在手机上领取电子活动证', '活动证保存在手机里，没有网络也能出示。'],
      ['city', '到了流入地，就近报到', '向当地党组织出示活动证，就近参加组织生活。'],
      ['classroom', '参加活动，两地都有记录', '参加情况同步给家乡支部，不用再开证明。'],
    ],
  },
} as const satisfies Record<string, DemoFilm>
