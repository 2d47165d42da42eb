/** Console groups, fields and forms shared by the community procedures. */
import type { Field, Form } from '../engine/procedure.ts'

export const coBuildingGroup = { area: 'governance', group: { zh: '吹哨报到与共建共驻', en: 'Joint response and partnerships' } } as const
export const residentGroup = {
  area: 'governance',
  group: { zh: '议事与志愿服务', en: 'Consultation and volunteering' },
  local: true,
} as const

export const communityField = {
  words: { zh: '哪个社区或村？', en: 'Which community or village?' },
  short: { zh: '社区', en: 'Community' },
  type: 'entry',
  among: { found: 'communities' },
  listed: true,
} as const satisfies Field

/** Needs and resources use the same categories, so that they can be matched. */
export const helpCategories = {
  REPAIR: { zh: '维修施工', en: 'Repairs' },
  CLEANING: { zh: '环境卫生', en: 'Cleaning' },
  CARE: { zh: '照顾老小', en: 'Care for old and young' },
  HEALTH: { zh: '看病义诊', en: 'Health' },
  ADVICE: { zh: '讲课咨询', en: 'Teaching and advice' },
  SPACE: { zh: '场地车位', en: 'Rooms and parking' },
  GOODS: { zh: '资金物资', en: 'Money and goods' },
}
export const helpTimeSlots = {
  WORKDAY: { zh: '工作日白天', en: 'Working days' },
  EVENING: { zh: '晚上', en: 'Evenings' },
  WEEKEND: { zh: '周末', en: 'Weekends' },
}

export const reasonForm = {
  reason: { words: { zh: '为什么？', en: 'Why?' }, short: { zh: '原因', en: 'Reason' }, type: 'text' },
} as const satisfies Form

export const planForm = {
  plan: {
    words: { zh: '打算怎么办？请写明措施和责任人', en: 'What will be done? State the actions and who is responsible' },
    short: { zh: '实施方案', en: 'Plan' },
    type: 'text',
  },
  dueOn: {
    words: { zh: '哪天办完？', en: 'When will it be completed?' },
    short: { zh: '计划完成日期', en: 'Target date' },
    type: 'day',
    lies: 'ahead',
  },
} as const satisfies Form

export const resultForm = {
  result: { words: { zh: '做了什么？', en: 'What was done?' }, short: { zh: '办理结果', en: 'Result' }, type: 'text' },
} as const satisfies Form

export const verdictForm = {
  solved: {
    words: { zh: '事情解决了吗？', en: 'Is it solved?' },
    short: { zh: '解决情况', en: 'Outcome' },
    type: 'one of',
    options: {
      YES: { zh: '已解决', en: 'Resolved' },
      PARTLY: { zh: '部分解决', en: 'Partly resolved' },
      NO: { zh: '未解决', en: 'Unresolved' },
    },
  },
  remark: {
    words: {
      zh: '居民怎么说？请写明居民反映的成效和不足',
      en: 'What do residents say? State the benefits and shortcomings that they report',
    },
    short: { zh: '评价意见', en: 'Comments' },
    type: 'text',
  },
} as const satisfies Form
