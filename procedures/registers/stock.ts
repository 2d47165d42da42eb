import { register } from '../engine/register.ts'

const amount = { type: 'number', between: [0, 100_000], listed: true } as const

export const stock = register({
  code: 'stock',
  words: { zh: '物资', en: 'Stock' },
  about: {
    zh: '登记应急物资和窗口耗材，在一张图上按所属单位显示，库存不足时在工作台提醒。',
    en: 'Emergency and counter supplies, shown on the command map. Low stock is flagged on the Workbench.',
  },
  keptBy: 'agencies',
  fields: {
    name: { words: { zh: '是什么？', en: 'What is it?' }, short: { zh: '名称', en: 'Name' }, type: 'text', listed: true },
    amount: { words: { zh: '现在还有多少？', en: 'How much is left?' }, short: { zh: '现有数量', en: 'Left' }, ...amount },
    least: {
      words: { zh: '少于多少就该补？', en: 'Below how much is more needed?' },
      short: { zh: '最低库存', en: 'At least' },
      ...amount,
    },
    unit: {
      words: { zh: '按什么数？如份、包、盒', en: 'Counted in what? Copies, reams, boxes' },
      short: { zh: '计量单位', en: 'Counted in' },
      type: 'text',
      listed: true,
    },
  },
})
