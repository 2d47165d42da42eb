/**
 * Checks an organisation's size, leadership and term on a given day. Findings are warnings or duties and never block an action. Approved
 * exceptions are marked.
 */
import { said as withSource } from '../cite.ts'
import { remindOn } from '../deadlines.ts'
import { count, type LocalizedText, type RuleContext } from '../rule.ts'

/** The fields of an organisation that the checks need. */
export interface Measured {
  county: string
  kind: string
  units: readonly unknown[]
  establishedOn: string
  term: { startOn: string; nominalEndOn: string; extendedTo: string | null; seats: readonly { role: string }[] } | null
}

export interface Headcount {
  /** 正式党员. */
  full: number
  /** 正式 and 预备党员. */
  all: number
}

export interface OrganisationFinding {
  ruleId: string
  severity: 'WARN' | 'DUTY'
  sentence: LocalizedText
  excepted: boolean
}

/** A finding with optional dates: action is needed from `since` and is due on `by`. */
export interface DatedFinding extends OrganisationFinding {
  since?: string
  by?: string
}

const branches = ['BRANCH', 'JOINT_BRANCH', 'FLOATING_ORG']
const elected = [...branches, 'GENERAL_BRANCH', 'GRASSROOTS_COMMITTEE']
/** Roles that show a committee exists. A branch without a committee has only a secretary and perhaps a deputy. */
export const committeeRoles: readonly string[] = ['组织委员', '宣传委员', '纪检委员', '委员']

/** Returns whether a 支部委员会 is in office. */
const hasCommittee = (term: Measured['term']): boolean => term !== null && term.seats.some(({ role }) => committeeRoles.includes(role))

/** Lists an organisation's findings. `exceptions` are the exceptions in force on that day. */
export function organisationFindings(
  organisation: Measured,
  counts: Headcount,
  exceptions: readonly { ruleId: string }[],
  today: string,
): OrganisationFinding[] {
  return datedFindings(organisation, counts, exceptions, today).map(({ ruleId, severity, sentence, excepted }) => ({
    ruleId,
    severity,
    sentence,
    excepted,
  }))
}

/** Like `organisationFindings`, with the dates needed to turn findings into duties. */
export function datedFindings(
  organisation: Measured,
  counts: Headcount,
  exceptions: readonly { ruleId: string }[],
  today: string,
): DatedFinding[] {
  const when = { on: today, at: organisation.county }
  const all = [
    ...size(organisation, counts, when),
    ...units(organisation, when),
    ...committee(organisation, counts, when),
    ...secretary(organisation, counts, when),
    ...termOfOffice(organisation, today),
  ]
  return all.map(({ said, ...found }) => {
    const excepted = exceptions.some(({ ruleId }) => ruleId === found.ruleId)
    const approved = excepted ? { zh: '（已经上级批准例外）', en: ' (excepted by the superior)' } : { zh: '', en: '' }
    const { sentence } = withSource(found.ruleId, when, { zh: `${said.zh}${approved.zh}`, en: `${said.en}${approved.en}` })
    return { ...found, sentence, excepted }
  })
}

interface Found {
  ruleId: string
  severity: 'WARN' | 'DUTY'
  said: LocalizedText
  since?: string
  by?: string
}

/** Returns whether a member-count threshold applies to this kind of organisation. Keep in step with `size` and `committee`. */
export const isSized = (kind: string): boolean => [...branches, 'GENERAL_BRANCH', 'GRASSROOTS_COMMITTEE'].includes(kind)

