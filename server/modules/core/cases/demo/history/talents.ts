/** Demo history of the talent programme (兴滇英才). */
import { agencyId } from '#modules/directory/agencies'
import type { Node } from '#platform'
import { addDays } from '#rules'
import { type CaseScript, cycle, demoPerson, parseTable, placeChoice, toWeekday } from './script.ts'
import type { DemoVillage } from './spread.ts'

/** Programme, employer's matter and name, post and achievements. */
const talents = parseTable(`
DOCTOR | HEALTH | 卫生健康局 | 人民医院主任医师 | 牵头建设胸痛中心，培养基层医生40余名
TEACHER | EDUCATION | 教育体育局 | 第一中学高级教师 | 主持名师工作室，结对帮扶乡村学校8所
YOUNG | AGRICULTURE | 农业农村局 | 农技推广中心农艺师 | 推广绿色种植技术，带动600余户农户增收
CRAFT | LABOUR | 人力资源和社会保障局 | 技工学校高级技师 | 领办技能大师工作室，培养技能人才200余名`)

export function talentScripts({ code, countyName }: DemoVillage, n: number, today: string): CaseScript[] {
  const area = `${code.slice(0, 6)}000000`
  const isStaffed = area === '532530000000'
  return (isStaffed ? [200, 24, 9, 3] : [70 + n * 13]).flatMap((daysAgo, i) => {
    const [programme, matter, name, post, work] = cycle(talents, n + i)
    const on = toWeekday(addDays(today, -daysAgo))
    const person = demoPerson(700 + n * 5 + i, programme === 'YOUNG' ? 27 : 42, on)
    const employer = placeChoice({ id: agencyId(area, matter), name: `${countyName}${name}` })
    const application: CaseScript = {
      procedure: 'talent',
      area,
      on,
      answers: { person, civil: false, programme, line: `${person.name}，${countyName}${post}`, employer, work },
      steps: [
        ['recommend', 0, { recommendation: '申报材料属实，业绩突出，同意推荐。', three: false }],
        ['accept', 6],
        ['forward', 13],
        ['choose', 35],
        ['publish', 36],
        ['award', 58, { decision: '省委人才工作领导小组会议纪要' }],
        ['sign', 62],
      ],
    }
    const service: CaseScript = {
      procedure: 'talent-service',
      area,
      on: toWeekday(addDays(today, -4)),
      answers: { service: 'HEALTH', wish: '申请安排年度健康体检', person },
      steps: [['name', 1, { contact: '钱晓敏', telephone: '0870-0000164' }]],
    }
    return isStaffed && i === 0 ? [application, service] : [application]
  })
}

/** An application from the party school of a county's or province's committee, which recommends it as the employer. */
export function partySchoolScript(committee: Node, countyCode: string, n: number, today: string): CaseScript {
  const on = toWeekday(addDays(today, -8 - n))
  const person = demoPerson(660 + n, 42, on)
  const [line, work] = [`${person.name}，${committee.name}党校高级讲师`, '开发基层党务课程6门，送课下乡80余场']
  return {
    procedure: 'talent',
    area: `${countyCode}000000`,
    on,
    answers: { person, civil: false, programme: 'TEACHER', line, employer: placeChoice(committee), work },
    steps: [['recommend', 0, { recommendation: '申报材料属实，同意推荐。', three: false }]],
  }
}
