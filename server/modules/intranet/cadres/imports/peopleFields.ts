/** The columns of a roster of cadres or civil servants. The table that is built from `.lrmx` forms has the same ones, and some more. */
import type { ImportField } from '#modules/administration/imports'
import { dayOf } from '#rules'
import { grades } from '#rules/grades'
import { levelNames } from './positionsFormat.ts'

/** `element` names the column's `.lrmx` element. */
export type PersonField = ImportField & { element?: string }

const field = (
  key: string,
  element: string,
  zh: string,
  en: string,
  synonyms: string[] = [],
  more: Partial<ImportField> = {},
): PersonField => ({
  key,
  heading: { zh, en },
  synonyms,
  ...(element !== '' && { element }),
  asShown: more.options === undefined && more.sensitive === undefined,
  ...more,
})
const month = { asShown: false, hint: { zh: '如1985.03或1985-03-12', en: 'Such as 1985.03 or 1985-03-12' } }

export const personFields: readonly PersonField[] = [
  field('name', 'XingMing', '姓名', 'Name', ['干部姓名'], { required: true }),
  field('unit', '', '单位', 'Unit', ['工作单位', '所在单位', '单位名称', '现工作单位'], {
    hint: { zh: '与编制职数中的单位名称一致', en: 'As in the table of units and positions' },
  }),
  field(
    'post',
    'XianRenZhiWu',
    '现任职务',
    'Current post',
    ['职务', '单位及职务', '工作单位及职务', '现工作单位及职务', '现任职务职级', '职务职级'],
    {
      hint: { zh: '如“党组成员、副局长”，可含单位名称和职级', en: 'Such as 党组成员、副局长; it may include the unit and the grade' },
    },
  ),
  field('sex', 'XingBie', '性别', 'Sex', [], { options: ['男', '女'] }),
  field('bornOn', 'ChuShengNianYue', '出生年月', 'Date of birth', ['出生日期', '出生时间'], month),
  field('ethnicity', 'MinZu', '民族', 'Ethnicity', [], { hint: { zh: '新建档案时必填', en: 'Required for a new file' } }),
  field('identityNumber', 'ShenFenZheng', '身份证号', 'Identity number', ['身份证号码', '公民身份号码', '身份证'], { sensitive: true }),
  field('level', '', '职务层次', 'Level', ['职务级别', '级别', '现职务层次'], { options: levelNames }),
  field('postSince', '', '任现职时间', 'In post since', ['任职时间', '现职时间', '任现职务时间'], {
    ...month,
    whenAbsent: { zh: '任职年限按简历计算，没有简历的暂不计算', en: 'years in post come from the career, if there is one' },
  }),
  field('levelSince', '', '任现职务层次时间', 'At this level since', ['任同级时间', '任同级职务时间', '任现级别时间', '任现级时间'], month),
  field('grade', '', '职级', 'Grade', ['现职级', '现任职级'], { options: Object.values(grades).map(({ zh }) => zh) }),
  field('gradeSince', '', '任现职级时间', 'In this grade since', ['职级时间', '任职级时间'], month),
  field('status', '', '人员身份', 'Staff category', ['身份', '编制类型', '编制性质', '人员类别', '是否公务员'], {
    options: ['公务员', '参公', '事业', '工勤'],
  }),
  field('way', '', '进入方式', 'Entry route', ['来源'], { options: ['录用', '调任', '转任', '其他'] }),
  field('registeredOn', '', '公务员登记时间', 'Registered on', ['登记时间', '录用时间', '进入本单位时间'], month),
  field('nativePlace', 'JiGuan', '籍贯', 'Native place'),
  field('birthPlace', 'ChuShengDi', '出生地', 'Place of birth'),
  field('joinedOn', 'RuDangShiJian', '入党时间', 'Joined the party', ['入党年月', '入党日期'], month),
  field('politics', '', '政治面貌', 'Political status', ['党派']),
  field('workingSince', 'CanJiaGongZuoShiJian', '参加工作时间', 'First employed', ['参工时间', '工作时间', '参加工作年月'], month),
  field('health', 'JianKangZhuangKuang', '健康状况', 'Health'),
  field('professionalTitle', 'ZhuanYeJiShuZhiWu', '专业技术职务', 'Professional title', ['职称']),
  field('expertise', 'ShuXiZhuanYeYouHeZhuanChang', '熟悉专业有何专长', 'Expertise', ['专长', '熟悉专业']),
  field('education', 'QuanRiZhiJiaoYu_XueLi', '全日制学历', 'Full-time education', [
    '全日制学历学位',
    '全日制教育学历',
    '全日制教育学历学位',
    '全日制教育',
    '学历',
    '学历学位',
    '文化程度',
    '最高学历',
  ]),
  field('degree', 'QuanRiZhiJiaoYu_XueWei', '全日制学位', 'Full-time degree', ['全日制教育学位', '学位']),
  field('school', 'QuanRiZhiJiaoYu_XueLi_BiYeYuanXiaoXi', '全日制毕业院校及专业', 'Full-time school and subject', [
    '全日制教育毕业院校系及专业',
    '全日制教育毕业院校及专业',
    '全日制毕业院校',
    '毕业院校系及专业',
    '毕业院校及专业',
    '毕业院校',
    '毕业学校',
  ]),
  field('major', '', '全日制专业', 'Full-time subject', ['专业', '所学专业']),
  field('degreeSchool', 'QuanRiZhiJiaoYu_XueWei_BiYeYuanXiaoXi', '全日制学位授予院校及专业', 'School and subject of the full-time degree'),
  field('laterEducation', 'ZaiZhiJiaoYu_XueLi', '在职学历', 'In-service education', [
    '在职学历学位',
    '在职教育学历',
    '在职教育学历学位',
    '在职教育',
  ]),
  field('laterDegree', 'ZaiZhiJiaoYu_XueWei', '在职学位', 'In-service degree', ['在职教育学位']),
  field('laterSchool', 'ZaiZhiJiaoYu_XueLi_BiYeYuanXiaoXi', '在职毕业院校及专业', 'In-service school and subject', [
    '在职教育毕业院校系及专业',
    '在职教育毕业院校及专业',
    '在职毕业院校',
  ]),
  field('laterDegreeSchool', 'ZaiZhiJiaoYu_XueWei_BiYeYuanXiaoXi', '在职学位授予院校及专业', 'School and subject of the in-service degree'),
  field('career', 'JianLi', '简历', 'Career', ['工作简历', '主要经历', '个人简历', '工作经历'], {
    hint: { zh: '每段一行，如“2015.03--2020.06 某镇副镇长”', en: 'One line per entry, such as 2015.03--2020.06 某镇副镇长' },
  }),
  field('rewards', 'JiangChengQingKuang', '奖惩情况', 'Rewards and sanctions', ['奖惩', '奖惩记录', '处分情况', '受处分情况']),
  field(
    'assessments',
    'NianDuKaoHeJieGuo',
    '年度考核结果',
    'Annual assessments',
    ['年度考核', '近三年考核结果', '近三年年度考核结果', '年度考核情况', '考核结果'],
    {
      hint: { zh: '如“2024年优秀，2025年称职”', en: 'Such as 2024年优秀，2025年称职' },
    },
  ),
]

