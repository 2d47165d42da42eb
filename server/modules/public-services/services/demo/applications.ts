/** Scripts of residents' applications for the demo history. */
import { type CaseScript, cycle, demoPerson, type DemoVillage, parseTable, type ScriptStep } from '#modules/core/cases'
import { getVisibleFields } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { addDays } from '#rules'

/** Item, relative frequency, the applicant's minimum age, and the amount granted in yuan. */
export const demoItems: readonly string[][] = parseTable(`
resident-health-insurance | 7 | 20
pension-life-check | 6 | 62
senior-card | 4 | 60
old-age-allowance | 4 | 80 | 50
contribution-proof | 3 | 30
social-card | 3 | 22
care-elsewhere | 3 | 48
identity-card-renewal | 3 | 26
residence-proof | 2 | 32
birth-notice | 2 | 24
sole-trader | 2 | 30
resident-pension-enrolment | 2 | 25
disability-subsidy | 2 | 45
soil-subsidy | 1 | 46 | 420
medical-assistance | 1 | 55 | 1860
rural-family-award | 1 | 60 | 960
housing-fund-rent | 1 | 26 | 9600
building-waste | 1 | 38
disaster-relief | 1 | 50 | 600`)

/** Each item as often as it is requested. */
export const weightedItems: readonly string[][] = demoItems.flatMap((item) => Array.from({ length: Number(item[1]) }, () => item))
/** Items that a prefecture or the province decides. */
export const higherItems: readonly string[][] = parseTable('work-capacity-appraisal | 1 | 40\nspecial-operations | 1 | 28')

const subsidySteps = (on: string): ScriptStep[] => [
  ['accept', 1],
  ['plan', 1, { visitOn: addDays(on, 7) }],
  ['visit', 7, { found: '经入户核查，情况属实。', fits: true }],
  ['opine', 9, {}, 'federation'],
  ['opine', 9, {}, 'civil'],
  ['grant', 11, { monthly: 10_000 }],
  ['pay', 15],
]

function reviewSteps(n: number, yuan: string | undefined): ScriptStep[] {
  const [reason, day] = ['经核查，申请人不符合规定的办理条件。', 1 + (n % 3)]
  if (n % 41 === 0)
    return [
      ['accept', 0],
      ['examine', day, { fits: false, view: reason }],
      ['refuse', day, { reason }],
    ]
  return [
    ['accept', n % 2],
    ['examine', day, { fits: true }],
    ['grant', day + (n % 2), yuan === undefined ? {} : { amount: Number(yuan) * 100 }],
  ]
}

export function applicationScript([code = '', , age, yuan]: string[], village: DemoVillage, on: string, n: number): CaseScript {
  const person = demoPerson(n, Number(age), on)
  const [area, account] = [village.code, `62300000000${10_000 + n}`]
  if (code === 'senior-card') return { procedure: code, area, on, answers: { person }, steps: [] }
  if (code === 'disability-subsidy')
    return { procedure: code, area, on, answers: { person, kinds: ['CARE'], grade: '2', account }, steps: subsidySteps(on) }
  const procedure = `service.${code}`
  const defined = findProcedure(procedure)
  const form = defined?.forms[defined.opens.form] ?? {}
  const [delivery] = Object.keys(form['delivery']?.options ?? {})
  const address = `${village.name}${1 + (n % 120)}号`
  const known: Record<string, unknown> = {
    applicant: person,
    account,
    delivery,
    site: address,
    premises: address,
    mu: 6,
    householdSize: 2 + (n % 4),
    plannedOn: addDays(on, 14),
    destination: cycle(['广东省东莞市', '浙江省金华市', '四川省成都市'], n),
    purpose: '子女入学',
    trade: '低压电工作业',
    businessName: `${village.countyName}${person.name.slice(1)}百货店`,
    goods: '日用百货零售',
    story: '农作物因灾减产，基本生活出现困难。',
  }
  const answers = Object.fromEntries(getVisibleFields(form, known).map(([key]) => [key, known[key]]))
  return { procedure, area, on, answers, steps: defined?.steps['issue'] === undefined ? reviewSteps(n, yuan) : [['issue', 0]] }
}
