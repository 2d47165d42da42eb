/**
 * Life events (一件事): items from several departments, requested in one form and accepted once. Each item then becomes a separate case
 * with its own department, deadline and result. An item that needs another's result starts when that result is issued. Source:
 * 国办发〔2022〕32号.
 */
import type { LocalizedText } from '#rules'
import { type Form, type Procedure, say } from '../engine/procedure.ts'
import { remedies } from '../remedies.ts'
import { applicationForm, withInfantFields, intake } from './application.ts'
import { deliveries, type Item, type RequiredDocument } from './item.ts'

export interface LifeEventPart {
  item: Item
  /** Codes of the parts whose results it needs. */
  after: readonly string[]
}

export interface LifeEvent {
  /** For example, `life.birth`. */
  code: string
  /** Increases whenever one of its items gets a new version. */
  version: number
  from: string
  name: LocalizedText
  about: LocalizedText
  /** The active items, in dependency order. */
  parts: readonly LifeEventPart[]
}

export const lifeEvents: readonly (Pick<LifeEvent, 'code' | 'name' | 'about'> & { items: readonly string[] })[] = [
  {
    code: 'life.birth',
    name: say('出生一件事', 'Birth services'),
    about: say(
      '出生证明、户口登记、医保、社保卡和生育待遇，一表联办。',
      'Birth certificate, household registration, insurance, social security card and benefits in one form.',
    ),
    items: ['birth-certificate', 'birth-registration', 'child-insurance', 'child-social-card', 'maternity-benefit'],
  },
  {
    code: 'life.retirement',
    name: say('退休一件事', 'Retirement services'),
    about: say(
      '养老金、医保、公积金和独生子女父母奖励，一表联办。',
      'Pension, health insurance, housing fund and the award for an only child, in one form.',
    ),
    items: ['pension-claim', 'retiree-insurance', 'housing-fund-withdrawal', 'only-child-award'],
  },
  {
    code: 'life.death',
    name: say('身后一件事', 'Bereavement services'),
    about: say(
      '死亡证明、户口注销、丧葬补助和账户结清，一表联办。',
      'Death certificate, deregistration, funeral grant and account closure in one form.',
    ),
    items: ['death-certificate', 'household-cancellation', 'funeral-grant', 'insurance-account-closure'],
  },
]

/**
 * Finds each item's dependencies among the earlier items.
 * @param items in dependency order
 */
export const buildLifeEventParts = (items: readonly Item[]): LifeEventPart[] =>
  items.map((item, n) => ({
    item,
    after: items.slice(0, n).flatMap(({ code, result }) => (item.papers.some(({ key }) => key === result?.key) ? [code] : [])),
  }))

/**
 * Merges the items' required documents. A document is conditional only if it is conditional in every item that requests it. `issuedBy`
 * names the item in the list that issues it.
 */
export function mergeRequiredDocuments(items: readonly Item[]): (RequiredDocument & { issuedBy?: LocalizedText })[] {
  const all = items.flatMap(({ papers }) => papers)
  return all.flatMap((paper) => {
    const same = all.filter(({ key }) => key === paper.key)
    const requested = same.filter(({ heldBy }) => heldBy === undefined)
    if (paper !== (requested.find(({ when }) => when === undefined) ?? requested[0] ?? same[0])) return []
    const issuer = items.find(({ result, papers }) => result?.key === paper.key && !papers.some(({ key }) => key === paper.key))
    return [{ ...paper, ...(issuer && { issuedBy: issuer.name }) }]
  })
}

/** Counts five working days for seven calendar days. Holidays are ignored, because the start day is unknown. An instant item takes one day. */
function toWorkingDays(limit: Item['promised']): number {
  if (limit === undefined) return 1
  return limit.unit === 'days' ? Math.ceil((limit.n * 5) / 7) : limit.n
}

