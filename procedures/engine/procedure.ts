/**
 * A procedure 程序 as data. An official reads it as four tables: what is asked (forms), where a case can stand (states), who may do what then (steps),
 * how long it may take (times, which are rules). Conditions are CEL over `answers`; `C` is the text where one is written, a checked tree where it is run.
 */
import type { Permission } from '#contract/roles'
import type { LocalizedText } from '#rules'

export const say = (zh: string, en: string): LocalizedText => ({ zh, en })

/** CEL, checked against the forms (conditions.ts). */
export type Condition = string

/** A time in the rules, resolved for the place of a case and the day it opened: `SUBSIDY-TIMES.accept`. No number of days stands in a definition. */
export type TimeRule = `${string}.${string}`

/** A time in the rules, or one that a service item states itself, with where it stands. */
export type Within = TimeRule | { n: number; unit: 'workingDays' | 'days'; source: LocalizedText }

/** `service` of `service.birth-certificate`: all items are one kind where cases are counted and rights are given. Other procedures are their own kind. */
export const kindOf = (code: string): string => code.split('.')[0] ?? code

/**
 * Answers by type: `text`, `account`, `day` (YYYY-MM-DD) and `one of` are strings, `number` a number, `money` whole 分, `yes/no` a boolean, `some of` a list
 * of strings, `person` a `Person`, `member` a `Member`, `entry` a `Chosen`, `files` a list of `Attached`. An `account` is a number of a bank, a `year` is written YYYY.
 * A `spot` and an `outline` are on the map (ground.ts). What is `own`, such as a counting sheet, the module that owns the procedure checks in its consequences
 * and shows on a page of its own; members that stand in it as a list of `Member` decide nothing in the case.
 */
export const fieldTypes = [
  'text',
  'number',
  'money',
  'day',
  'year',
  'yes/no',
  'one of',
  'some of',
  'account',
  'person',
  'member',
  'entry',
  'files',
  'spot',
  'outline',
  'own',
] as const

/** The subject of a case, as entered in a form. */
export interface Person {
  name: string
  identityNumber: string
  /** Empty if the person has none. */
  phone: string
}

/** A person on the roster of the organisation that owns the case. */
export interface Member {
  memberId: string
  name: string
}

/** A photo, a paper or a film that was sent before and belongs to the answer. */
export interface Attached {
  fileId: string
  name: string
  mediaType: string
}

/** Something on record that was chosen: an entry of a register, or a case that is shown. */
export interface Chosen {
  entryId: string
  name: string
  /** Whose it is. */
  organisationId: string
}

/**
 * Communities and villages; departments and co-building units; resources, those that fit the need first; committees of the province, and the branches of one.
 * `module.things` are found by that module (`finders` in server/modules/core/cases/choiceProviders.ts).
 */
export type Found = 'communities' | 'units' | 'resources' | 'committees' | 'branches' | `${string}.${string}`

export interface Field<C = Condition> {
  /** The question. */
  words: LocalizedText
  /** What the answer is called where nobody is asked: on papers. */
  short?: LocalizedText
  type: (typeof fieldTypes)[number]
  options?: Readonly<Record<string, LocalizedText>>
  /**
   * For an `entry`: a register whose entries others may use (`naming`: those of the own organisation alone in which whoever asks stands under that question; `anywhere`: of other counties too); or a kind of case of which those are shown that are open to them;
   * or organisations and offices: one's own, those above it and those below; or what is `found` for the case (server/modules/core/cases/community.ts);
   * or what was `answered` to these questions of the same case.
   */
  among?:
    | { register: string; naming?: string; anywhere?: true }
    | { shown: string }
    | { places: true }
    | { found: Found }
    | { answered: readonly string[] }
  /** Of a member: anybody in the file of the organisation itself, also whoever is suspended or no member yet. */
  onFile?: true
  /** Of a text: an article rather than an answer. */
  long?: true
  /** Of a text: a number that can be rung. */
  telephone?: true
  /** Of a number: the least and the most that make sense. It is whole, unless it may have `fractions`. */
  between?: readonly [least: number, most: number]
  fractions?: true
  /** Of files: they are the pages of papers, and may be many. */
  pages?: true
  optional?: true
  /** Asked only of a clerk who writes the case down for somebody. */
  atCounter?: true
  /** Asked only when this holds. */
  when?: C
  /** It may look at earlier forms too; the server alone then knows whether it holds. */
  must?: { hold: C; says: LocalizedText }
  /**
   * Of a day: it has not passed when the question is answered, in China's time. An office may give one that has, since it also writes down later what was
   * said.
   */
  notBefore?: 'today'
  /** Of a day, whoever answers: it is today or later, or today or earlier. */
  lies?: 'ahead' | 'back'
  /** Of a day: it is no further from today than this, either way. */
  within?: TimeRule
  /** Of a day: the last of the entry that was chosen in this answer, or the day before, since a night shift ends the next morning. */
  dayOf?: string
  /** Not asked but known: the age, on the day of the answer, of the person in another field of the form. */
  ageOf?: string
  /** Nobody is asked, since the machine's step brings it: what the case that was chosen in an answer says to a question, `class.firstDay`. */
  from?: string
  /** Not asked but known: the number that follows from the other answers of the form. */
  reckoned?: C
  /** Not asked: the module that owns the procedure knows it (server/modules/core/cases/workflow/stepHooks.ts). A text it may give as a `LocalizedText`. */
  brought?: true
  /** Shown in lists of cases, in the order of the form. */
  listed?: true
  /** Why it is asked, in words a resident understands. Compulsory in forms of the applicant. */
  why?: LocalizedText
}

