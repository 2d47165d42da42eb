/** Loads an office's positions and people in the form that rules/intranet/moves.ts needs. Reads no sealed facts. */
import {
  type Fact,
  findDeath,
  findExpulsion,
  listCadreFacts,
  listCadreFiles,
  isUndated,
  listPromotionBars,
  isOwnOrKinFile,
  createKinResolver,
  listUnitsAndPositions,
} from '#modules/intranet/cadres'
import { levels } from '#contract/intranet/personnel'
import { type Context, type Node, sql } from '#platform'
import { dayOf, type RuleContext } from '#rules'
import type { Holder, Seat } from '#rules/appointment'

export const rankOfLevel = (level: unknown): number =>
  Math.max(
    0,
    levels.toReversed().findIndex((one) => one === level),
  )
export const textOf = (answer: unknown): string => (typeof answer === 'string' ? answer : '')
export const isActiveOn =
  (day: string) =>
  ({ from, until }: Pick<Fact, 'from' | 'until'>): boolean =>
    from <= day && (until === null || day <= until)

/** Shortens an area name as files write it: 金平苗族瑶族傣族自治县 becomes 金平. */
const shortAreaName = (area: string): string => area.replace(/(?<=..)(.{1,3}族.*|镇|乡|街道|县|市|区|州)$/u, '')

function sanctionsOfHolder(facts: readonly Fact[]): Pick<Holder, 'sanctionUntil' | 'partySanctions'> {
  const sanctions = listPromotionBars(facts)
  const administrativeEnds = sanctions.flatMap(({ isParty, until }) => (isParty ? [] : until))
  return { sanctionUntil: administrativeEnds.toSorted().at(-1), partySanctions: sanctions.filter(({ isParty }) => isParty) }
}

/** Converts an `OFFICE` fact for the appointment rules. */
export const toHeldOffice = ({ positionId, answers, from, until }: Fact): Holder['offices'][number] => ({
  seatId: positionId,
  rung: rankOfLevel(answers['level']),
  from,
  until,
  isUndated: isUndated({ answers }),
})

export async function loadSeats(ctx: Context, office: Node) {
  const { units, positions } = await listUnitsAndPositions(ctx, office)
  const areas = await ctx.query(sql<{ code: string; name: string }>`
    select code, name from areas.area where code = any(${units.flatMap(({ areaCode }) => areaCode ?? [])}::text[])`)
  const seats = units.flatMap((unit) => {
    const own = positions.filter(({ unitId }) => unitId === unit.id)
    const area = areas.find(({ code }) => code === unit.areaCode)?.name ?? (unit.kind === 'TOWNSHIP' ? unit.name : undefined)
    return own.map((position): Seat & { position: typeof position } => {
      const { id, unitId, name, level, places, reportsTo, leads, guarded, abolishedOn } = position
      const region = area !== undefined && leads && level === unit.level ? shortAreaName(area) : null
      return {
        id,
        unitId,
        name: `${unit.name}${name}`,
        rung: rankOfLevel(level),
        places,
        reportsTo,
        leads,
        guarded,
        region,
        abolished: abolishedOn !== null,
        position,
      }
    })
  })
  return { units, seats: seats.toSorted((a, b) => Number(a.abolished) - Number(b.abolished)) }
}

export async function loadStaffing(ctx: Context, office: Node) {
  const when: RuleContext = { on: dayOf(ctx.now), at: office.county }
  const files = await listCadreFiles(ctx, office)
  const facts = Map.groupBy(
    await listCadreFacts(ctx, office, ['PARTICULARS', 'OFFICE', 'REGISTRATION', 'KIN', 'SANCTION', 'REMARK', 'ASSESSMENT']),
    (fact) => `${fact.cadreId} ${fact.kind}`,
  )
  const factsOfKind = (id: string, kind: Fact['kind']) => facts.get(`${id} ${kind}`) ?? []
  const now = (id: string, kind: Fact['kind']) => factsOfKind(id, kind).filter(isActiveOn(when.on))
  const particulars = (id: string) => factsOfKind(id, 'PARTICULARS').at(-1)?.answers ?? {}
  const resolveKin = createKinResolver(files, (id) => particulars(id)['bornOn'])
  const holders = files.map(({ id, name }): Holder => ({
    id,
    name,
    offices: factsOfKind(id, 'OFFICE').map(toHeldOffice),
    kin: now(id, 'KIN').flatMap(resolveKin),
    home: ['nativePlace', 'birthPlace'].map((key) => textOf(particulars(id)[key])).join(' '),
    ...sanctionsOfHolder([...factsOfKind(id, 'SANCTION'), ...factsOfKind(id, 'REMARK')]),
    finalDeparture: (findDeath(factsOfKind(id, 'REGISTRATION')) ?? findExpulsion(factsOfKind(id, 'SANCTION')))?.words,
    ratings: factsOfKind(id, 'ASSESSMENT').flatMap(({ answers }) =>
      answers['of'] === 'YEAR' ? { year: Number(answers['year']), outcome: textOf(answers['outcome']) } : [],
    ),
    hasLeft: factsOfKind(id, 'REGISTRATION').length > 0 && [...now(id, 'REGISTRATION'), ...now(id, 'OFFICE')].length === 0,
    trialUntil: now(id, 'OFFICE')
      .map(({ answers }) => textOf(answers['trialUntil']))
      .toSorted()
      .at(-1),
  }))
  const held = holders.flatMap((holder) =>
    [...new Set(now(holder.id, 'OFFICE').map(({ positionId }) => positionId))].map((seatId) => ({ holder, seatId })),
  )
  return {
    ...(await loadSeats(ctx, office)),
    holders,
    bySeat: Map.groupBy(held, ({ seatId }) => seatId),
    when,
    now,
    factsOfKind,
    particulars,
  }
}
export type Staffing = Awaited<ReturnType<typeof loadStaffing>>

/** Returns the ids of the files that the caller may not handle: their own and their relatives'. */
export async function listOwnAndKinFileIds(ctx: Context, office: Node): Promise<Set<string>> {
  const files = await ctx.query(sql<{ id: string }>`select id from cadres.file f where node_id = ${office.id} and ${isOwnOrKinFile(ctx)}`)
  return new Set(files.map(({ id }) => id))
}
