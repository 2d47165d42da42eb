/** 职级 of 综合管理类, from the highest down. Source: 公务员法 Art.19. */
export const grades = {
  INSPECTOR_1: { zh: '一级巡视员', en: 'Inspector, first grade' },
  INSPECTOR_2: { zh: '二级巡视员', en: 'Inspector, second grade' },
  RESEARCHER_1: { zh: '一级调研员', en: 'Researcher, first grade' },
  RESEARCHER_2: { zh: '二级调研员', en: 'Researcher, second grade' },
  RESEARCHER_3: { zh: '三级调研员', en: 'Researcher, third grade' },
  RESEARCHER_4: { zh: '四级调研员', en: 'Researcher, fourth grade' },
  PRINCIPAL_1: { zh: '一级主任科员', en: 'Principal clerk, first grade' },
  PRINCIPAL_2: { zh: '二级主任科员', en: 'Principal clerk, second grade' },
  PRINCIPAL_3: { zh: '三级主任科员', en: 'Principal clerk, third grade' },
  PRINCIPAL_4: { zh: '四级主任科员', en: 'Principal clerk, fourth grade' },
  CLERK_1: { zh: '一级科员', en: 'Clerk, first grade' },
  CLERK_2: { zh: '二级科员', en: 'Clerk, second grade' },
} as const

export type Grade = keyof typeof grades
