/**
 * Detects requests for data that the platform already has, by matching each requested item against known phrases. Only the wording is
 * compared. The request's approver judges the meaning (procedures/governance/infoRequest.ts).
 */
import type { Answers } from '#procedures'

const listPattern = '(人数|总数|数量?|名单|花?名册|台账|清单)'
const meetingPattern = '(三会一课|主题党日(活动)?|支部党员大会|党员大会|支委会|支部委员会|党小组会|党课|组织生活会)'

/** Patterns for each option of the field `known`. The first match wins. */
const knownDataPatterns = Object.entries({
  FLOATING: `(流动|流出|流入|外出(务工)?)党员${listPattern}?`,
  MEMBERS: `(正式|预备)?党员(${listPattern}|基本信息|信息)|多少名?党员`,
  ORGANISATIONS: `(党组织|党?支部|党总支)(${listPattern}|设置|班子(成员)?${listPattern}?)|党组织班子|班子成员${listPattern}?|支部书记名单`,
  DUTIES: `${meetingPattern}(完成|落实)(率|没有)?`,
  GATHERINGS: `${meetingPattern}(开展|召开)?(次数|场次|记录|签到|到会人数|参加人数|台账)?|开了哪些会|到了多少人|到会人数|会议记录`,
  STUDY: `(党员)?(集中|集体)?(学习|培训)?学时|(集中|集体)学习(次数|记录)?`,
  REGISTERS: `(便民)?(服务)?站点${listPattern}?|(活动)?场所${listPattern}?|活动室${listPattern}|设备${listPattern}|师资${listPattern}?`,
  CASES: `办件(量|${listPattern})|办结(率|数量?)|超期办?件${listPattern}?|办了多少事|超没超期`,
}).map(([kind, pattern]) => ({ kind, same: new RegExp(`^(${pattern})$`), alike: new RegExp(pattern) }))

/** Filler words that do not change what is requested. */
const fillerPrefix =
  /^(请|报送|上报|填报|报|提供|统计|汇总|[各本全每]个?(单位|县|乡镇|镇|乡|村|社区|党?支部(?=的|党员))|最新|现有|目前|[本今去上]个?(年度?|季度|月)|\d{4}年度?|有)+/
const fillerSuffix = /(情况|统计|汇总|明细|数据|一览|报?表|等)+$/
const stripFiller = (item: string) =>
  item
    .replaceAll(/[\s的]|^\(?\d+[.)]/g, '')
    .replace(fillerPrefix, '')
    .replace(fillerSuffix, '')

/**
 * Computes the answers of the comparison form. An item is `SAME` if it matches a phrase exactly, and `ALIKE` if it contains more, such as
 * 困难党员名单.
 */
export function matchExistingData(text: string): Answers {
  const items = text.normalize('NFKC').split(/[、,;:。?!\n和及与]/)
  for (const [match, test] of [
    ['SAME', 'same'],
    ['ALIKE', 'alike'],
  ] as const) {
    const hits = items.flatMap((item) => {
      const { kind } = knownDataPatterns.find((each) => each[test].test(stripFiller(item))) ?? {}
      return kind === undefined ? [] : [{ item: item.trim(), kind }]
    })
    if (hits.length > 0) return { match, items: hits.map(({ item }) => item).join('、'), found: [...new Set(hits.map(({ kind }) => kind))] }
  }
  return { match: 'NONE' }
}
