/** Languages of lessons and films in Yunnan, as BCP 47 tags. Wa and Dai use the tag of their most spoken variety. */
export const languages = {
  zh: { zh: '汉语', en: 'Chinese' },
  ii: { zh: '彝语', en: 'Yi' },
  hni: { zh: '哈尼语', en: 'Hani' },
  bca: { zh: '白语', en: 'Bai' },
  tdd: { zh: '傣语', en: 'Dai' },
  za: { zh: '壮语', en: 'Zhuang' },
  hmn: { zh: '苗语', en: 'Miao' },
  lis: { zh: '傈僳语', en: 'Lisu' },
  lhu: { zh: '拉祜语', en: 'Lahu' },
  prk: { zh: '佤语', en: 'Wa' },
  nxq: { zh: '纳西语', en: 'Naxi' },
  kac: { zh: '景颇语', en: 'Jingpo' },
  bo: { zh: '藏语', en: 'Tibetan' },
  duu: { zh: '独龙语', en: 'Derung' },
} as const
