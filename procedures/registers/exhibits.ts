import { register } from '../engine/register.ts'

export const exhibits = register({
  code: 'exhibits',
  words: { zh: '展品', en: 'Exhibits' },
  about: {
    zh: '登记展品及说明，观众可扫码查看或收听。',
    en: 'Exhibits and descriptions. Visitors scan a code to read or listen.',
  },
  keptBy: 'party',
  offered: true,
  open: true,
  fields: {
    name: { words: { zh: '叫什么？', en: 'What is it called?' }, short: { zh: '名称', en: 'Name' }, type: 'text', listed: true },
    place: {
      words: { zh: '在展厅的哪个展区？', en: 'In which part of the hall?' },
      short: { zh: '展区', en: 'Part' },
      type: 'text',
      listed: true,
    },
    from: {
      words: { zh: '是什么时候的？', en: 'From which time?' },
      short: { zh: '年代', en: 'Time' },
      type: 'text',
      optional: true,
      listed: true,
    },
    text: { words: { zh: '给参观的人讲什么？', en: 'What are visitors told?' }, short: { zh: '说明', en: 'Text' }, type: 'text' },
  },
})
