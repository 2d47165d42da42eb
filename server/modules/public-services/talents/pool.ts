/** The talent pool (人才库) is the register `talents`. Forms choose people from it, and awards add people to it. */
import { randomUUID } from 'node:crypto'
import { listEntries } from '#contract/directory/registers'
import { talentFields, talentLevels } from '#contract/public-services/talents'
import { holds } from '#contract/roles'
import { type CaseDetail, type ChoiceProvider, countyAndAncestors, type StepHooks } from '#modules/core/cases'
import { findPlaces, placeName } from '#modules/directory/agencies'
import { isActiveIn, matchesEntry, mergeEntry, removeEntry, saveEntry, type SelectableEntry } from '#modules/directory/registers'
import { type Context, type Node, Scope, type Services, sql } from '#platform'
import { type Answers, getMaxTextLength, type Person } from '#procedures'
import { findRegister, tracks } from '#procedures/definitions'

type Field = (typeof talentFields)[number]
type Level = (typeof talentLevels)[number]

/** Finds the committee that keeps a county's pool: the county's own, or else the nearest above it. */
export async function findPoolOwner(ctx: Context, county: string): Promise<Node | undefined> {
  const owner = await ctx.find(sql<{ id: string }>`
    select id from organisations.organisation where kind = 'LOCAL_COMMITTEE' and dissolved_on is null and county = any(${countyAndAncestors(county)}::text[])
    order by county desc, length(path) limit 1`)
  return owner && (await findPlaces(ctx, [owner.id]))[0]
}

/** Offers the pool within the caller's scope, with the case's field first. Like the register, it needs `keep:register` and is audited. */
export const listPoolChoices: ChoiceProvider = async (ctx, { answers, q = '', id }) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'keep:register', true)) return []
  const rows = await ctx.query(sql<SelectableEntry & { field: Field; unit: string }>`
    select e.id as "entryId", e.name, e.organisation_id, ${placeName(sql`e.organisation_id`)} as "organisationName",
      e.answers ->> 'field' as field, e.answers ->> 'unit' as unit
    from registers.entry e where ${isActiveIn('talents')} and ${new Scope(post.node.path).covers(sql`e.path`)}
      and ${id === undefined ? matchesEntry(q) : sql`e.id = ${id}`}
    order by e.answers ->> 'field' = ${(answers?.['field'] as Field | undefined) ?? ''} desc, e.path, e.name limit 50`)
  if (id === undefined && rows.length > 0)
    ctx.audit({ operation: listEntries.id, county: post.node.county, subjectId: null, rows: rows.length })
  return rows.map(({ field, unit, ...entry }) => {
    const { zh, en } = talentFields.words[field]
    return { ...entry, reason: { zh: `${unit}（${zh}）`, en: `${unit} (${en})` } }
  })
}

interface Award {
  person: Person
  programme: string
  level: Level
  /** Other fields of the register. They fill gaps in an existing entry and do not replace its values. */
  details: Answers
}

/** Adds an awardee to a committee's pool. An entry with the same name and year of birth is the same person, and gains the award. */
export async function addAwardee(ctx: Context, services: Services, owner: Node, award: Award): Promise<void> {
  const { name, identityNumber, phone } = award.person
  const born = identityNumber.slice(6, 10)
  // Names are unique within a register, so a namesake is told apart by the year of birth.
  const names = [name.trim(), `${name.trim().slice(0, 50)}（${born}）`, `${name.trim().slice(0, 50)}（${randomUUID().slice(0, 8)}）`]
  const isSamePerson = (entry: Answers) => entry['born'] === born
  await mergeEntry(ctx, services, owner, 'talents', names, isSamePerson, (before) => ({
    gender: Number(identityNumber[16]) % 2 === 1 ? '1' : '2',
    born,
    phone,
    ...award.details,
    ...before,
    level: talentLevels.find((level) => level === award.level || level === before['level']),
    awards: [...new Set([...((before['awards'] as string | undefined)?.split('；') ?? []), award.programme])]
      .join('；')
      .slice(-getMaxTextLength({})),
  }))
}

