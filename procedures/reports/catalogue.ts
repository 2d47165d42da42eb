/**
 * Report categories: events 事件 (E) and components 部件 (C), in the classes of GB/T 30428.2. E0101 to E0106 are sub-classes from the
 * standard. The other codes, all time limits and the default units are proposals, which each county adjusts in its routing rules
 * (routing.ts). Never remove a code.
 */
import { collectionLevels } from '#contract/administration/collectionTerms'
import type { LocalizedText } from '#rules'

/** The units that can handle a report: a county department (by matter), the township, or the village or community. */
export const handlingUnits = {
  URBAN: { zh: '城市管理局', en: 'Urban management' },
  HOUSING: { zh: '住房和城乡建设局', en: 'Housing and construction' },
  TRANSPORT: { zh: '交通运输局', en: 'Transport' },
  WATER: { zh: '水务局', en: 'Water' },
  ENVIRONMENT: { zh: '生态环境局', en: 'Environment' },
  LAND: { zh: '自然资源局', en: 'Natural resources' },
  POLICE: { zh: '公安局', en: 'Police' },
  MARKET: { zh: '市场监督管理局', en: 'Market supervision' },
  AGRICULTURE: { zh: '农业农村局', en: 'Agriculture and rural affairs' },
  EMERGENCY: { zh: '应急管理局', en: 'Emergency management' },
  TOWNSHIP: { zh: collectionLevels.words.TOWNSHIP.zh, en: 'Township' },
  VILLAGE: { zh: collectionLevels.words.VILLAGE.zh, en: 'Village or community' },
}
export type HandlingUnit = keyof typeof handlingUnits

/** Ownership (权属) of the land where the problem is. */
export const ownerships = {
  PUBLIC: { zh: '公共场所', en: 'Public space' },
  ESTATE: { zh: '物业小区', en: 'Managed estate' },
  HIGHWAY: { zh: '公路', en: 'Highway' },
  RIVER: { zh: '河道', en: 'River' },
  COLLECTIVE: { zh: '村集体', en: 'Village collective' },
}

/** Source: CJ/T 315-2009. */
export const timeUnits = {
  hours: { zh: '小时', en: 'hours' },
  workingHours: { zh: '个工作小时', en: 'working hours' },
  workingDays: { zh: '个工作日', en: 'working days' },
}

/** Category groups, keyed by the first three characters of a category code. */
export const categoryGroups: Readonly<Record<string, LocalizedText>> = {
  E01: { zh: '市容环境', en: 'Cleanliness' },
  E02: { zh: '宣传广告', en: 'Advertising' },
  E03: { zh: '施工管理', en: 'Building sites' },
  E04: { zh: '突发事件', en: 'Emergencies' },
  E05: { zh: '街面秩序', en: 'Street order' },
  C01: { zh: '公用设施', en: 'Utilities' },
  C02: { zh: '道路交通', en: 'Roads' },
  C03: { zh: '环卫设施', en: 'Bins and toilets' },
  C04: { zh: '园林绿化', en: 'Trees and parks' },
  E06: { zh: '其他', en: 'Other' },
}

export interface Category {
  code: string
  words: LocalizedText
  unit: HandlingUnit
  time: number
  timeIn: keyof typeof timeUnits
  /** The conditions for opening (立案条件) and closing (结案条件) a report. */
  opens: string
  closes: string
  /** Keywords that suggest this category. */
  signs: readonly string[]
}

