/**
 * Generates a branch's demo members. None can be a real person: identity numbers have the birth year 1900, and phone numbers begin with
 * 100.
 */
import type { z } from 'zod'
import type { MemberInput } from '#contract/directory/members'
import { demoId } from '#modules/directory/organisations'
import { addDays, addYears, checkCharacter, SeededRandom, nationalDefault, rule } from '#rules'
import { borderVillage, borderVillageName, floatingMembers, branchLeaders } from './namedPeople.ts'
import { randomName, randomEthnicity } from './names.ts'
import type { Gender, DemoProfile } from './profile.ts'

export interface DemoMember extends Omit<
  z.output<typeof MemberInput>,
  'groupId' | 'version' | 'landline' | 'monthOnlyDates' | 'reason' | 'sharesPhone'
> {
  id: string
  rightsSuspendedUntil: string | null
  branchSince: string
}

export interface DemoBranch {
  id: string
  name: string
  county: string
  establishedOn: string
}

/** The number of full members from which a branch has a committee. */
const committeeThreshold = () => Number(rule('ORG-COMMITTEE-MIN', nationalDefault).params['min'])

type BranchSetting = 'village' | 'community' | 'highway' | 'away'

const occupations: Readonly<Record<BranchSetting, string>> = {
  village: '务农 务农 务农 护林员 村医 养殖户 橡胶种植 茶叶种植 村民小组长 退役军人 乡村教师 村委会委员 务工',
  community: '社区工作者 网格员 个体经营 教师 物业服务 企业职工 医护人员 楼栋长',
  highway: '养路工 养路工 工程师 路政服务 桥隧养护 机械操作 办公室 财务',
  away: '建筑 物流 餐饮 装修 家政服务',
}

/** 小学, 初中, 高中, 中专, 大专, 本科, 研究生 (GB/T 4658). */
const educationCodes: Readonly<Record<BranchSetting, string>> = {
  village: '81 71 71 71 61 61 41 31 21',
  community: '71 61 41 31 31 21 21 14',
  highway: '61 41 31 31 21 21 14',
  away: '71 61 41',
}

const settingOf = (name: string): BranchSetting =>
  name.includes('公路') ? 'highway' : name.includes('流动') ? 'away' : name.includes('村') ? 'village' : 'community'

/** Picks a branch size. A few branches are too small or too large, to trigger threshold warnings. */
function randomBranchSize(random: SeededRandom): number {
  const roll = random.below(1000)
  if (roll < 12) return 2
  if (roll < 90) return 3 + random.below(4)
  if (roll < 105) return 51 + random.below(8)
  return 9 + random.below(22)
}

/** Returns the `n`-th fake identity number: the province's region code, a birth date in 1900 and a valid check character. */
export function fakeIdentityNumber(n: number, gender: Gender): string {
  const day = addDays('1900-01-02', n % 364).replaceAll('-', '')
  const digits = `530000${day}${String(100 + 2 * Math.floor(n / 364) + (gender === '1' ? 1 : 0)).padStart(3, '0')}`
  return digits + checkCharacter(digits)
}

/** Generates a branch's members, committee members first. `numberFrom` is the running count across the demo, which keeps numbers unique. */
export function generateBranchMembers(branch: DemoBranch, numberFrom: number, today: string): DemoMember[] {
  if (branch.name === borderVillageName) return borderVillage.map((known, n) => toDemoMember(branch, n, numberFrom, today, known))
  const random = new SeededRandom(branch.id)
  const size = branch.name.includes('流动') ? 5 : randomBranchSize(random)
  const people = Array.from({ length: size }, (_, n) => randomProfile(branch, n, size, random, today))
  const leaders = branchLeaders[branch.name] ?? []
  const guests = floatingMembers.branch === branch.name ? floatingMembers.members : []
  return [...leaders, ...people.slice(leaders.length), ...guests].map((person, n) => toDemoMember(branch, n, numberFrom, today, person))
}

const twoDigits = (n: number) => String(n).padStart(2, '0')