const trackFields: Readonly<Record<string, Field>> = { TEACHER: 'EDUCATION', DOCTOR: 'HEALTH', CULTURE: 'CULTURE', CRAFT: 'INDUSTRY' }

const provincialAwardName = (track: string): string => `兴滇英才支持计划（${tracks[track]?.words.zh}）`

/** Adds the awardee of a 兴滇英才 application to the pool of the county where they applied. */
export async function addProvincialAwardee(ctx: Context, services: Services, { county, life }: CaseDetail): Promise<void> {
  const { person, programme, line } = life.answers as { person: Person; programme: string; line: string }
  const owner = await findPoolOwner(ctx, county)
  if (owner === undefined) return
  // The line of the public notice usually begins with the name.
  const unit = line.replace(person.name, '').replace(/^[，,、\s]+/, '') || line
  await addAwardee(ctx, services, owner, {
    person,
    programme: provincialAwardName(programme),
    level: 'PROVINCIAL',
    details: { unit, field: trackFields[programme] ?? 'OTHER' },
  })
}

interface AwardedEntry {
  id: string
  version: number
  until: string | null
  answers: Answers
  /** The level before the award; null if the award added the person. */
  earlierLevel: string | null
  isAddedByAward: boolean
}

/**
 * Takes a voided award out of the pool, and the person too if it added them and is their only one.
 * @param awardedOn an award of the same name from before this day stays
 */
export async function removeAwardee(
  ctx: Context,
  services: Services,
  owner: Node,
  { person, programme }: Pick<Award, 'person' | 'programme'>,
  awardedOn: string,
): Promise<void> {
  const hasAward = (entry: string) => sql`${programme} = any(string_to_array(${sql.ref(`${entry}.answers`)} ->> 'awards', '；'))`
  const versions = sql`registers.entry o where (o.county, o.id) = (e.county, e.id)`
  const register = findRegister('talents')
  const entry = await ctx.find(sql<AwardedEntry>`
    select id, version, until_on as until, answers, exists (select from ${versions} and o.version = 0 and ${hasAward('o')}) as is_added_by_award,
      (select o.answers ->> 'level' from ${versions} and (${hasAward('o')}) is not true order by o.version desc limit 1) as earlier_level
    from registers.entry e
    where latest and not gone and register = 'talents' and organisation_id = ${owner.id} and ${hasAward('e')}
      and split_part(name, '（', 1) = ${person.name.trim()} and answers ->> 'born' = ${person.identityNumber.slice(6, 10)}
      and not exists (select from ${versions} and ${hasAward('o')} and o.on_day < ${awardedOn})`)
  if (entry === undefined || register === undefined) return
  const { id, version, until, answers, earlierLevel, isAddedByAward } = entry
  const awards = String(answers['awards']).split('；')
  if (isAddedByAward && awards.length === 1) return removeEntry(ctx, services, owner, register, id)
  const restored = {
    ...answers,
    awards: awards.filter((each) => each !== programme).join('；'),
    level: awards.at(-1) === programme ? (earlierLevel ?? answers['level']) : answers['level'],
  }
  await saveEntry(ctx, services, owner, register, id, { answers: restored, until, version })
}

/** Takes the voided award of a 兴滇英才 application out of the pool. */
export const removeProvincialAwardee: StepHooks['stepsVoided'] = async (ctx, services, { county, life }, [entry]) => {
  const { person, programme } = life.answers as { person: Person; programme: string }
  const owner = entry?.step === 'award' ? await findPoolOwner(ctx, county) : undefined
  if (owner && entry) await removeAwardee(ctx, services, owner, { person, programme: provincialAwardName(programme) }, entry.on)
}

export const describePoolVoiding: StepHooks['describeVoiding'] = ({ entry }) =>
  entry.step === 'award' ? [{ zh: '该项入选记录从人才库中移除。', en: 'The award is taken out of the talent pool.' }] : []
