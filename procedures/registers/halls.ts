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
    heads: {
      words: { zh: '一次最多接待多少人？', en: 'For how many people at a time?' },
      short: { zh: '一次最多', en: 'At a time' },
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
