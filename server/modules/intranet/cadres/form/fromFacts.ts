/** Builds the content of the approval form from the facts in a file. */
import { sexes } from '#contract/intranet/personnel'
import { factForms } from '#procedures/intranet'
import { addDays } from '#rules'
import type { Cadre, Fact } from '../file.ts'
import { type ApprovalForm, type CareerLine, formatCareerPeriod, type Schooling } from './content.ts'

/** The fields that come from the procedure, not from the file: the proposal, its submitter and the decision. */
export type Proposal = Partial<Pick<ApprovalForm, 'toHold' | 'toLeave' | 'reason' | 'submittedBy' | 'approval' | 'administration'>>

/** Returns a getter for a fact's answers as Chinese text. A missing answer is empty. */
export const factTextGetter =
  (fact: Pick<Fact, 'kind' | 'answers'> | undefined) =>
  (key: string): string => {
    const answer = (fact?.answers[key] ?? '') as string | number
    return (fact && factForms[fact.kind][key]?.options?.[answer]?.zh) ?? String(answer)
  }

const monthOf = (day: string | null) => day?.slice(0, 7) ?? ''
const formatChineseMonth = (day: string) => `${day.slice(0, 4)}年${Number(day.slice(5, 7))}月`

/**
 * Treats a registration as an office in its unit until the person holds a real one. A civil servant may have no office, for example after
 * an exchange (转任).
 */
export const registrationsAsOffices = (facts: readonly Fact[], units: readonly { id: string; name: string }[]): Fact[] =>
  facts.map((fact) => {
    const unit = fact.kind === 'REGISTRATION' && units.find(({ id }) => id === fact.unitId)
    const next = facts.find(({ kind, until }) => kind === 'OFFICE' && (until ?? fact.from) >= fact.from)
    if (!unit || (next !== undefined && next.from <= fact.from)) return fact
    const [until = null] = [fact.until ?? [], next ? addDays(next.from, -1) : []].flat().toSorted()
    return { ...fact, kind: 'OFFICE', until, answers: { title: `${unit.name}干部` } }
  })

/** @param file the file with its facts, oldest first; facts that start after `today` are ignored */
export function buildApprovalForm(
  file: Cadre & { facts: readonly Fact[] },
  today: string,
  filledBy: string,
  proposal: Proposal,
): ApprovalForm {
  const facts = file.facts.filter(({ from }) => from <= today)
  const factsOfKind = (kind: Fact['kind']) => facts.filter((fact) => fact.kind === kind)
  const isCurrent = ({ until }: Fact) => until === null || until >= today
  const particular = factTextGetter(factsOfKind('PARTICULARS').at(-1))
  const finished = factsOfKind('EDUCATION').filter(({ until }) => until === null || until <= today)
  const years = new Map(
    factsOfKind('ASSESSMENT').flatMap((fact) => (fact.answers['of'] === 'YEAR' ? [[factTextGetter(fact)('year'), fact] as const] : [])),
  )
  const assessed = [...years].toSorted(([a], [b]) => a.localeCompare(b)).slice(-3)
  return {
    name: file.name,
    sex: sexes.words[file.sex].zh,
    bornIn: monthOf(particular('bornOn')),
    ethnicity: particular('ethnicity'),
    nativePlace: particular('nativePlace'),
    birthplace: particular('birthPlace'),
    joinedPartyIn: monthOf(particular('joinedOn')),
    beganWorkIn: monthOf(particular('workingSince')),
    health: particular('health'),
    professionalTitle: particular('title'),
    speciality: particular('expertise'),
    fullTime: schoolingOf(finished, 'FULL_TIME'),
    inService: schoolingOf(finished, 'IN_SERVICE'),
    holds: [...factsOfKind('OFFICE').filter(isCurrent), ...factsOfKind('GRADE').filter(isCurrent).slice(-1)]
      .map((fact) => factTextGetter(fact)(fact.kind === 'GRADE' ? 'grade' : 'title'))
      .join('，'),
    toHold: '',
    toLeave: '',
    career: facts.flatMap(careerLinesOf),
    rewards: facts.flatMap(formatRewardOrSanction).join('') || '无',
    assessments: assessed.map(([year, fact]) => `${year}年年度考核${factTextGetter(fact)('outcome')}。`).join(''),
    reason: '',
    kin: factsOfKind('KIN')
      .filter(isCurrent)
      .map(factTextGetter)
      .map((answer) => ({
        relation: answer('relation'),
        name: answer('name'),
        bornIn: monthOf(answer('bornOn')),
        politics: answer('politics'),
        work: answer('work'),
      }))
      .toSorted((a, b) => relationOrder(a.relation) - relationOrder(b.relation) || a.bornIn.localeCompare(b.bornIn)),
    submittedBy: '',
    approval: '',
    administration: '',
    filledBy,
    filledOn: today,
    ...proposal,
  }
}

/** The form lists the spouse first, then children, then parents. */
const relationOrder = (relation: string) =>
  [/^(妻子?|丈夫|配偶)$/, /^(儿子|女儿|[长次][子女])$/, /^[父母]亲$/, /^/].findIndex((pattern) => pattern.test(relation))

/** Returns the latest education of this type (full-time or in-service), and the latest degree, which may be from another school. */
function schoolingOf(facts: readonly Fact[], way: string): Schooling {
  const all = facts.filter(({ answers }) => answers['way'] === way)
  const [last, degree] = [factTextGetter(all.at(-1)), factTextGetter(all.findLast(({ answers }) => answers['degree'] !== undefined))]
  const degreeSchool = degree('school') === last('school') ? '' : degree('school')
  return { education: last('education'), school: last('school'), degree: degree('degree'), degreeSchool }
}

function careerLinesOf(fact: Fact): CareerLine[] {
  const answer = factTextGetter(fact)
  const period = { from: monthOf(fact.from), until: monthOf(fact.until) }
  if (fact.kind === 'OFFICE') return [{ ...period, text: answer('title') }]
  if (fact.kind !== 'EDUCATION') return []
  const text = `${answer('school')}学习`
  if (fact.answers['way'] === 'FULL_TIME') return [{ ...period, text }]
  return [{ from: '', until: '', text: `（其间：${formatCareerPeriod({ ...period, text })}在${text}）` }]
}

function formatRewardOrSanction(fact: Fact): string[] {
  const answer = factTextGetter(fact)
  if (fact.kind === 'REWARD') return [`${formatChineseMonth(fact.from)}，经${answer('by')}批准，获${answer('name')}。`]
  return fact.kind === 'SANCTION' ? [`${formatChineseMonth(fact.from)}，经${answer('by')}批准，受${answer('sanction')}处分。`] : []
}
