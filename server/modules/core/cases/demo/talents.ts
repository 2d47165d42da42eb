/** Demo talent programme (兴滇英才) applications at different stages in three counties, and one objection. */
import { agencyId } from '#modules/directory/agencies'
import { checkCharacter } from '#rules'
import { type DemoCase, demoCaseId } from './demoCase.ts'

/** Builds a fictitious person whose identity number has a valid check character. */
const person = (name: string, n: number) => {
  const digits = `53000019000103${String(n).padStart(3, '0')}`
  return { name, identityNumber: `${digits}${checkCharacter(digits)}`, phone: '' }
}
const employerAt = (area: string, matter: string, name: string) => {
  const id = agencyId(area, matter)
  return { entryId: id, name, organisationId: id }
}

let sequence = 0
const application = (
  area: string,
  daysAgo: number,
  [name, programme, office, work]: readonly [name: string, programme: string, office: string, work: string],
  employer: ReturnType<typeof employerAt>,
  ...steps: DemoCase['steps']
): DemoCase => {
  sequence += 1
  const answers = { person: person(name, sequence), civil: false, programme, line: `${name}，${office}`, employer, work }
  return { procedure: 'talent', at: agencyId(area, 'LABOUR'), area, steps: [['open', 'applicant', '', daysAgo, answers], ...steps] }
}

/** Builds the steps up to the expert review. */
const stepsUntilReview = (daysAgo: number): DemoCase['steps'] => [
  ['recommend', 'employer', '', daysAgo, { recommendation: '情况属实，是单位的骨干。', three: false }],
  ['accept', 'county', '', daysAgo - 4],
  ['forward', 'prefecture', '', daysAgo - 9],
]

const province = agencyId('530000000000', 'LABOUR')
const teacher = {
  entryId: demoCaseId('talent', agencyId('530602000000', 'LABOUR')),
  name: '马志远，昭阳区乡村中学数学教师',
  organisationId: province,
}

export const talentCases: readonly DemoCase[] = [
  application(
    '532530000000',
    2,
    ['普春梅', 'CRAFT', '金平县残疾人康复中心康复技师', '带出6名村级康复员，给120多名残疾人做过上门康复'],
    employerAt('532530000000', 'DISABILITY', '金平县残疾人联合会'),
  ),
  application(
    '530602000000',
    70,
    ['马志远', 'TEACHER', '昭阳区乡村中学数学教师', '在乡村教了21年，编的教案全区在用'],
    employerAt('530602000000', 'EDUCATION', '昭阳区教育体育局'),
    ...stepsUntilReview(66),
    ['choose', 'province', '', 3],
    ['publish', 'province', '', 2],
  ),
  application(
    '532301000000',
    100,
    ['起云珍', 'CULTURE', '楚雄市彝绣传承人', '整理了300多种纹样，教会了400多名绣娘'],
    employerAt('532301000000', 'CIVIL_AFFAIRS', '楚雄市民政局'),
    ...stepsUntilReview(95),
    ['choose', 'province', '', 41],
    ['publish', 'province', '', 40],
    ['noticeEnds', 'machine', '', 32],
    ['award', 'head', '', 25, { decision: '省委人才工作领导小组会议纪要' }],
    ['sign', 'employer', '', 20],
  ),
  {
    procedure: 'talent-objection',
    at: province,
    steps: [['open', 'objector', '', 1, { notice: teacher, text: '听说他前年借调到了区教研室，请核实是不是还在上课。' }]],
  },
]
