import { expertFields } from '#contract/appraisal/panels'
import { register } from '../engine/register.ts'

export const experts = register({
  code: 'experts',
  words: { zh: '专家', en: 'Experts' },
  about: {
    zh: '登记评审、考核、论证专家及回避单位。',
    en: 'Review and assessment experts and their conflicts of interest.',
  },
  keptBy: 'party',
  fields: {
    name: { words: { zh: '姓名', en: 'Name' }, type: 'text', listed: true },
    member: {
      words: { zh: '是哪位党员？选了才能邀请他参加考核。', en: 'Which member is it? Only then can they be invited to assess.' },
      short: { zh: '对应党员', en: 'Member' },
      type: 'member',
      optional: true,
    },
    unit: {
      words: { zh: '在哪里工作？', en: 'Where do they work?' },
      short: { zh: '单位及职务', en: 'Unit and office' },
      type: 'text',
      listed: true,
    },
    field: {
      words: { zh: '熟悉哪些方面？', en: 'What do they know?' },
      short: { zh: '专长', en: 'Knows' },
      type: 'some of',
      listed: true,
      options: expertFields.words,
    },
    avoids: {
      words: { zh: '应当回避哪些单位？', en: 'On which units must they not decide?' },
      short: { zh: '回避单位', en: 'Stays out of' },
      type: 'text',
      optional: true,
      listed: true,
    },
  },
})
