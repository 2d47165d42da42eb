import { languages } from '../engine/languages.ts'
import { register } from '../engine/register.ts'
import { spot } from './spot.ts'

export const halls = register({
  code: 'halls',
  words: { zh: '展厅', en: 'Exhibition halls' },
  about: {
    zh: '登记展厅开放时间、接待人数和讲解语言。',
    en: 'Opening hours, capacity and tour languages of bookable halls.',
  },
  keptBy: 'party',
  offered: true,
  open: true,
  fields: {
    name: { words: { zh: '叫什么？', en: 'What is it called?' }, short: { zh: '名称', en: 'Name' }, type: 'text', listed: true },
    address: { words: { zh: '在哪里？', en: 'Where is it?' }, short: { zh: '地址', en: 'Address' }, type: 'text', listed: true },
    hours: { words: { zh: '什么时候开门？', en: 'When is it open?' }, short: { zh: '开放时间', en: 'Open' }, type: 'text', listed: true },
    closedWeekdays: {
      words: { zh: '每周哪天闭馆？不选的，以开放时间为准', en: 'On which weekdays is it closed? Leave empty to follow the opening hours' },
      short: { zh: '每周闭馆日', en: 'Closed on' },
      type: 'some of',
      options: {
        1: { zh: '周一', en: 'Monday' },
        2: { zh: '周二', en: 'Tuesday' },
        3: { zh: '周三', en: 'Wednesday' },
        4: { zh: '周四', en: 'Thursday' },
        5: { zh: '周五', en: 'Friday' },
        6: { zh: '周六', en: 'Saturday' },
        7: { zh: '周日', en: 'Sunday' },
      },
      optional: true,
    },
    closedFrom: {
      words: { zh: '临时闭馆从哪天起？', en: 'If it closes for a while: from which day?' },
      short: { zh: '临时闭馆', en: 'Closed from' },
      type: 'day',
      optional: true,
    },
    closedUntil: {
      words: { zh: '闭馆到哪天？只闭馆一天的不用填', en: 'Until which day? Leave empty for one day' },
      short: { zh: '闭馆至', en: 'Closed until' },
      type: 'day',
      optional: true,
      must: {
        hold: 'answers.closedFrom <= answers.closedUntil',
        says: { zh: '请先填写开始日期，结束日期不能早于开始日期', en: 'Enter a start date on or before the end date' },
      },
    },
    heads: {
      words: { zh: '一次最多接待多少人？', en: 'For how many people at a time?' },
      short: { zh: '接待上限', en: 'At a time' },
      type: 'number',
      between: [1, 10_000],
      listed: true,
    },
    languages: {
      words: { zh: '能用哪些语言讲解？', en: 'In which languages is it shown?' },
      short: { zh: '讲解语言', en: 'Languages' },
      type: 'some of',
      options: languages,
    },
    ramp: {
      words: { zh: '轮椅能进去吗？', en: 'Can a wheelchair get in?' },
      short: { zh: '无障碍通道', en: 'Step-free access' },
      type: 'yes/no',
    },
    spot,
  },
})
