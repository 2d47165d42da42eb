/** A case as it is read from its entries: its life, and the offices that stand on its sides. */
import { findPlaces, type Office, officesFor, successorOf } from '#modules/directory/agencies'
import { type Context, DomainError, type Node, type RawBuilder, type Services, sql } from '#platform'
import { type Answers, type CompiledCondition, isChosen, isOffice, latestOf, type Life, partsOf, type Procedure } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { openKey } from './storage/answers.ts'
import { type EntryRow, type Kept, openKept, timeLines } from './storage/packed.ts'

export interface Stored {
  county: string
  id: string
  number: string
  procedure: string
  version: number
  areaCode: string
  /** The party organisation it belongs to, if it is not the matter of a place. */
  organisationId: string | null
  /** The place that received it first: there it is counted. */
  receivedBy: string
  /** Null once it was erased, and where an organisation asks. */
  applicantId: string | null
  openedOn: string
  closedOn: string | null
  keySealed: Buffer | null
}

export type { EntryRow }

export interface CaseDetail extends Stored {
  defined: Procedure<CompiledCondition>
  key: Buffer | undefined
  rows: readonly EntryRow[]
  life: Life
  /** The office on each side that is one. */
  offices: ReadonlyMap<string, Office>
}

/** @throws Error when a definition was taken away under a running case */
export function definitionOf(code: string, version: number): Procedure<CompiledCondition> {
  const found = findProcedure(code, version)
  if (found === undefined) throw new Error(`${code} ${version} is no longer defined, and cases run under it`)
  return found
}

/** Sides of whoever has what was chosen in an answer: they are known once it was given. */
export const whoseIn = ({ sides }: Pick<Procedure<CompiledCondition>, 'sides'>): [name: string, field: string][] =>
  Object.entries(sides).flatMap(([name, side]) => (isOffice(side) && 'whose' in side ? [[name, side.whose] as [string, string]] : []))

/** A general branch, or an organisation of floating members, decides nothing for its branches: that is up to the committee above it. */
async function committeeFrom(ctx: Context, place: Node): Promise<Node> {
  const [above] =
    ['GENERAL_BRANCH', 'FLOATING_ORG'].includes(place.kind) && place.parentId !== null ? await findPlaces(ctx, [place.parentId]) : []
  return above === undefined ? place : committeeFrom(ctx, above)
}

/** The offices of all sides, by the place of the case, the organisation to which it belongs, and what was chosen. */
export async function officesOf(
  ctx: Context,
  defined: Pick<Procedure<CompiledCondition>, 'sides'>,
  { areaCode, organisationId }: { areaCode: string; organisationId: string | null },
  answers: Answers,
): Promise<Map<string, Office>> {
  const offices = Object.entries(defined.sides).flatMap(([name, side]) => (isOffice(side) ? [{ name, side }] : []))
  const placeIds = offices.map(({ side }) => {
    if ('matter' in side) return undefined
    if (!('whose' in side)) return organisationId ?? undefined
    const chosen = answers[side.whose]
    return isChosen(chosen) ? chosen.organisationId : undefined
  })
  const wanted = [...new Set(placeIds)].filter((id) => id !== undefined)
  const places = wanted.length === 0 ? [] : await findPlaces(ctx, wanted)
  const isAbove = offices.some(({ side }) => 'above' in side)
  const superiors = isAbove
    ? await findPlaces(
        ctx,
        places.flatMap(({ parentId }) => parentId ?? []),
      )
    : []
  const ofMatter = offices.flatMap(({ name, side }) => ('matter' in side ? [{ name, side }] : []))
  const found =
    ofMatter.length === 0
      ? []
      : await officesFor(
          ctx,
          areaCode,
          ofMatter.map(({ side }) => side),
        )
  const working = new Map<string, Office>()
  for (const place of places) working.set(place.id, await successorOf(ctx, place))
  const deciding = new Map<string, Office>()
  for (const place of superiors) deciding.set(place.id, await successorOf(ctx, await committeeFrom(ctx, place)))
  return new Map(
    offices.flatMap(({ name, side }, i): [string, Office][] => {
      const place = places.find(({ id }) => id === placeIds[i])
      // Above the highest there is nobody else.
      const superior = 'above' in side ? deciding.get(place?.parentId ?? '') : undefined
      const office = 'matter' in side ? found[ofMatter.findIndex((one) => one.name === name)] : (superior ?? working.get(place?.id ?? ''))
      return office === undefined ? [] : [[name, { id: office.id, path: office.path, name: office.name }]]
    }),
  )
}

