/** Converts between a form and the text of its `.lrmx` elements, whose names are in pinyin. */
import { normalizeName, parseDate } from '#modules/administration/imports'
import { isDay } from '#rules'
import { normalizeCadreName } from '../relatives.ts'
import { parseCareer, parseMonth } from './career.ts'
import { type ApprovalForm, formatCareerPeriod, isMonth, type Schooling } from './content.ts'

/** Text by element name. The relatives are one text, with a line for each and `|` between its fields. */
export type Elements = Readonly<Record<string, string>>

/** The fields of a relative, in the order of their line. */
export const relativeElements = ['ChengWei', 'XingMing', 'ChuShengRiQi', 'ZhengZhiMianMao', 'GongZuoDanWeiJiZhiWu'] as const

export const formatRelatives = (relatives: readonly (readonly string[])[]): string =>
  relatives.map((fields) => fields.map((text) => text.replaceAll('|', '｜').replaceAll(/\s*\n\s*/g, ' ')).join('|')).join('\n')

export const parseRelatives = (text: string): string[][] =>
  text
    .split('\n')
    .map((line) => line.split('|').map((field) => field.trim()))
    // The editor saves its empty rows too.
    .filter((fields) => fields.some(Boolean))

const compactMonth = (month: string): string => (isMonth(month) ? month.replace('-', '') : month)

const schoolingElements = (name: string, { education, degree, school, degreeSchool }: Schooling): Elements => ({
  [`${name}_XueLi`]: education,
  [`${name}_XueWei`]: degree,
  [`${name}_XueLi_BiYeYuanXiaoXi`]: school,
  [`${name}_XueWei_BiYeYuanXiaoXi`]: degreeSchool,
})

/** Returns the elements of a form in the editor's order, without the photo. */
export function toElements(form: ApprovalForm): Elements {
  const day = form.filledOn.replaceAll('-', '')
  return {
    XingMing: form.name,
    XingBie: form.sex,
    ChuShengNianYue: compactMonth(form.bornIn),
    MinZu: form.ethnicity,
    JiGuan: form.nativePlace,
    ChuShengDi: form.birthplace,
    RuDangShiJian: compactMonth(form.joinedPartyIn),
    CanJiaGongZuoShiJian: compactMonth(form.beganWorkIn),
    JianKangZhuangKuang: form.health,
    ZhuanYeJiShuZhiWu: form.professionalTitle,
    ShuXiZhuanYeYouHeZhuanChang: form.speciality,
    ...schoolingElements('QuanRiZhiJiaoYu', form.fullTime),
    ...schoolingElements('ZaiZhiJiaoYu', form.inService),
    XianRenZhiWu: form.holds,
    NiRenZhiWu: form.toHold,
    NiMianZhiWu: form.toLeave,
    JianLi: form.career.map((line) => `${formatCareerPeriod(line).padEnd(16)}  ${line.text}`).join('\n'),
    JiangChengQingKuang: form.rewards,
    NianDuKaoHeJieGuo: form.assessments,
    RenMianLiYou: form.reason,
    JiaTingChengYuan: formatRelatives(form.kin.map((one) => [one.relation, one.name, compactMonth(one.bornIn), one.politics, one.work])),
    ChengBaoDanWei: form.submittedBy,
    JiSuanNianLingShiJian: day,
    TianBiaoShiJian: day,
    TianBiaoRen: form.filledBy,
    ShenFenZheng: form.identityNumber ?? '',
    Version: '3.2.1.16',
  }
}

/** Reads a form from its elements. @param today the default for a form without a date */
export function fromElements(elements: Elements, today: string): ApprovalForm {
  const text = (name: string) => elements[name] ?? ''
  const schooling = (name: string) => ({
    education: text(`${name}_XueLi`),
    degree: text(`${name}_XueWei`),
    school: text(`${name}_XueLi_BiYeYuanXiaoXi`),
    degreeSchool: text(`${name}_XueWei_BiYeYuanXiaoXi`),
  })
  const filledOn = parseDate(text('TianBiaoShiJian')) ?? ''
  return {
    name: normalizeName(normalizeCadreName(text('XingMing'))),
    sex: text('XingBie'),
    bornIn: parseMonth(text('ChuShengNianYue')),
    ethnicity: text('MinZu'),
    nativePlace: text('JiGuan'),
    birthplace: text('ChuShengDi'),
    joinedPartyIn: parseMonth(text('RuDangShiJian')),
    beganWorkIn: parseMonth(text('CanJiaGongZuoShiJian')),
    health: text('JianKangZhuangKuang'),
    professionalTitle: text('ZhuanYeJiShuZhiWu'),
    speciality: text('ShuXiZhuanYeYouHeZhuanChang'),
    fullTime: schooling('QuanRiZhiJiaoYu'),
    inService: schooling('ZaiZhiJiaoYu'),
    holds: text('XianRenZhiWu'),
    toHold: text('NiRenZhiWu'),
    toLeave: text('NiMianZhiWu'),
    career: parseCareer(text('JianLi')),
    rewards: text('JiangChengQingKuang'),
    assessments: text('NianDuKaoHeJieGuo'),
    reason: text('RenMianLiYou'),
    kin: parseRelatives(text('JiaTingChengYuan')).map(([relation = '', name = '', born = '', politics = '', work = '']) => ({
      relation,
      name: normalizeName(normalizeCadreName(name)),
      bornIn: parseMonth(born),
      politics,
      work,
    })),
    submittedBy: text('ChengBaoDanWei'),
    approval: '',
    administration: '',
    filledBy: text('TianBiaoRen'),
    filledOn: isDay(filledOn) ? filledOn : today,
    ...(text('ShenFenZheng') !== '' && { identityNumber: text('ShenFenZheng') }),
  }
}