/** Calculates the working days until the last item is done, using the promised or statutory limits. */
export function calculateLifeEventDays(parts: readonly LifeEventPart[], limit: 'promised' | 'statutory'): number {
  const done = new Map<string, number>()
  for (const { item, after } of parts)
    done.set(item.code, Math.max(0, ...after.map((code) => done.get(code) ?? 0)) + toWorkingDays(item[limit]))
  return Math.max(1, ...done.values())
}

/** Merges the items' questions. Each appears once, and only if the applicant selected an item that asks it. */
function mergeQuestions(items: readonly Item[]): Form {
  const all = items.flatMap(({ code, questions = {} }) => Object.entries(questions).map(([key, question]) => ({ code, key, question })))
  return Object.fromEntries(
    all.map(({ key, question }) => {
      const usages = all.filter((other) => other.key === key)
      const needed = usages.find((other) => other.question.optional !== true)?.question ?? question
      return [key, { ...needed, when: usages.map(({ code }) => `"${code}" in answers.parts`).join(' || ') }]
    }),
  )
}

/** Builds the procedure for a life event's parent case. */
export function buildLifeEventProcedure({ code, version, name, about, parts }: LifeEvent): Procedure {
  const items = parts.map(({ item }) => item)
  const form = applicationForm({
    questions: {
      parts: {
        words: say('要办哪几项？', 'Which of these do you need?'),
        short: say('办理事项', 'Services'),
        type: 'some of',
        options: Object.fromEntries(items.map((item) => [item.code, item.name])),
        why: say('可多选，已办事项无需选择。', 'Select all that you still need.'),
      },
      ...withInfantFields(mergeQuestions(items), items),
    },
    situations: Object.fromEntries(items.flatMap(({ situations = {} }) => Object.entries(situations))),
    papers: mergeRequiredDocuments(items).filter(({ heldBy, issuedBy }) => (heldBy ?? issuedBy) === undefined),
    deliveries: deliveries.filter((method) => items.some((item) => item.deliveries.includes(method))),
  })
  const within = {
    n: calculateLifeEventDays(parts, 'promised'),
    unit: 'workingDays',
    source: say('各事项承诺时限，串联事项累计计算', 'each service’s target time, added up for sequential services'),
  } as const
  const accepted = { from: 'RECEIVED', to: 'RUNNING' }
  return {
    code,
    version,
    words: name,
    about,
    basis: 'SVC-CASE',
    sides: { citizen: 'applicant', machine: 'machine', window: { matter: 'ANY', level: 'TOWNSHIP' } },
    forms: {
      apply: form,
      left: {
        notBegun: {
          words: say('因前置事项未通过而未办理', 'Not started (prerequisite not approved)'),
          type: 'text',
          brought: true,
        },
      },
      ...intake.forms,
    },
    voiding: { except: ['recuse'], remedy: remedies.serviceStep },
    opens: { by: 'citizen', form: 'apply', state: 'RECEIVED' },
    states: {
      RECEIVED: { words: say('待受理', 'Received'), within: 'SVC-CASE.accept', otherwise: 'silence' },
      RUNNING: {
        words: say('已受理，各部门办理中', 'Accepted, in progress'),
        paper: say('受理通知书', 'Notice of acceptance'),
        rest: true,
      },
      DONE: { words: say('已全部办结', 'All completed'), end: 'done' },
      ...intake.states,
    },
    steps: {
      accept: { words: say('受理', 'Accept'), by: 'window', ...accepted, bulk: true },
      silence: { words: say('逾期未告知，视为受理', 'Deemed accepted'), by: 'machine', ...accepted, asOf: 'RECEIVED' },
      finish: { words: say('全部办结', 'All services completed'), from: 'RUNNING', by: 'machine', to: 'DONE', form: 'left', anytime: true },
      ...intake.steps(['RECEIVED', 'CORRECTING'], ['window']),
    },
    whole: [{ words: say('承诺办结', 'Target date'), since: 'RUNNING', within }],
  }
}
