/** Interprets typed questions and column headings, with the subjects and units of one viewer. */
import type { Interpretation } from '#contract/data/analytics'
import { isAgency } from '#contract/roles'
import { type Context, type Node, Scope, sql } from '#platform'
import { dayOf } from '#rules'
import { describeDimensions } from '../model.ts'
import { toMonthNumber } from '../months.ts'
import { findRoot, listSubjectsFor } from '../scope.ts'
import { selectUnits } from '../units.ts'
import { matchText } from './match.ts'
import { commonTerms, meaningOf, normalize, phrases, subjectTerms, type Term } from './terms.ts'

interface Mention {
  id: string
  path: string
  unitName: string
  /** The name as it occurs in the text. */
  name: string
}

/** Finds the units in the viewer's scope that the text names: by their own name, or by that of the area which they lead. */
async function findMentions(ctx: Context, viewer: Node, text: string): Promise<Mention[]> {
  const root = await findRoot(ctx, viewer, isAgency(viewer))
  if (root === undefined) return []
  const inScope = sql`u.is_agency = ${root.isAgency} and ${new Scope(root.path).covers(sql`u.path`)} and u.dissolved_on is null`
  // 红河 stands for 红河州, but a village's name without its ending is too often an ordinary word.
  return ctx.query(sql<Mention>`
    with named as materialized (
      select a.code, n.name from areas.area a
      cross join lateral (values (a.name), (a.short_name), (case when a.level <> 'VILLAGE' then regexp_replace(a.short_name, '(省|市|州|县|区|镇|乡|街道)$', '') end)) n(name)
      where length(n.name) > 1 and strpos(${text}, n.name) > 0)
    select u.id, u.path, u.short_name as unit_name, named.name from named join (${selectUnits}) u on u.area_code = named.code where ${inScope} and u.level is not null
    union select u.id, u.path, u.short_name, u.short_name from (${selectUnits}) u where ${inScope} and strpos(${text}, u.short_name) > 0 limit 500`)
}

/**
 * Turns mentions into terms. Of nested units, as in 金平县金河镇, the lowest is meant and the others only tell namesakes apart. A name that
 * stays ambiguous gets no term, and so is reported as not understood.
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
  return chosen.flatMap((mention) => {
    const meaning = meaningOf('范围', 'Scope', { zh: mention.unitName, en: mention.unitName })
    return phrases([mention.name], chosen.some((other) => isAbove(mention, other)) ? { meaning } : { meaning, unitId: mention.id })
  })
}

/** Returns a function that interprets texts without names of units, such as column headings. */
export async function createInterpreter(
  ctx: Context,
  viewer: Node,
  moreTerms: readonly Term[] = [],
): Promise<(text: string) => Interpretation> {
  const common = commonTerms(toMonthNumber(dayOf(ctx.now)))
  const candidates: Parameters<typeof matchText>[1][number][] = []
  for (const subject of await listSubjectsFor(ctx, viewer))
    candidates.push({
      subject,
      terms: [...moreTerms, ...subjectTerms(subject, await describeDimensions(ctx, subject, viewer.county)), ...common],
    })
  return (text) => matchText(text, candidates)
}

export async function interpretText(ctx: Context, viewer: Node, text: string): Promise<Interpretation> {
  const plain = normalize(text)
  return (await createInterpreter(ctx, viewer, unitTerms(plain, await findMentions(ctx, viewer, plain))))(text)
}
