import { register } from '../engine/register.ts'
import { telephone } from './telephone.ts'

export const grids = register({
  code: 'grids',
  words: { zh: '网格', en: 'Grids' },
  about: {
    zh: '网格划分、网格员及服务事项向社会公开。新增网格请在地图中绘制。',
    en: 'Grids, grid workers and their duties are public. Draw new grids on the map.',
  },
  keptBy: 'agencies',
  open: true,
  fields: {
    name: { words: { zh: '叫什么？', en: 'What is it called?' }, short: { zh: '名称', en: 'Name' }, type: 'text', listed: true },
    worker: { words: { zh: '网格员是谁？', en: 'Who is its worker?' }, short: { zh: '网格员', en: 'Worker' }, type: 'text', listed: true },
    phone: {
      words: { zh: '工作电话是多少？', en: 'What is their telephone at work?' },
      short: { zh: '电话', en: 'Telephone' },
      ...telephone,
    },
    supervision: {
      words: { zh: '监督电话是多少？', en: 'Which telephone takes complaints?' },
      short: { zh: '监督电话', en: 'Complaints' },
      ...telephone,
    },
    matters: { words: { zh: '管哪些事？', en: 'What does it look after?' }, short: { zh: '事项清单', en: 'Matters' }, type: 'text' },
    outline: {
      words: { zh: '边界在哪里？（可不填）', en: 'Where is its boundary? (optional)' },
      short: { zh: '边界', en: 'Boundary' },
      type: 'outline',
      optional: true,
    },
  },
})