export type Form<C = Condition> = Readonly<Record<string, Field<C>>>

/**
 * Who takes a step:
 * - the applicant, or whoever acts for them at a counter;
 * - the machine;
 * - the agency that answers for a matter at a level of the place of the case, there the head alone when `head` says so; the matter `GOVERNMENT` is
 *   that of the government itself; with `ifAny` a case is opened even where its place has none, as a township has no village station;
 * - whoever may do this at the party organisation to which the case belongs, or with `above` at its superior: `take:case` is everybody who works for it,
 *   `decide:case` whoever heads it;
 * - whoever may do this at the place to which something belongs that was chosen in an answer, or with `above` at its superior;
 * - the member who was named in the answer to a question.
 */
export type Side =
  | 'applicant'
  | 'machine'
  | { matter: string; level: 'VILLAGE' | 'TOWNSHIP' | 'COUNTY' | 'PREFECTURE' | 'PROVINCE'; head?: true; ifAny?: true }
  | { may: Permission; above?: true }
  | { may: Permission; whose: string; above?: true }
  | { named: string }

/** A side on which somebody stands by their post. */
export type Office = Exclude<Side, string | { named: string }>
export const isOffice = (side: Side | undefined): side is Office => typeof side === 'object' && !('named' in side)

/** What somebody must be allowed to do at an office to stand on its side. */
export const permissionOf = (side: Office): Permission => ('may' in side ? side.may : side.head === true ? 'decide:case' : 'take:case')

/** To what cases of this kind belong: to a party organisation, to a place, or to that of something that was chosen. */
export function belongsTo({ sides }: Pick<Procedure<unknown>, 'sides'>): 'organisation' | 'place' | 'chosen' {
  const offices = Object.values(sides).filter(isOffice)
  if (offices.some((side) => 'may' in side && !('whose' in side))) return 'organisation'
  return offices.some((side) => 'matter' in side) ? 'place' : 'chosen'
}
export const isOfOrganisation = (defined: Pick<Procedure<unknown>, 'sides'>): boolean => belongsTo(defined) === 'organisation'

export interface State {
  words: LocalizedText
  end?: 'done' | 'refused' | 'withdrawn'
  /** The clocks of the whole stand still here; the reason is shown. */
  stops?: LocalizedText
  within?: Within
  /** No rule gives it a time, and nobody is late here: all its steps are `anytime`, and its module says when they are due. */
  untimed?: true
  /** Instead of `within`, whatever is left of the first clock of the whole. */
  rest?: true
  /** Other times than `within`, by the answer to a question. */
  varies?: { by: string; times: Readonly<Record<string, TimeRule>> }
  /** Instead of `within`, the time that was answered to these two questions: how many, and of which unit. */
  timed?: readonly [n: string, unit: string]
  /** The time runs out on the day that was answered to this question; with `within`, when that is over at the latest. */
  until?: string
  /** It stands here so long at least, whatever day was answered to `until`. */
  least?: TimeRule
  /** Whoever is waited for is reminded so many days before the time runs out, by a rule that lists them. */
  remind?: TimeRule
  /** While it stands here it can be read: by everybody, or by those at the organisation and below it. */
  shown?: 'everybody' | 'below'
  /** The paper that whoever comes here is given. */
  paper?: LocalizedText
  /** That paper is a certificate: it is signed and verifies, for so many months if they are given. */
  certificate?: { validMonths?: number }
  /**
   * The paragraphs of that paper, where it has words of its own; paper is Chinese. `{hours}` stands for an answer, `{part|hours}` for the first that was given,
   * `{firstDay~lastDay}` for a span of days, `{@final}` for whoever took that step, `{@}` for whose case it is. A paragraph is left out where an answer is missing.
   */
  reads?: readonly string[]
  /** That paper is no notice to somebody but the record of the case: each step with its time. */
  record?: true
  /** Those of these sides who have had a turn keep it on 今天 while it stands here, though nobody waits for them, and are told when others are late. */
  followedBy?: readonly string[]
  /**
   * Those called together by `each` go on while it stands here, but for whoever brought it here. The step that leads back to them chooses them anew: whoever is
   * chosen again keeps how far they have come, and is at least where that step leads.
   */
  meanwhile?: true
  /** The machine's step when `within` has run out, without `within` at once; of several the first that is possible, the last in any case. */
  otherwise?: string | readonly string[]
}