/** Lists a column for the assessment of this year and of each of the five before it. The template has none of them. */
export function listAssessmentFields(): PersonField[] {
  const thisYear = Number(dayOf(new Date()).slice(0, 4))
  const names = ['考核', '考核结果', '考核等次', '考核情况']
    .flatMap((name) => [name, `年度${name}`])
    .concat('近三年考核结果', '近三年年度考核结果')
  return Array.from({ length: 6 }, (_, n) => {
    const year = thisYear - 5 + n
    const synonyms = [`${year}`, `${year}年`, `${year}年度`].flatMap((when) =>
      names.flatMap((name) => [when + name, name + when, `${name}(${when})`]),
    )
    return field(`assessment${year}`, '', `${year}年度考核`, `Assessment for ${year}`, synonyms, { generated: true })
  })
}

export const formFields: readonly PersonField[] = [
  field('file', '', '文件', 'File'),
  ...personFields,
  field('family', 'JiaTingChengYuan', '家庭成员', 'Family', [], {
    hint: { zh: '每人一行：称谓|姓名|出生年月|政治面貌|工作单位及职务', en: 'One line each: relation|name|birth|politics|work' },
  }),
  field('toHold', 'NiRenZhiWu', '拟任职务', 'Proposed post'),
  field('toLeave', 'NiMianZhiWu', '拟免职务', 'Post to vacate'),
  field('reason', 'RenMianLiYou', '任免理由', 'Grounds'),
  field('submittedBy', 'ChengBaoDanWei', '呈报单位', 'Submitted by'),
  field('filledBy', 'TianBiaoRen', '填表人', 'Filled in by'),
  field('filledOn', 'TianBiaoShiJian', '填表时间', 'Filled in on', [], month),
  field('photo', '', '照片', 'Photo'),
  field('otherElements', '', '其他内容', 'Other elements'),
  field('damage', '', '文件问题', 'Problem with the file'),
]

/** The text of the cell `photo` for a photo that cannot be read. Otherwise it has the number of the staged photo. */
export const unreadablePhoto = '无法读取'
