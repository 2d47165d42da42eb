/** Derives a party organisation's kind, sector and alternative names from its name. */
import type { sectors } from '#contract/directory/organisations'
import type { Kind } from '#modules/directory/organisations'
import { compact } from '../spreadsheet/cells.ts'

export type Sector = (typeof sectors)[number]

/** Returns the name without 中共 and with its everyday ending: 中共某村支部委员会 becomes 某村党支部. */
export const everydayName = (name: string): string =>
  name
    .replace(/^(中共|中国共产党)(?=.)/, '')
    .replace(/党?总支部?委员会$/, '党总支')
    .replace(/党?支部委员会$/, '党支部')
    .replace(/(?<=[省州市县区旗盟])(?<!社区|园区|开发区|新区|景区|矿区|校区|片区|超市)委员会$/, '委')
    .replace(/党?工作委员会$/, '党工委')
    .replace(/党?委员会$/, '党委')

/** Returns a lookup key that is the same for the full and the everyday form of a name. */
export const nameKey = (name: string): string => everydayName(compact(name)).replace(/党?(总支|支部|工委|委)部?$/, '$1')

/** Checks whether a name or key is only the word for a kind, so that it names nothing. */
export const isKindOnly = (name: string): boolean => /^党?(总支|支部|工委|委|组|小组|委组织部)?$/.test(name)

const kindPatterns: readonly (readonly [RegExp, Kind])[] = [
  [/党小组$/, 'GROUP'],
  [/流动党员.*(支部|总支|委)$/, 'FLOATING_ORG'],
  [/临时党?支部$/, 'TEMP_BRANCH'],
  [/联合党?支部$/, 'JOINT_BRANCH'],
  [/总支部?$/, 'GENERAL_BRANCH'],
  [/支部$/, 'BRANCH'],
  [/工委$/, 'WORK_COMMITTEE'],
  [/党组$/, 'PARTY_GROUP'],
  [/组织部$/, 'ORG_DEPT'],
  [/[省州市县区旗盟]委$/, 'LOCAL_COMMITTEE'],
  [/(党|[乡镇])委$/, 'GRASSROOTS_COMMITTEE'],
]

/** Guesses the kind from the name. @returns null when the name does not end in the word for a kind */
export function guessKind(name: string): Kind | null {
  const everyday = everydayName(compact(name).replace(/\([^()]*\)$/, ''))
  return kindPatterns.find(([pattern]) => pattern.test(everyday))?.[1] ?? null
}

/** The first match wins: a village's school is a school. Whether a company is state-owned cannot be told from its name. */
const sectorPatterns: readonly (readonly [RegExp, Sector])[] = [
  [/学校|小学|中学|中心校|幼儿园|大学|学院/, 'SCHOOL'],
  [/医院|卫生院|卫生服务|研究[所院]/, 'OTHER_INST'],
  [/协会|商会|学会|事务所/, 'SOCIAL_ORG'],
  [/公司|集团|银行|信用社|联社|合作社|厂(党|支部|总支)/, 'OTHER'],
  [/机关|局|办公室|法院|检察院|派出所|组织部/, 'GOV'],
  [/社区/, 'COMMUNITY'],
  [/([乡镇]|街道|苏木)党?工?委$|[省州市县区旗盟]委$/, 'GOV'],
  [/村|嘎查/, 'RURAL'],
]

/**
 * Guesses the sector from the name. Falls back to the superior's sector, except under a government committee, which has all sectors
 * below it.
 */
export function guessSector(name: string, superior: Sector): Sector {
  const everyday = everydayName(name)
  const guessed = sectorPatterns.find(([pattern]) => pattern.test(everyday))?.[1]
  if (guessed === 'OTHER' && (superior === 'SOE' || superior === 'PRIVATE')) return superior
  return guessed ?? (superior === 'GOV' ? 'OTHER' : superior)
}