function randomProfile(branch: DemoBranch, n: number, size: number, random: SeededRandom, today: string): DemoProfile {
  const work = settingOf(branch.name)
  const gender: Gender = random.permille(640) ? '1' : '2'
  const ethnicity = randomEthnicity(branch.county, random)
  const leads = n < committeeThreshold()
  const year = Number(today.slice(0, 4))
  const age = leads ? 30 + random.below(28) : 22 + random.below(work === 'highway' ? 40 : 58)
  const bornOn = `${year - age - 1}-${twoDigits(1 + random.below(12))}-${twoDigits(1 + random.below(28))}`
  const waitedYears = random.below(18)
  // Wraps around for the young, who would otherwise all have joined in one year.
  const joinedAt = 19 + (19 + waitedYears < age ? waitedYears : waitedYears % (age - 20))
  const profile: DemoProfile = {
    name: randomName(ethnicity, gender, random),
    gender,
    ethnicity,
    bornOn,
    work: age < 60 ? random.of(occupations[work].split(' ')) : work === 'village' ? '务农' : '退休',
    education: random.of(educationCodes[work].split(' ')),
    joinedOn: `${year - age - 1 + joinedAt}-${random.of(['05', '06', '07', '11', '12'])}-${twoDigits(1 + random.below(28))}`,
  }
  if (leads) return profile
  const isLast = n === size - 1
  if (isLast && random.permille(330)) return { ...profile, ...newcomer(random, today, year) }
  if (isLast && random.permille(180)) return { ...profile, ...newcomer(random, today, year), stage: 'ACTIVIST' }
  return { ...profile, ...randomStatus(random, today) }
}

/** Admitted within the last year, and young. */
function newcomer(random: SeededRandom, today: string, year: number): Pick<DemoProfile, 'stage' | 'joinedOn' | 'bornOn'> {
  return {
    stage: 'PROBATIONARY',
    joinedOn: addDays(today, -20 - random.below(320)),
    bornOn: `${year - 22 - random.below(12)}-03-${twoDigits(1 + random.below(28))}`,
  }
}

/** Picks a status: a few members work away, fewer are out of contact, and very few have suspended voting rights. */
function randomStatus(random: SeededRandom, today: string): Partial<DemoProfile> {
  const roll = random.below(1000)
  if (roll < 70)
    return {
      mobility: 'FLOW_OUT',
      flowDestination: random.of(['昆明市官渡区', '昆明市西山区', '广东省东莞市', '浙江省义乌市', '玉溪市红塔区', '广东省深圳市']),
    }
  if (roll < 72) return { mobility: 'ABROAD' }
  if (roll < 75) return { lostContactSince: addDays(today, -40 - random.below(100)) }
  if (roll < 77) return { lostContactSince: addDays(today, -400 - random.below(200)), membership: 'SUSPENDED' }
  if (roll < 79) return { rightsSuspendedUntil: addDays(today, 30 + random.below(300)) }
  return {}
}

function toDemoMember(branch: DemoBranch, n: number, numberFrom: number, today: string, profile: DemoProfile): DemoMember {
  const { gender, joinedOn, stage = 'FULL', lostContactSince = null } = profile
  const number = numberFrom + n
  const isMember = stage !== 'ACTIVIST'
  const fullMemberOn = stage === 'FULL' ? addYears(joinedOn, 1) : null
  return {
    id: demoId('member', branch.id, String(n)),
    phone: `100${String(number).padStart(8, '0')}`,
    membership: isMember ? 'NORMAL' : 'NONE',
    mobility: 'RESIDENT',
    flowDestination: '',
    rightsSuspendedUntil: null,
    ...profile,
    stage,
    identityNumber: fakeIdentityNumber(number, gender),
    joinedOn: isMember ? joinedOn : null,
    fullMemberOn: fullMemberOn !== null && fullMemberOn > today ? today : fullMemberOn,
    address: `${branch.name.replace(/(第[一二三四五六])?党(支部|总支)$/, '')}${1 + ((number * 7) % 180)}号`,
    contact: lostContactSince === null ? 'IN_CONTACT' : 'LOST_CONTACT',
    lostContactSince,
    branchSince: !isMember ? addDays(today, -60) : joinedOn > branch.establishedOn ? joinedOn : branch.establishedOn,
  }
}