/** What is answered to each question by now. */
export const latest = (
  { opens, steps, forms }: Procedure<CompiledCondition>,
  rows: readonly Pick<EntryRow, 'answers' | 'step'>[],
): Answers =>
  latestOf(rows.map(({ step, answers }) => ({ form: forms[(step === 'open' ? opens : steps[step])?.form ?? ''] ?? {}, answers })))

/** @param which SQL: a condition on `cases.case k` @throws DomainError NOT_FOUND */
export async function readCaseDetail(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  which: RawBuilder<unknown>,
  lock = false,
): Promise<CaseDetail> {
  const stored = await ctx.get(sql<Stored>`
    select county, id, number, procedure, version, area_code, organisation_id, received_by, applicant_id, opened_on,
      closed_on, key_sealed
    from cases.case k where ${which} ${lock ? sql`for update` : sql``}`)
  const { county, id } = stored
  const defined = definitionOf(stored.procedure, stored.version)
  const early = whoseIn(defined).length === 0 ? officesOf(ctx, defined, stored, {}) : undefined
  const [rows] = await Promise.all([
    ctx.query(sql<Kept<Omit<EntryRow, 'answers'>>>`
      select id, step, side, node_id, account_id, by_name, on_day as "on", at, state, answers as sealed
      from ${timeLines} e where county = ${county} and case_id = ${id} order by place`),
    early,
  ])
  // Behind the walls a case that is not the reader's has no entries.
  if (rows.length === 0) throw new DomainError('NOT_FOUND')
  const key = openKey(services, stored.keySealed)
  const opened = rows.flatMap((row): EntryRow[] => openKept(key, row))
  const life = lifeOf(defined, opened, county)
  return { ...stored, defined, key, rows: opened, life, offices: await (early ?? officesOf(ctx, defined, stored, life.answers)) }
}

/** The case that was chosen in the answer to this question. */
export async function chosenBy(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  answers: Answers,
  field: string,
  lock = false,
): Promise<CaseDetail | undefined> {
  const chosen = answers[field]
  return isChosen(chosen) ? readCaseDetail(ctx, services, sql`k.id = ${chosen.entryId}`, lock) : undefined
}

/** What a step of the machine brings from the one case that was chosen. */
export async function broughtBy(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  { forms, steps }: Procedure<CompiledCondition>,
  step: string,
  answers: Answers,
): Promise<Answers> {
  const form = Object.entries(forms[steps[step]?.form ?? ''] ?? {})
  const wanted = form.flatMap(([key, { from }]) => (from === undefined ? [] : [{ key, ...partsOf(from) }]))
  const [first] = wanted
  const about = first === undefined ? undefined : await chosenBy(ctx, services, answers, first.field)
  return Object.fromEntries(wanted.map(({ key, name }) => [key, about?.life.answers[name]]))
}

/** @param county its code */
export const lifeOf = (defined: Procedure<CompiledCondition>, rows: readonly EntryRow[], county: string): Life => ({
  entries: rows.map(({ step, side, accountId, on, at, state, answers }) => ({ step, side, who: accountId ?? '', on, at, state, answers })),
  answers: latest(defined, rows),
  at: county,
})

/** A case whatever the caller's walls: one that was just shown to them, or one that only the platform looks into. */
export const readShown = (
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  { county, id }: Pick<CaseDetail, 'county' | 'id'>,
): Promise<CaseDetail> =>
  ctx.as({ ...ctx.caller, record: id }, (part) => readCaseDetail(part, services, sql`k.county = ${county} and k.id = ${id}`))
