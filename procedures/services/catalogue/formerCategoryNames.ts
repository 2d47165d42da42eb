import type { categories } from './categories.ts'

/** Category names in workbooks that release 0.2.0 exported. Imports still accept them. */
export const formerCategoryNames: Record<string, (typeof categories)[number]> = {
  生孩子: 'BIRTH',
  养孩子: 'CHILDCARE',
  结婚离婚: 'MARRIAGE',
  户口: 'HOUSEHOLD',
  找工作: 'JOBS',
  讨薪维权: 'LABOUR_RIGHTS',
  看病报销: 'MEDICAL_BILLS',
  行医开诊所: 'CLINICS',
  残疾人: 'DISABILITY',
  上学转学: 'SCHOOL',
  当老师和办学: 'TEACHING',
  山林: 'FOREST',
  种地补贴: 'FARM_SUBSIDIES',
  养猪养牛养鸡: 'LIVESTOCK',
  个体户: 'SHOPS',
  办公司: 'COMPANIES',
  卖烟卖药: 'LICENSED_GOODS',
  调解纠纷: 'DISPUTES',
}
