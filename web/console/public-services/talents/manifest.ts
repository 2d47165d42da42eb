import type { FunctionComponent } from 'react'
import { areas } from '../../ui/areas.ts'
import { committees, departments } from '../../ui/audience.ts'
import { defineFeature } from '../../ui/feature.ts'

const loadCaseList = async (): Promise<FunctionComponent> => (await import('../../core/cases/WorkAreaPage.tsx')).CaseListPage
const loadRegister = (code: string) => async (): Promise<FunctionComponent> =>
  (await import('../../directory/registers/Registers.tsx')).createRegisterPage(code)

export const talents = defineFeature({
  pages: {
    talentOverview: {
      title: { zh: '人才概览', en: 'Talent overview' },
      keywords: 'rencaigailan rcgl',
      area: areas.talent,
      order: 2,
      audiences: ['region'],
      path: '/talent-overview',
      needs: ['keep:register'],
      load: async () => (await import('./TalentOverviewPage.tsx')).TalentOverviewPage,
    },
    talentPool: {
      title: { zh: '人才库', en: 'Talent pool' },
      keywords: 'rencaiku rck',
      area: areas.talent,
      order: 4,
      audiences: ['region'],
      path: '/talent-pool',
      needs: ['keep:register'],
      load: loadRegister('talents'),
    },
    programmeApplications: {
      title: { zh: '申报审核', en: 'Applications' },
      keywords: 'rencaixiangmu rcxm 人才项目',
      area: areas.talent,
      order: 11,
      audiences: ['region'],
      path: '/programme-applications',
      needs: ['take:case'],
      load: loadCaseList,
    },
    talentProgrammes: {
      title: { zh: '项目设置', en: 'Programmes' },
      keywords: 'xiangmushezhi xmsz 人才项目',
      area: areas.talent,
      order: 12,
      audiences: ['region'],
      path: '/talent-programmes',
      needs: ['keep:register'],
      load: loadRegister('talent-programmes'),
    },
    talentNeeds: {
      title: { zh: '人才需求', en: 'Talent needs' },
      keywords: 'rencaixuqiu rcxq',
      area: areas.talent,
      order: 13,
      audiences: [...committees, ...departments],
      path: '/talent-needs',
      needs: ['take:case'],
      load: loadCaseList,
    },
    expertVisits: {
      title: { zh: '专家服务', en: 'Expert visits' },
      keywords: 'zhuanjiafuwu zjfw',
      area: areas.talent,
      order: 14,
      audiences: ['region'],
      path: '/expert-visits',
      needs: ['take:case'],
      load: loadCaseList,
    },
  },
})
