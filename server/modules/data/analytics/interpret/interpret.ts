/** Interprets typed questions and column headings, with the subjects and units of one viewer. */
import type { Interpretation } from '#contract/data/analytics'
import { isAgency } from '#contract/roles'
import { placeLabel } from '#modules/directory/areas'
import { type Context, type Node, Scope, sql } from '#platform'
import { dayOf } from '#rules'
import { describeDimensions } from '../model.ts'
import { toMonthNumber } from '../months.ts'
import { getSubject } from '../query/plan.ts'
import { findRoot, listSubjectsFor, resolveScope } from '../scope.ts'
import { selectUnits, type Unit } from '../units.ts'
import type { Candidate } from './clause.ts'
import { commonTerms } from './commonTerms.ts'
import { matchHeading, matchText } from './match.ts'
import { subjectTerms } from './subjectTerms.ts'
import { type Match, meaningOf, normalize, phrases, type Term } from './terms.ts'

interface Mention {
  id: string
  path: string
  level: string | null
  unitName: string
  parentName: string
  /** The name as it occurs in the text. */
  name: string
}

/** Finds the units in the viewer's scope that the text names: by their own name, or by that of the area which they lead. */
async function findMentions(ctx: Context, root: Unit, text: string): Promise<Mention[]> {
  const columns = sql`u.id, u.path, u.level, u.short_name as unit_name,
    coalesce((select p.short_name from (${selectUnits}) p where p.id = u.parent_id), '') as parent_name`
  const inScope = sql`u.is_agency = ${root.isAgency} and ${new Scope(root.path).covers(sql`u.path`)} and u.dissolved_on is null`
  // 红河 stands for 红河州, but a village's name without its ending is too often an ordinary word.
  return ctx.query(sql<Mention>`
    with named as materialized (
      select a.code, n.name from areas.area a
      cross join lateral (values (a.name), (a.short_name), (case when a.level <> 'VILLAGE' then regexp_replace(a.short_name, '(省|市|州|县|区|镇|乡|街道)$', '') end)) n(name)
      where length(n.name) > 1 and strpos(${text}, n.name) > 0)
    select ${columns}, named.name from named join (${selectUnits}) u on u.area_code = named.code where ${inScope} and u.level is not null
    union select ${columns}, n.name from (${selectUnits}) u, lateral (values (u.short_name), (replace(u.short_name, '党支部', '支部'))) n(name)
    where ${inScope} and strpos(${text}, n.name) > 0 limit 500`)
}

/**
 * Turns mentions into terms. Of nested units, as in 金平县金河镇, the lowest is meant and the others only tell namesakes apart. A name that
 * stays ambiguous offers each namesake by its full name, or else with its superior.
 */
function unitTerms(text: string, found: readonly Mention[]): Term[] {
  const longerNames = (name: string) => found.flatMap((other) => (other.name !== name && other.name.includes(name) ? [other.name] : []))
  const mentions = found.filter(({ name }) =>
    longerNames(name)
      .reduce((rest, longer) => rest.replaceAll(longer, ''), text)
      .includes(name),
  )
  const isAbove = (a: Mention, b: Mention) => a.name !== b.name && a.id !== b.id && b.path.startsWith(a.path)
  const chosen = [...Map.groupBy(mentions, ({ name }) => name).values()].flatMap((namesakes) => {
    const support = (mention: Mention) => mentions.filter((other) => isAbove(other, mention)).length
    const best = namesakes.filter((each) => support(each) === Math.max(...namesakes.map(support)))
    // 红河 is the prefecture and not its county of the same name.
    const [top] = best.toSorted((a, b) => a.path.length - b.path.length)
    return top !== undefined && best.every(({ path }) => path.startsWith(top.path)) ? [top] : []
  })
  return [
    ...chosen.flatMap(({ id, path, name, unitName }) => phrases([name], unitMatch({ id, path, name: unitName }))),
    ...[...Map.groupBy(mentions, ({ name }) => name)].flatMap(([name, namesakes]) =>
      phrases([name], {
        alternatives: namesakes.map(({ id, unitName, parentName }) =>
          namesakes.some((other) => other.id !== id && other.unitName === unitName) ? parentName + name : unitName,
        ),
      }),
    ),
  ]
}

const unitMatch = ({ id, path, name }: Pick<Unit, 'id' | 'path' | 'name'>): Match => ({
  unit: { id, path },
  meaning: meaningOf('范围', 'Scope', placeLabel(name)),
})

