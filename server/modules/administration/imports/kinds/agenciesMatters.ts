/** Recognises a department's matter from its name. */
import type { matters } from '#contract/directory/agencies'

type Matter = (typeof matters)[number]

/** Words in the names of departments. The first match counts: 退役军人事务局 before 人事, 医疗保障局 before 社会保障. */
const matterWords: readonly [Matter, RegExp][] = [
  ['DISCIPLINE', /纪委|监委|纪律检查/],
  ['VETERANS', /退役军人/],
  ['HEALTH_INSURANCE', /医疗保障|医保/],
  ['DISABILITY', /残疾人|残联/],
  ['CIVIL_AFFAIRS', /民政(?!府)/],
  ['LABOUR', /人力资源|人社|社会保障|社保|就业/],
  ['HEALTH', /卫生|卫健|卫计/],
  ['EDUCATION', /教育|教体/],
  ['HOUSING', /住房|住建|城乡建设/],
  ['AGRICULTURE', /农业|农牧/],
  ['LAND', /自然资源|国土|不动产/],
  ['POLICE', /公安|派出所/],
  ['JUSTICE', /司法/],
  ['MARKET', /市场监|市监/],
  ['FINANCE', /财政/],
  ['EMERGENCY', /应急/],
  ['URBAN', /城市管理|城管|综合(行政)?执法/],
  ['TRANSPORT', /交通/],
  ['WATER', /水务|水利/],
  ['ENVIRONMENT', /生态环境|环保|环境保护/],
  ['ANY', /政务服务|行政审批|(便民|为民|党群)服务/],
]

/** Returns the matter that a department's name suggests. */
export const guessMatter = (name: string): Matter | undefined => matterWords.find(([, words]) => words.test(name))?.[0]
