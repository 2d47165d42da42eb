/** A region's own programmes are the register `talent-programmes`. These hooks enforce their application period and places. */
import {
  type CaseDetail,
  type ChoiceProvider,
  findCasesOfPerson,
  listEndedEntries,
  type StepHooks,
  readCaseUnrestricted,
} from '#modules/core/cases'
import { findPlaces, placeName } from '#modules/directory/agencies'
import { isActiveIn, matchesEntry, type SelectableEntry } from '#modules/directory/registers'
import { advisoryLock, type Context, type LocalizedText, type Services, sql, validationError } from '#platform'
import type { Answers, Chosen, Person } from '#procedures'
import { dayOf, formatDay, formatDayWithYear } from '#rules'
import { assertWorkingAge } from './age.ts'
import { addAwardee, describePoolVoiding, removeAwardee } from './pool.ts'

type Programme = Record<'name' | 'firstDay' | 'lastDay' | 'conditions' | 'support', string> & { places: number }

/** Offers the programmes that are open today and not full, the caller's county first. A lookup by id ignores both, which `opens` explains. */
export const listProgrammeChoices: ChoiceProvider = async (ctx, { from, q = '', id }) => {
  const owner = placeName(sql`e.organisation_id`)
  const isOpen = sql`${dayOf(ctx.now)} between e.answers ->> 'firstDay' and e.answers ->> 'lastDay'
    and (e.answers ->> 'places')::int > (select count(*) from cases.case where about_id = e.id and procedure = 'talent-programme' and state = 'AWARDED')
    and ${matchesEntry(q)}`
  const rows = await ctx.query(sql<SelectableEntry & { answers: Programme }>`
    select e.id as "entryId", e.name, e.organisation_id, ${owner} as "organisationName", e.answers from registers.entry e
    where ${isActiveIn('talent-programmes')} and ${id === undefined ? isOpen : sql`e.id = ${id}`}
    order by e.county = ${from?.county ?? ''} desc, e.county, e.name limit 100`)
  return rows.map(({ answers: { conditions, support, lastDay }, ...entry }) => {
    const { zh, en } = formatDay(lastDay)
    return {
      ...entry,
      reason: {
        zh: `${zh}截止。申报条件：${conditions} 支持措施：${support}`,
        en: `Closes ${en}. Conditions: ${conditions} Support: ${support}`,
      },
    }
  })
}

/** Loads the chosen programme, even if it has ended since, and locks it so that concurrent cases are counted correctly. */
async function lockProgramme(ctx: Context, answers: Answers): Promise<Programme & { id: string }> {
  const { entryId: id } = answers['programme'] as Chosen
  await advisoryLock(ctx, `talent programme ${id}`)
  const entry = await ctx.get(sql<{ answers: Programme }>`select answers from registers.entry where id = ${id} and latest`)
  return { ...entry.answers, id }
}

/** Counts the awards of these programmes, by entry id. A programme without awards is left out. */
export async function countAwards(ctx: Context, entryIds: readonly string[]): Promise<Map<string, number>> {
  const rows = await ctx.query(sql<{ id: string; awarded: number }>`
    select about_id as id, count(*)::int as awarded from cases.case
    where about_id = any(${entryIds}::uuid[]) and procedure = 'talent-programme' and state = 'AWARDED' group by 1`)
  return new Map(rows.map(({ id, awarded }) => [id, awarded]))
}

async function hasFreePlace(ctx: Context, { id, places }: Programme & { id: string }): Promise<boolean> {
  const { awarded } = await ctx.get(sql<{ awarded: number }>`
    select count(*)::int as awarded from cases.case where about_id = ${id} and procedure = 'talent-programme' and state = 'AWARDED'`)
  return awarded < places
}

const answerError = (key: string, zh: string, en: string) => validationError('INVALID', `body.answers.${key}`, zh, en)
const levelOf = ({ county }: Pick<CaseDetail, 'county'>) =>
  county.endsWith('0000') ? 'PROVINCIAL' : county.endsWith('00') ? 'PREFECTURAL' : 'COUNTY'

const hasEnded = async (ctx: Context, answers: Answers): Promise<boolean> =>
  (await listEndedEntries(ctx, answers, dayOf(ctx.now))).length > 0
