/**
 * Checks an application against the conditions (受理条件) that its answers can decide. The limits are read from each condition's Chinese
 * text, so imported and amended items are checked too, and a check cannot differ from the published guide.
 */
import { addYears, type LocalizedText } from '#rules'
import { isPerson } from '../engine/person.ts'
import { say } from '../engine/procedure.ts'
import { formatLegalBasis } from './application.ts'
import type { Item } from './item.ts'

interface Application {
  /** The item's procedure code. */
  code: string
  /** May be incomplete. */
  answers: Readonly<Record<string, unknown>>
  /** Upper limits apply on this day, so that a slow office cannot make an applicant too old. */
  appliedOn: string
  /** Minimum ages apply on this day. */
  today: string
}

/** Matches only a whole clause: 孩子年满8周岁的 describes a situation and sets no limit. */
const ageClause = /^(申请人|收养人|孩子|子女|儿童|男方|女方)?(年满|未满|不满)(\d{1,3})周岁$/
const oneYearClause = /^在事故发生.*之日起一年内提出$/

/** Legal terms that imply an age. */
const impliedAges = [
  { term: /^属于.*的[^人]*老年人$/, means: '年满60周岁', source: '老年人权益保障法 2' },
  { term: /^在劳动年龄内$/, means: '年满16周岁', source: '劳动法 15' },
]

/** Returns the birthday of the person whom a clause names, if the answers give it. */
function findBirthday(subject: string, { applicant, spouse, childBorn }: Application['answers']): string | undefined {
  if (['孩子', '子女', '儿童'].includes(subject)) return isDay(childBorn) ? childBorn : undefined
  // The 17th digit of an identity number is odd for a man. Source: GB 11643-1999.
  const parity = ['女方', '男方'].indexOf(subject)
  const person =
    parity === -1 ? applicant : [applicant, spouse].filter(isPerson).find(({ identityNumber }) => Number(identityNumber[16]) % 2 === parity)
  const born = isPerson(person) && person.identityNumber.replace(/^\d{6}(\d{4})(\d\d)(\d\d)\w{4}$/, '$1-$2-$3')
  return isDay(born) ? born : undefined
}

const isDay = (value: unknown): value is string =>
  typeof value === 'string' && /^[12]\d{3}-/.test(value) && new Date(value).toJSON() === `${value}T00:00:00.000Z`

function isClauseUnmet(clause: string, { code, answers, appliedOn, today }: Application): boolean {
  const { happenedOn } = answers
  if (oneYearClause.test(clause)) return isDay(happenedOn) && addYears(happenedOn, 1) < appliedOn
  const [, subject, bound, years] = ageClause.exec(impliedAges.find(({ term }) => term.test(clause))?.means ?? clause) ?? []
  if (years === undefined) return false
  const isMinimum = bound === '年满'
  const born = findBirthday(subject ?? (!isMinimum && 'childName' in answers ? '孩子' : '申请人'), answers)
  if (born === undefined) return false
  const reachedOn = addYears(born, Number(years))
  // Parents enrol a child months before the school year starts.
  if (code === 'service.school-enrolment' && isMinimum && reachedOn <= `${today.slice(0, 4)}-08-31`) return false
  return isMinimum ? today < reachedOn : reachedOn <= appliedOn
}

/** Returns a warning for each condition that the answers contradict. A condition with an alternative or an exception is left to staff. */
export const listUnmetConditions = (conditions: Item['conditions'], application: Application): LocalizedText[] =>
  conditions.flatMap(({ says, basis }) => {
    const clauses = says.zh
      .normalize('NFKC')
      .replaceAll(/\s/g, '')
      .split(/[,;。]/)
    if (clauses.some((clause) => /^或|^但|除外|不受此限|放宽/.test(clause))) return []
    if (!clauses.some((clause) => isClauseUnmet(clause, application))) return []
    const law = formatLegalBasis(basis)
    return say(`申请信息不符合受理条件“${says.zh}”（${law.zh}）`, `The application does not meet the condition “${says.en}” (${law.en})`)
  })