export interface Step<C = Condition> {
  words: LocalizedText
  from: string | readonly string[]
  /** Several: the first whose condition holds; the last has none. `same` keeps the state. */
  to: string | readonly { when?: C; to: string }[]
  by: string | readonly string[]
  /**
   * Joint handling: every side in `by` takes it once, and goes on to the next such step at its own pace. The case stands where the slowest does, so these states
   * are written in their order; all their times run from the call. Leaving them otherwise ends what others still owe. A side `whose` is asked only once
   * something was chosen.
   */
  each?: true
  /**
   * Of those called together by `each`, whoever takes it is waited for no more until chosen again; the others go on. Where it leads it leads only once nobody
   * is left.
   */
  leaves?: true
  /** It is taken for the one of those called together who is chosen in this answer; where nobody is chosen, for all who stand where it begins. */
  for?: string
  /**
   * It is owed once, beside whatever the case waits for, from the first moment at which it could be taken and whatever is answered later. Give it a side of
   * its own. `words`: what that side reads on 今天.
   */
  owed?: { words: LocalizedText; within: TimeRule }
  /** Open to its sides as long as the case stands there; nobody waits for it. */
  anytime?: true
  when?: C
  /** A condition for some of its sides alone. */
  whenBy?: Readonly<Record<string, C>>
  /** What is asked now; whatever in it is not optional is the required evidence. */
  form?: string
  /** Its form comes filled in with what was said before, as that of the opening always does. */
  again?: true
  /** How often in the life of a case. */
  most?: number
  /** Only after that step, or so long after it. */
  notBefore?: { after: string; time?: TimeRule }
  /** Only for so long after the case came into its state; a time in minutes or working hours. */
  onlyWithin?: TimeRule
  /** Not by a person who took one of these steps; `open` is the opening. */
  notWhoDid?: readonly string[]
  /** It weighs what was asked for, though another decides: nobody takes it who is called as somebody in the case. */
  judges?: true
  /** Those who decide take it before they do, so that it keeps them from no later step. */
  prepares?: true
  /** 回避: whoever takes it takes no other step in this case; where nobody else is left, the superior is asked. */
  recuses?: true
  /** Only by the person who opened the case, and not by their colleagues. */
  onlyWhoOpened?: true
  /** Makes the clocks of the whole longer. */
  extends?: TimeRule
  /** Though the case stays where it stands, the applicant is told of it and given this paper. */
  paper?: LocalizedText
  /** Clocks of the whole that begin with this step run from the day the case came into this state: after silence the time counts from the receipt. */
  asOf?: string
  /** May be taken for many cases together; each succeeds or fails by itself. */
  bulk?: true
  /** The machine takes it when this step was taken in the case that was chosen in an answer: `class.callOff`. Nobody waits for it. */
  follows?: string
  /**
   * No more cases stand where it leads than the case that was chosen in an answer has room for: `class.places`. With `anytime` it moves up from a waiting list,
   * and whoever stands there comes first.
   */
  room?: string
  /** With it the machine takes a step in the case that was chosen in an answer, if it can still be taken there: `request.stop`. */
  moves?: `${string}.${string}`
  /** Whoever takes it is written down in the entry of a register that was chosen in an answer, instead of whoever opened the case: `shift.who`. */
  signs?: `${string}.${string}`
  /** Not while a case of this kind is open that is about this one: an objection is answered first. */
  unless?: string
}