function size({ kind }: Measured, { full, all }: Headcount, when: RuleContext): Found[] {
  const found: Found[] = []
  if (branches.includes(kind)) {
    const least = count('ORG-BRANCH-MIN', 'min', when)
    if (full < least) {
      const zh = `有正式党员${full}人，少于${least}人，还差${least - full}人：应与邻近单位成立联合党支部或调整设置`
      found.push({
        ruleId: 'ORG-BRANCH-MIN',
        severity: 'DUTY',
        said: { zh, en: `${full} full members, ${least - full} fewer than the ${least} of a branch: join or regroup it` },
      })
    }
    const most = count('ORG-BRANCH-MAX', 'max', when)
    if (all > most) {
      const zh = `有党员${all}人，超过一般不超过的${most}人：可以拆分支部或报上级批准`
      found.push({
        ruleId: 'ORG-BRANCH-MAX',
        severity: 'DUTY',
        said: { zh, en: `${all} members, generally at most ${most}: split it, or ask for approval` },
      })
    }
  }
  if (kind === 'GENERAL_BRANCH') {
    const [least, most] = [count('ORG-GENERAL-BRANCH', 'min', when), count('ORG-GENERAL-BRANCH', 'max', when)]
    if (all < least || all > most) {
      const zh = `有党员${all}人，党总支一般为${least}至${most}人：请考虑调整设置或报上级批准`
      found.push({
        ruleId: 'ORG-GENERAL-BRANCH',
        severity: 'WARN',
        said: { zh, en: `${all} members; a general branch has ${least} to ${most}` },
      })
    }
  }
  if (kind === 'GRASSROOTS_COMMITTEE') {
    const least = count('ORG-COMMITTEE-100', 'min', when)
    if (all < least) {
      const zh = `有党员${all}人，设基层党委一般要${least}人：请核对，因工作需要设立的应有上级批准`
      found.push({
        ruleId: 'ORG-COMMITTEE-100',
        severity: 'WARN',
        said: { zh, en: `${all} members; a committee generally has ${least}, unless approved` },
      })
    }
  }
  return found
}

function units({ kind, units: covered }: Measured, when: RuleContext): Found[] {
  const most = count('ORG-JOINT-UNITS', 'maxUnits', when)
  if (kind !== 'JOINT_BRANCH' || covered.length <= most) return []
  const zh = `覆盖${covered.length}个单位，一般不超过${most}个：请考虑分设`
  return [
    {
      ruleId: 'ORG-JOINT-UNITS',
      severity: 'DUTY',
      said: { zh, en: `It covers ${covered.length} units, generally at most ${most}: consider dividing it` },
    },
  ]
}

function committee({ kind, term: current }: Measured, { full }: Headcount, when: RuleContext): Found[] {
  const least = count('ORG-COMMITTEE-MIN', 'min', when)
  if (!branches.includes(kind) || full < least || hasCommittee(current)) return []
  const zh = `有正式党员${full}人，达到${least}人，还没有支部委员会：应当选举产生支部委员会`
  return [
    {
      ruleId: 'ORG-COMMITTEE-MIN',
      severity: 'DUTY',
      said: { zh, en: `${full} full members, ${least} or more, and no committee yet: elect one` },
    },
  ]
}

/** Returns whether a branch has enough members to elect a secretary but has none. Source: ORG-NO-COMMITTEE. */
export const lacksSecretary = ({ kind, term: current }: Pick<Measured, 'kind' | 'term'>, { full }: Headcount, when: RuleContext): boolean =>
  branches.includes(kind) && full >= count('ORG-BRANCH-MIN', 'min', when) && current?.seats.some(({ role }) => role === '书记') !== true

function secretary(organisation: Measured, counts: Headcount, when: RuleContext): Found[] {
  if (!lacksSecretary(organisation, counts, when)) return []
  return [
    {
      ruleId: 'ORG-NO-COMMITTEE',
      severity: 'DUTY',
      said: { zh: '现在没有书记：应当选举或由上级指定书记', en: 'It has no secretary: elect one, or have one appointed' },
    },
  ]
}

function termOfOffice({ county, kind, term: current }: Measured, today: string): Found[] {
  if (!elected.includes(kind) || current === null) return []
  const end = current.extendedTo ?? current.nominalEndOn
  const from = remindOn(end, { on: today, at: county }).day
  if (today < from) return []
  const said =
    today > end
      ? {
          zh: `本届任期已于${end}届满：应当换届，延期须报上级批准`,
          en: `The term ended on ${end}: hold the election; an extension needs approval`,
        }
      : {
          zh: `本届任期至${end}届满，自${from}起提醒：请准备换届`,
          en: `The term ends on ${end} (reminded from ${from}): prepare the election`,
        }
  return [{ ruleId: 'ORG-TERM-REMIND', severity: 'DUTY', said, since: from, by: end }]
}
