/** Personnel vocabulary shared by the contract and the procedure definitions. Intranet only. */
import { vocabulary } from '../vocabulary.ts'

/** Levels of office (职务层次), highest first. Source: 公务员法 18. */
export const levels = vocabulary({
  BUREAU_CHIEF: { zh: '厅局级正职', en: 'Bureau, chief' },
  BUREAU_DEPUTY: { zh: '厅局级副职', en: 'Bureau, deputy' },
  COUNTY_CHIEF: { zh: '县处级正职', en: 'County, chief' },
  COUNTY_DEPUTY: { zh: '县处级副职', en: 'County, deputy' },
  TOWNSHIP_CHIEF: { zh: '乡科级正职', en: 'Township, chief' },
  TOWNSHIP_DEPUTY: { zh: '乡科级副职', en: 'Township, deputy' },
  STAFF: { zh: '非领导职务', en: 'Non-leadership' },
})

export const unitKinds = vocabulary({
  PARTY: { zh: '党委机关', en: 'Party body' },
  GOVERNMENT: { zh: '政府机关', en: 'Government body' },
  TOWNSHIP: { zh: '乡镇（街道）', en: 'Township' },
  INSTITUTION: { zh: '事业单位', en: 'Public institution' },
})

export const sexes = vocabulary({ MALE: { zh: '男', en: 'Male' }, FEMALE: { zh: '女', en: 'Female' } })

/** The sections of a file. Access is granted per section. */
export const parts = vocabulary({
  BASIC: { zh: '基本情况', en: 'Basic information' },
  CAREER: { zh: '任职和职级', en: 'Positions and grades' },
  EDUCATION: { zh: '学历学位', en: 'Education' },
  CONDUCT: { zh: '考核和奖惩', en: 'Assessments, rewards, sanctions' },
  FAMILY: { zh: '家庭和社会关系', en: 'Family' },
  ABROAD: { zh: '出国（境）', en: 'Travel abroad' },
  ARCHIVE: { zh: '档案材料', en: 'Archive' },
  SEALED: { zh: '谈话、信访和监督', en: 'Interviews, complaints and supervision' },
})
export type Part = (typeof parts)[number]

export const factKinds = vocabulary({
  PARTICULARS: { zh: '基本情况', en: 'Basic information' },
  OFFICE: { zh: '任职', en: 'Position' },
  GRADE: { zh: '职级', en: 'Grade' },
  REGISTRATION: { zh: '公务员登记', en: 'Civil servant registration' },
  EDUCATION: { zh: '学历学位', en: 'Education' },
  ASSESSMENT: { zh: '考核', en: 'Assessment' },
  REWARD: { zh: '奖励', en: 'Reward' },
  SANCTION: { zh: '处分', en: 'Sanction' },
  KIN: { zh: '家庭成员', en: 'Relative' },
  TRAVEL: { zh: '出国（境）', en: 'Travel abroad' },
  CERTIFICATE: { zh: '出国（境）证件', en: 'Travel document' },
  TALK: { zh: '谈话', en: 'Interview' },
  LETTER: { zh: '信访和监督', en: 'Complaint or supervision' },
})
export type FactKind = (typeof factKinds)[number]

export const partOf: Readonly<Record<FactKind, Part>> = {
  PARTICULARS: 'BASIC',
  OFFICE: 'CAREER',
  GRADE: 'CAREER',
  REGISTRATION: 'CAREER',
  EDUCATION: 'EDUCATION',
  ASSESSMENT: 'CONDUCT',
  REWARD: 'CONDUCT',
  SANCTION: 'CONDUCT',
  KIN: 'FAMILY',
  TRAVEL: 'ABROAD',
  CERTIFICATE: 'ABROAD',
  TALK: 'SEALED',
  LETTER: 'SEALED',
}

/** Permitted purposes for reading a file. Source: 干部人事档案工作条例 31. */
export const purposes = vocabulary({
  KEEPING: { zh: '档案维护和审核', en: 'File maintenance and review' },
  APPOINTMENT: { zh: '考察和任免', en: 'Vetting and appointment' },
  GRADE: { zh: '考核和职级', en: 'Assessment and grades' },
  ABROAD: { zh: '出国（境）审批', en: 'Travel approval' },
})
export type Purpose = (typeof purposes)[number]

/**
 * The sections that each purpose may read, and the fields (`KIND.question`) that stay hidden in them. No purpose includes the sealed
 * section.
 */
export const opens: Readonly<Record<Purpose, { parts: readonly Part[]; without: readonly string[] }>> = {
  KEEPING: { parts: ['BASIC', 'CAREER', 'EDUCATION', 'CONDUCT', 'FAMILY', 'ABROAD', 'ARCHIVE'], without: [] },
  APPOINTMENT: { parts: ['BASIC', 'CAREER', 'EDUCATION', 'CONDUCT', 'FAMILY', 'ARCHIVE'], without: [] },
  GRADE: { parts: ['BASIC', 'CAREER', 'EDUCATION', 'CONDUCT'], without: ['PARTICULARS.health', 'SANCTION.reason'] },
  ABROAD: { parts: ['BASIC', 'CAREER', 'FAMILY', 'ABROAD'], without: ['PARTICULARS.health', 'KIN.bornOn', 'KIN.politics'] },
}

export const openingKinds = vocabulary({
  AGREED: { zh: '双人复核', en: 'Two-person approval' },
  EMERGENCY: { zh: '紧急开启', en: 'Emergency access' },
})
