/** The levels and frequencies of a report request. Procedures import this file, so it has no schemas. */
import { vocabulary } from '../vocabulary.ts'

export const collectionLevels = vocabulary({
  PREFECTURE: { zh: '州（市）', en: 'Prefectures' },
  COUNTY: { zh: '县（市、区）', en: 'Counties' },
  TOWNSHIP: { zh: '乡镇（街道）', en: 'Townships' },
  VILLAGE: { zh: '村（社区）', en: 'Villages and communities' },
  BRANCH: { zh: '党支部', en: 'Branches' },
  DIRECT: { zh: '直属下级', en: 'Direct subordinates' },
})

export const collectionFrequencies = vocabulary({
  ONCE: { zh: '一次性', en: 'Once' },
  WEEK: { zh: '每周', en: 'Every week' },
  MONTH: { zh: '每月', en: 'Every month' },
  QUARTER: { zh: '每季度', en: 'Every quarter' },
  YEAR: { zh: '每年', en: 'Every year' },
})