export interface Procedure<C = Condition> {
  code: string
  /** A published version never changes; a case keeps its own. */
  version: number
  words: LocalizedText
  /** What is said to whoever reads about something and may begin this; `words` unless told. */
  invites?: LocalizedText
  /** The work area in which its people look for it; services unless told. */
  area?: 'membership' | 'education' | 'governance' | 'talent' | 'data'
  /** Under what it stands in a work area that has many kinds. */
  group?: LocalizedText
  /** For whom it is and what they get, in two sentences. */
  about: LocalizedText
  /** The rule that it follows, for its citation. */
  basis: string
  /** The law that is cited instead, where it is no rule of the platform. */
  source?: LocalizedText
  sides: Readonly<Record<string, Side>>
  /** Whoever asks stays unknown: its own module opens it and acts for them by a token. It is not offered and not counted among other cases. */
  sealed?: true
  /** The answer, to any form, in which its own module lists accounts that are kept apart: they neither read it nor take a step. Nobody is shown the list. */
  apart?: string
  /** The answer that names the member whose personal file it is: no post opens it for them, and its numbers are read only by whoever may read those of members. */
  fileOf?: string
  /** Whom a sealed case names reads it only once somebody else has taken this step. */
  clearedBy?: string
  /**
   * It is against somebody who is named in its answers: only posts at the department for this matter read it, nobody above them, and nobody whom it names.
   * Source: 信访工作条例 30.
   */
  confided?: string
  /** The side that hears of whatever is late, once; of its own delay its superior does. Without, it rises a level each day. */
  watchedBy?: string
  /** With one of these answers to this question it is grave: it stands first on 今天, and is marked there. */
  grave?: { by: string; answers: readonly string[] }
  /** Journeys to the county town: those it took before there were stations, and those it still takes. A case that is done keeps them, for the estimate of savings. */
  trips?: { before: number; now: number }
  /** Where its people work on it, if it has pages of its own: `/reports`; or the page of the console that lists it: `/console/travel`. */
  page?: string
  /** Government offices and stations have such cases of their own too, not party organisations alone. */
  agencies?: true
  /** It belongs to the party organisation that leads a community, village or township; other organisations and `agencies` only take part. */
  local?: true
  /** Two digits, for a programme of one province: installations elsewhere do not offer it. */
  province?: string
  /** It is a person's own affair: only posts at the place that receives it read it, it is listed there only while it is open, and no number counts it. */
  voluntary?: true
  forms: Readonly<Record<string, Form<C>>>
  /** Forms that only offices read: what one of them found or thinks is for the next. */
  inner?: readonly string[]
  /** Where a state shows it to others, they read these answers alone; without, all but those of `inner` forms. */
  tells?: readonly string[]
  /**
   * `year`: a person may ask for it once a year, known by their identity number where the form asks who they are; what they have withdrawn does not count.
   * `at a time`: an organisation or a member has only one open about the same thing that was chosen.
   */
  once?: 'year' | 'at a time'
  /** Whoever opens it for themselves by a side that is `named` is not asked who they are. `words`: what the time line calls it, unless the usual. */
  opens: { by: string | readonly string[]; form: string; state: string; words?: LocalizedText }
  /** Whoever may do this at the organisation reads every case; without it, those alone who stand on a side. */
  readers?: Permission
  /** The question by whose answer cases are filed, such as the year: lists are cut by it. Others are filed under the year in which they were opened. */
  filed?: string
  states: Readonly<Record<string, State>>
  steps: Readonly<Record<string, Step<C>>>
  /** Clocks of the whole, from first coming into `since`, or into one of several, to any end; the promised one first. */
  whole: readonly { words: LocalizedText; since: string | readonly string[]; within: Within }[]
}

type Names<T> = Extract<keyof T, string>
type Some<T> = T | readonly T[]
/** Misspelt names are compile errors; the lint says the same of definitions that come from elsewhere. */
interface Checked<P extends Procedure> {
  opens: { by: Some<Names<P['sides']>>; form: Names<P['forms']>; state: Names<P['states']> }
  states: { [K in keyof P['states']]: { otherwise?: Some<Names<P['steps']>> } }
  steps: {
    [K in keyof P['steps']]: {
      from: Some<Names<P['states']>>
      to: Names<P['states']> | 'same' | readonly { when?: string; to: Names<P['states']> | 'same' }[]
      by: Some<Names<P['sides']>>
      form?: Names<P['forms']>
      notWhoDid?: readonly (Names<P['steps']> | 'open')[]
      asOf?: Names<P['states']>
    }
  }
}

export const procedure = <const P extends Procedure>(declared: P & Checked<P>): Procedure => declared

export const list = <T>(one: T | readonly T[]): readonly T[] => (Array.isArray(one) ? (one as readonly T[]) : [one as T])

/** Is anybody ever waited for? What is only kept, such as a promise, is never late, and no number counts it. */
export const isHandled = ({ steps }: Pick<Procedure<unknown>, 'steps'>): boolean =>
  Object.values(steps).some(({ anytime }) => anytime !== true)

/** `class.places`: the question by which another case was chosen, and what of that case is meant. */
export function partsOf(reference: string): { field: string; name: string } {
  const [field = '', name = ''] = reference.split('.')
  return { field, name }
}

/** The states a step may lead to from this one. */
export const waysOf = ({ to }: Pick<Step<unknown>, 'to'>, from: string): string[] =>
  (typeof to === 'string' ? [to] : to.map((way) => way.to)).map((state) => (state === 'same' ? from : state))