const levelNouns: Record<string, string[]> = {
  PROVINCE: ['省'],
  PREFECTURE: ['州', '市'],
  COUNTY: ['县', '市', '区'],
  TOWNSHIP: ['镇', '乡', '乡镇', '街道'],
  VILLAGE: ['村', '社区'],
}
const ownNames = (nouns: readonly string[] = []) =>
  nouns.flatMap((noun) => ['全', '我', '本', '我们', '咱', '咱们', '整个'].map((prefix) => prefix + noun))

/** 全县 is the viewer's unit or a named one only if that is a county. A township must not take its own figure for the county's. */
const ownUnitTerms = (viewer: Node, root: Unit, mentions: readonly Mention[]): Term[] => [
  ...phrases(
    ownNames([...(levelNouns[root.level ?? ''] ?? []), ...(viewer.kind.endsWith('BRANCH') ? ['支部', '党支部'] : [])]),
    unitMatch(root),
  ),
  ...mentions.flatMap(({ level }) => phrases(ownNames(levelNouns[level ?? '']), {})),
  ...phrases(ownNames([...Object.values(levelNouns).flat(), '支部']), { alternatives: ['本单位'] }),
]

async function listCandidates(ctx: Context, viewer: Node, placeTerms: readonly Term[]): Promise<Candidate[]> {
  const now = toMonthNumber(dayOf(ctx.now))
  const common = commonTerms(now)
  const candidates: Candidate[] = []
  for (const subject of await listSubjectsFor(ctx, viewer, { withSecondary: true })) {
    const dimensions = await describeDimensions(ctx, subject, viewer.county)
    candidates.push({ subject, dimensions, now, terms: [...placeTerms, ...subjectTerms(subject, dimensions), ...common] })
  }
  return candidates
}

/** Returns a function that interprets column headings. They name one figure and no units. */
export async function createInterpreter(ctx: Context, viewer: Node): Promise<(text: string) => Interpretation> {
  const candidates = await listCandidates(ctx, viewer, phrases(ownNames(Object.values(levelNouns).flat()), {}))
  return (text) => matchHeading(text, candidates)
}

/** Lists the terms for the units in the viewer's scope that a normalized text names. */
export async function listPlaceTerms(ctx: Context, viewer: Node, text: string): Promise<Term[]> {
  const root = await findRoot(ctx, viewer, isAgency(viewer))
  if (root === undefined) return []
  const mentions = await findMentions(ctx, root, text)
  return [...unitTerms(text, mentions), ...ownUnitTerms(viewer, root, mentions)]
}

/** Offers the places in the viewer's scope that differ from an unknown name in one character, as 勐拉镇 for 猛拉镇. */
async function listMisspeltPlaceTerms(ctx: Context, viewer: Node, word: string): Promise<Term[]> {
  if (!/^(?![各每全我本])\p{Script=Han}{2,5}[县镇乡]$/u.test(word)) return []
  const patterns = Array.from({ length: word.length }, (_, n) => `${word.slice(0, n)}_${word.slice(n + 1)}`)
  const rows = await ctx.query(sql<{ name: string }>`
    select distinct a.short_name as name from areas.area a join (${selectUnits}) u on u.area_code = a.code
    where a.short_name like any(${patterns}::text[]) and u.level in ('COUNTY', 'TOWNSHIP') and u.dissolved_on is null
      and ${new Scope(viewer.path).covers(sql`u.path`)} order by 1`)
  const alternatives = rows.map(({ name }) => name)
  return alternatives.length === 0 || alternatives.includes(word) ? [] : phrases([word], { alternatives })
}

/** Interprets a typed question. A text that is not understood whole gets choices instead of a question. */
export async function interpretText(ctx: Context, viewer: Node, text: string): Promise<Interpretation> {
  const placeTerms = await listPlaceTerms(ctx, viewer, normalize(text))
  const candidates = await listCandidates(ctx, viewer, placeTerms)
  const reading = matchText(text, candidates)
  if (reading.choices === undefined) return reading
  const misspelt = await listMisspeltPlaceTerms(ctx, viewer, reading.ignored[0] ?? '')
  if (misspelt.length > 0) return matchText(text, await listCandidates(ctx, viewer, [...placeTerms, ...misspelt]))
  // A choice must have a figure at its place; a branch has no service cases.
  const choices: NonNullable<Interpretation['choices']> = []
  for (const choice of reading.choices) {
    const { question } = matchText(choice.q, candidates)
    if (question?.unitId === undefined || !(await resolveScope(ctx, viewer, getSubject(question.subject), question.unitId)).isReplaced)
      choices.push(choice)
  }
  return { ...reading, choices }
}