const endedWarning: LocalizedText = {
  zh: '该项目已结束。请在“项目设置”中延长有效期，或不予入选。',
  en: 'This programme has ended. Extend it under Programmes, or reject the application.',
}

/** The pool knows a person by name and year of birth, so two such awardees of a programme share an entry. */
async function hasAwardedNamesake(ctx: Context, services: Services, programme: Chosen, person: Person): Promise<boolean> {
  const keyOf = ({ name, identityNumber }: Person) => `${name.trim()} ${identityNumber.slice(6, 10)}`
  const namesakes = await ctx.query(sql<{ county: string; id: string }>`
    select k.county, k.id from cases.case k join cases.concerned c on (c.county, c.case_id) = (k.county, k.id)
    where k.about_id = ${programme.entryId} and k.state = 'AWARDED' and c.name = ${person.name.trim()}`)
  for (const key of namesakes) {
    const { life } = await readCaseUnrestricted(ctx, services, key)
    if (keyOf(life.answers['person'] as Person) === keyOf(person)) return true
  }
  return false
}

export const programmeHooks: Partial<StepHooks> = {
  warnings: async (ctx, { life }, isApplicant) => (!isApplicant && (await hasEnded(ctx, life.answers)) ? [endedWarning] : []),
  /** @throws DomainError INVALID outside the period, if all places are awarded, or for a person's second application */
  async opens(ctx, { secrets }, { on }, answers) {
    assertWorkingAge(answers, on)
    const programme = await lockProgramme(ctx, answers)
    if (on < programme.firstDay || on > programme.lastDay) {
      const [first, last] = [formatDayWithYear(programme.firstDay), formatDayWithYear(programme.lastDay)]
      throw answerError(
        'programme',
        `该项目的申报期为${first.zh}至${last.zh}，请选择正在申报的项目。`,
        `This programme takes applications from ${first.en} to ${last.en}. Choose one that is open.`,
      )
    }
    if (!(await hasFreePlace(ctx, programme)))
      throw answerError('programme', '该项目名额已满，请选择其他项目。', 'All places are awarded. Choose another programme.')
    const hashes = sql`${secrets.lookups('identity', (answers['person'] as Person).identityNumber)}::bytea[]`
    if ((await findCasesOfPerson(ctx, hashes, sql`k.about_id = ${programme.id} and k.state <> 'WITHDRAWN'`)).length > 0)
      throw answerError('person', '该身份证号已申报此项目，请勿重复申报。', 'This ID number has already applied to this programme.')
    return { conditions: programme.conditions }
  },
  /** @throws DomainError INVALID for an award to a child, after the programme's end or beyond its places */
  async brings(ctx, { life }, step) {
    if (step !== 'award') return {}
    assertWorkingAge(life.answers, dayOf(ctx.now), 'decision')
    if (await hasEnded(ctx, life.answers)) throw answerError('decision', endedWarning.zh, endedWarning.en)
    const programme = await lockProgramme(ctx, life.answers)
    if (await hasFreePlace(ctx, programme)) return { support: programme.support }
    throw answerError(
      'decision',
      `该项目的${programme.places}个名额已满。请在“项目设置”中增加名额，或不予入选。`,
      `All ${programme.places} places are awarded. Add places under Programmes, or reject the application.`,
    )
  },
  async moved(ctx, services, { life }, added) {
    if (!added.some(({ step }) => step === 'award')) return
    const { person, programme, unit, field, education } = life.answers as Answers & { person: Person; programme: Chosen }
    const [owner] = await findPlaces(ctx, [programme.organisationId])
    if (owner === undefined) return
    await addAwardee(ctx, services, owner, {
      person,
      programme: programme.name,
      level: levelOf(owner),
      details: { unit, field, education },
    })
  },
  describeVoiding: describePoolVoiding,
  async stepsVoided(ctx, services, { life }, [entry]) {
    const { person, programme } = life.answers as Answers & { person: Person; programme: Chosen }
    const [owner] = entry?.step === 'award' ? await findPlaces(ctx, [programme.organisationId]) : []
    if (owner && entry && !(await hasAwardedNamesake(ctx, services, programme, person)))
      await removeAwardee(ctx, services, owner, { person, programme: programme.name }, entry.on)
  },
}