const categoryTable = `
E0101 | 私搭乱建 | Illegal structure | URBAN 15 workingDays | 未经批准搭建 | 拆除或依法处理 | 违建 违章建筑 乱建 私搭 加盖 搭棚 彩钢 structure
E0102 | 暴露垃圾 | Dumped rubbish | URBAN 4 workingHours | 生活垃圾没有入桶 | 清除干净 | 垃圾 乱倒 乱扔 臭 苍蝇 rubbish garbage trash
E0103 | 积存渣土 | Rubble left lying | URBAN 3 workingDays | 渣土、大件废物成堆 | 清运完毕 | 渣土 建筑垃圾 装修垃圾 砖头 旧家具 床垫 rubble
E0104 | 道路不洁 | Dirty street | URBAN 4 workingHours | 路面有油污、泥浆、遗撒 | 路面干净 | 油污 泥浆 没人扫 路面脏 粪便 dirty
E0105 | 水域不洁 | Dirty water | WATER 2 workingDays | 水面有漂浮物或发黑发臭 | 打捞、治理完毕 | 河里 河道 水面 漂浮 死鱼 水沟 river
E0106 | 绿地脏乱 | Littered green | URBAN 1 workingDays | 绿地有杂物或被占用 | 恢复整洁 | 绿地 草坪 绿化带 花坛 杂草 lawn
E0121 | 排污、焚烧 | Fumes or sewage | ENVIRONMENT 3 workingDays | 违规排放或露天焚烧 | 停止并依法处理 | 排污 黑烟 焚烧 油烟 刺鼻 废水 smoke
E0201 | 小广告 | Fly-posting | URBAN 2 workingDays | 擅自张贴、涂写 | 清除干净 | 小广告 乱贴 涂鸦 乱画 graffiti
E0202 | 招牌破损 | Broken sign | URBAN 3 workingDays | 招牌破损或松动 | 修复或拆除 | 招牌 广告牌 横幅 billboard
E0301 | 施工扰民 | Noise or dust of a site | HOUSING 1 workingDays | 违规夜间施工或扬尘 | 停止并整改 | 施工 工地 扬尘 围挡 construction
E0401 | 路面塌陷、落石 | Subsidence or rockfall | TRANSPORT 2 hours | 危及通行 | 排除危险 | 塌陷 落石 塌方 rockfall
E0402 | 水管破裂 | Burst pipe | WATER 4 hours | 供水管漏水 | 修复供水 | 水管 爆管 漏水 停水 pipe
E0403 | 积水、污水外溢 | Flooded or blocked drain | HOUSING 4 hours | 积水或污水影响通行 | 排水通畅 | 积水 下水道 污水 化粪池 drain
E0404 | 消防通道被堵 | Blocked fire lane | EMERGENCY 4 hours | 通道被占或违规充电 | 隐患消除 | 消防通道 飞线 安全出口
E0501 | 占道经营 | Stalls in the way | URBAN 4 workingHours | 在划定区域外占道 | 恢复通行 | 占道 摆摊 摊贩 stall
E0502 | 车辆乱停 | Bad parking | POLICE 4 workingHours | 停车妨碍通行 | 车辆移走 | 乱停 违停 僵尸车 停车 parking
E0503 | 噪声扰民 | Noise | POLICE 1 workingDays | 生活、经营噪声扰民 | 噪声停止 | 噪音 噪声 太吵 音响 广场舞 noise
E0504 | 流浪犬 | Stray dogs | POLICE 2 workingDays | 犬只无人看管 | 收容或管住 | 流浪狗 流浪犬 不牵绳 野狗 dog
C0101 | 井盖缺损 | Manhole cover | HOUSING 2 hours | 缺失、破损或移位 | 补齐修好 | 井盖 窨井 箅子 manhole
C0102 | 路灯不亮 | Street light | HOUSING 3 workingDays | 不亮或灯杆损坏 | 恢复照明 | 路灯 灯不亮 灯杆 太黑 light
C0103 | 线缆垂落 | Hanging cable | HOUSING 1 workingDays | 线缆垂落或线杆倾斜 | 整理牢固 | 电线 线缆 光缆 电杆 cable
C0201 | 路面破损 | Pothole | HOUSING 7 workingDays | 有坑洞或地砖松动 | 修补平整 | 坑 地砖 路烂 路面破 盲道 pothole
C0202 | 交通设施损坏 | Traffic light or barrier | POLICE 2 workingDays | 信号灯、护栏、标志损坏 | 恢复使用 | 红绿灯 信号灯 护栏 斑马线 barrier
C0301 | 垃圾桶、公厕 | Bin or public toilet | URBAN 2 workingDays | 损坏或不能使用 | 恢复使用 | 垃圾桶坏 果皮箱 公厕 厕所 toilet
C0401 | 树木、座椅、健身器材 | Tree, bench or playground | URBAN 3 workingDays | 倒伏、遮挡或损坏 | 修整完毕 | 树枝 树倒 枯树 座椅 健身器材 tree bench
E0699 | 其他问题 | Other issue | TOWNSHIP 5 workingDays | 属于公共事务 | 办结并答复 | 说不清
`

export const categories: readonly Category[] = categoryTable
  .trim()
  .split('\n')
  .map((line) => {
    const [code = '', zh = '', en = '', defaults = '', opens = '', closes = '', signs = ''] = line.split(' | ')
    const [unit, time, timeIn] = defaults.split(' ') as [HandlingUnit, string, Category['timeIn']]
    return { code, words: { zh, en }, unit, time: Number(time), timeIn, opens, closes, signs: signs.split(' ') }
  })

/** The fallback category. It cannot be disabled. */
export const fallbackCategoryCode = 'E0699'
/** A pseudo-category for complaints about a person, which use a separate procedure (complaint.ts). */
export const personComplaintCode = 'PERSON'

export const categoryOf = (code: string): Category => categories.find((each) => each.code === code) ?? categoryOf(fallbackCategoryCode)
