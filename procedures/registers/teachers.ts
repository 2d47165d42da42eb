import { languages } from '../engine/languages.ts'
import { register } from '../engine/register.ts'

/** Teachers serve by appointment (聘任制、动态管理). They are not scored or compared; feedback on a lesson stays with its class. */
export const teachers = register({
  code: 'teachers',
  words: { zh: '师资', en: 'Teachers' },
  about: {
    zh: '登记授课人员的讲授内容、语言和聘期，供培训和党课选用。',
    en: 'Teachers available for training and Party lectures.',
  },
  keptBy: 'party',
  offered: true,
  fields: {
    name: { words: { zh: '姓名', en: 'Name' }, type: 'text', listed: true },
    kind: {
      words: { zh: '是哪一类？', en: 'Of which kind?' },
      short: { zh: '类别', en: 'Kind' },
      type: 'one of',
      listed: true,
      options: {
        SCHOOL: { zh: '党校教师', en: 'Party school' },
        LEADER: { zh: '领导干部', en: 'Leading official' },
        EXAMPLE: { zh: '先进典型', en: 'Set an example' },
        EXPERT: { zh: '专家学者', en: 'Scholar or expert' },
        LOCAL: { zh: '乡土人才', en: 'Knows the land and its crafts' },
      },
    },
    unit: {
      words: { zh: '在哪里工作？', en: 'Where do they work?' },
      short: { zh: '单位及职务', en: 'Unit and office' },
      type: 'text',
      listed: true,
    },
    teaches: {
      words: { zh: '会讲什么？', en: 'What do they teach?' },
      short: { zh: '讲授内容', en: 'Teaches' },
      type: 'text',
      listed: true,
    },
    languages: {
      words: { zh: '能用哪些语言讲？', en: 'In which languages?' },
      short: { zh: '语言', en: 'Languages' },
      type: 'some of',
      optional: true,
      options: languages,
    },
  },
})
