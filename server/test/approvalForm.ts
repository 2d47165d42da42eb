/** Test data for the approval form (干部任免审批表): a typical form, and one with the longest realistic content. */
import sharp from 'sharp'
import type { ApprovalForm } from '#modules/intranet/cadres'

export const watermark = '杨丽华 金平县委组织部 2026-03-02 09:30 第12号'

/** The fields of the 干部任免审批表, in order. */
export const fieldsInOrder = (
  '姓名 性别 出生年月（岁） 民族 籍贯 出生地 入党时间 参加工作时间 健康状况 专业技术职务 熟悉专业有何专长 学历学位 全日制教育 毕业院校系及专业 在职教育 毕业院校系及专业 ' +
  '现任职务 拟任职务 拟免职务 简历 奖惩情况 年度考核结果 任免理由 家庭主要成员及重要社会关系 称谓 姓名 年龄 政治面貌 工作单位及职务 呈报单位 审批机关意见 行政机关任免意见 填表人'
).split(' ')

/** Lists the fields that are missing from the text or out of order. */
export function findMisplacedFields(text: string): string[] {
  let at = 0
  return fieldsInOrder.filter((field) => {
    const found = text.indexOf(field, at)
    if (found >= 0) at = found + field.length
    return found < 0
  })
}

export const createPortrait = (): Promise<Buffer> =>
  sharp({ create: { width: 413, height: 579, channels: 3, background: '#7aa7d0' } })
    .jpeg()
    .toBuffer()

export const typicalForm: ApprovalForm = {
  name: '李文海',
  sex: '男',
  bornIn: '1975-03',
  ethnicity: '哈尼族',
  nativePlace: '云南金平',
  birthplace: '云南金平',
  joinedPartyIn: '1999-06',
  beganWorkIn: '1997-08',
  health: '健康',
  professionalTitle: '农艺师',
  speciality: '农业农村工作',
  fullTime: { education: '大学', degree: '农学学士', school: '云南农业大学农学系农学专业', degreeSchool: '' },
  inService: { education: '省委党校研究生', degree: '', school: '云南省委党校经济管理专业', degreeSchool: '' },
  holds: '金平县金水河镇党委副书记、镇长',
  toHold: '金平县农业农村局党组书记、局长',
  toLeave: '金平县金水河镇党委副书记、镇长',
  career: [
    { from: '1993-09', until: '1997-07', text: '云南农业大学农学系农学专业学习' },
    { from: '1997-08', until: '2008-04', text: '金平县勐拉乡农技站技术员、站长' },
    { from: '2008-04', until: '2021-06', text: '金平县勐拉镇副镇长' },
    { from: '', until: '', text: '（其间：2012.09--2015.07在云南省委党校经济管理专业学习）' },
    { from: '2021-06', until: '', text: '金平县金水河镇党委副书记、镇长' },
  ],
  rewards: '2021年6月被红河州委评为优秀共产党员。',
  assessments: '2023年称职，2024年优秀，2025年称职。',
  reason: '工作需要。',
  kin: [
    { relation: '妻子', name: '白玉兰', bornIn: '1977-11', politics: '中共党员', work: '金平县第一小学教师' },
    { relation: '父亲', name: '李正福', bornIn: '1948-02', politics: '群众', work: '金平县勐拉镇农民（已故）' },
  ],
  submittedBy: '中共金平县委组织部',
  approval: '',
  administration: '',
  filledBy: '杨丽华',
  filledOn: '2026-03-02',
}

const longUnit = '红河哈尼族彝族自治州金平苗族瑶族傣族自治县人力资源和社会保障局'

export const fullForm: ApprovalForm = {
  ...typicalForm,
  name: '阿卜杜热合曼·买买提艾力',
  nativePlace: '新疆克孜勒苏柯尔克孜自治州阿克陶',
  speciality: '农业农村、边境管理、财政金融和 GIS 测绘工作',
  fullTime: {
    education: '研究生',
    degree: '管理学硕士',
    school: '中国农业大学经济管理学院农林经济管理系农业经济管理专业',
    degreeSchool: '中央民族大学管理学院公共管理专业',
  },
  holds: `${longUnit}党组书记、局长，县委组织部副部长（兼），县公务员局局长（兼），一级主任科员`,
  toHold: `${longUnit}党组书记、局长，四级调研员`,
  career: Array.from({ length: 30 }, (_, i) => ({
    from: `${1995 + i}-07`,
    until: i === 29 ? '' : `${1996 + i}-07`,
    text: `${longUnit}第${i + 1}股股长${i % 6 === 0 ? '（其间：挂职任上海市长宁区发展和改革委员会综合规划科副科长，参加省委党校中青年干部培训班学习）' : ''}`,
  })),
  rewards: '2021年6月被红河哈尼族彝族自治州委员会、州人民政府评为脱贫攻坚先进个人，记三等功一次；'.repeat(8),
  reason: '该同志政治素质好，熟悉边疆民族地区情况，组织协调能力较强，作风务实，群众认可。'.repeat(5),
  kin: Array.from({ length: 10 }, (_, i) => ({
    relation: i === 0 ? '妻子' : '配偶的姐姐',
    name: `古丽娜尔·艾力${'甲乙丙丁戊己庚辛壬癸'[i]}`,
    bornIn: `${1960 + i}-05`,
    politics: '中共预备党员',
    work: `${longUnit}社会保险中心副主任（已退休）`,
  })),
  approval: '经2026年3月2日县委常委会会议研究，同意任免。',
  administration: '按有关法律规定办理。',
}
