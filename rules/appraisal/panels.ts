/**
 * Draws expert panels 专家组抽签. The same seed and lists give the same panels on every machine, so the draw can be verified.
 *
 * A backtracking search assigns units to panels one by one. After each assignment, an exact bipartite matching checks that every seat can
 * still be filled by an expert who knows its field and has no conflict with the panel's units.
 */
import { SeededRandom } from '../seededRandom.ts'
import type { LocalizedText } from '../rule.ts'

export interface Expert {
  id: string
  fields: readonly string[]
  /** Ids of the units that the expert must not assess. */
  conflicts: readonly string[]
}

/** The order of experts and of units does not matter. */
export interface DrawInput {
  seed: string
  experts: readonly Expert[]
  units: readonly { id: string; name: string }[]
  panels: number
  /** One entry per panel seat: the required field, or null for any. */
  seats: readonly (string | null)[]
}

export interface Panel {
  /** In the order of `seats`. */
  experts: string[]
  units: string[]
}

export type DrawObstacle =
  | { what: 'UNITS' }
  /** Too few experts for the seats, or for `fields` if not empty. Experts with too many conflicts to join any panel are not counted. */
  | { what: 'EXPERTS'; fields: string[]; needed: number; have: number }
  /** Too few experts without a conflict for this unit's panel. */
  | { what: 'UNIT'; unitId: string; fields: string[]; needed: number; have: number }
  /** The search was complete and found no solution. */
  | { what: 'CONFLICTS' }
  /** The search reached its limit. Another seed may succeed. */
  | { what: 'GAVE_UP' }

export type DrawResult = { panels: Panel[] } | { obstacle: DrawObstacle; sentence: LocalizedText }

/** The search gives up after this many unit assignments. Changing the limit can change the result of a published seed. */
const maxAttempts = 2000

/** The expert in each seat, as one flat list over all panels. */
type Seating = (Expert | undefined)[]

const sortById = <T extends { id: string }>(list: readonly T[]) => list.toSorted((a, b) => (a.id < b.id ? -1 : 1))
const knowsField = (expert: Expert, field: string | null) => field === null || expert.fields.includes(field)
const hasNoConflict = (expert: Expert, units: readonly string[]) => !expert.conflicts.some((unit) => units.includes(unit))

/**
 * Fills the empty seats, moving seated experts where needed (augmenting paths).
 * @returns undefined on success; otherwise a set of seats that has one candidate too few
 */
function fillSeats(seated: Seating, experts: readonly Expert[], fits: (expert: Expert, seat: number) => boolean): number[] | undefined {
  const take = (seat: number, seen: Set<number>): boolean => {
    seen.add(seat)
    const found =
      experts.find((expert) => !seated.includes(expert) && fits(expert, seat)) ??
      experts.find((expert) => !seen.has(seated.indexOf(expert)) && fits(expert, seat) && take(seated.indexOf(expert), seen))
    if (found !== undefined) seated[seat] = found
    return found !== undefined
  }
  for (const [seat, holder] of seated.entries()) {
    const seen = new Set<number>()
    if (holder === undefined && !take(seat, seen)) return [...seen]
  }
  return undefined
}

/** Returns the shortage of experts for this number of panels, if there is one. */
function findShortage(experts: readonly Expert[], seats: DrawInput['seats'], panels: number) {
  if (experts.length < seats.length * panels) return { fields: [], needed: seats.length * panels, have: experts.length }
  const requiredFields = Array.from({ length: panels }, () => seats.filter((field) => field !== null)).flat()
  const stuck = fillSeats(
    requiredFields.map(() => undefined),
    experts,
    (expert, seat) => knowsField(expert, requiredFields[seat] ?? null),
  )
  if (stuck === undefined) return undefined
  const fields = [...new Set(requiredFields.filter((_, seat) => stuck.includes(seat)))].toSorted()
  const have = experts.filter((expert) => fields.some((field) => knowsField(expert, field))).length
  return { fields, needed: requiredFields.filter((field) => fields.includes(field)).length, have }
}

function searchPanels({ panels, seats }: DrawInput, experts: readonly Expert[], units: readonly string[]): Panel[] | DrawObstacle {
  const unitsByPanel = Array.from({ length: panels }, (): string[] => [])
  const [least, larger] = [Math.floor(units.length / panels), units.length % panels]
  const fits = (expert: Expert, seat: number) =>
    knowsField(expert, seats[seat % seats.length] ?? null) && hasNoConflict(expert, unitsByPanel[Math.floor(seat / seats.length)] ?? [])
  let attemptsLeft = maxAttempts
  const assignUnit = (next: number, before: Seating): Seating | undefined => {
    const seated = before.map((expert, seat) => (expert !== undefined && fits(expert, seat) ? expert : undefined))
    if (fillSeats(seated, experts, fits) !== undefined) return undefined
    const unit = units[next]
    if (unit === undefined) return seated
    const most = unitsByPanel.filter(({ length }) => length > least).length < larger ? least + 1 : least
    // Empty panels are interchangeable, so try only the first.
    const open = unitsByPanel.filter(
      (panelUnits, at) => panelUnits.length < most && (panelUnits.length > 0 || unitsByPanel[at - 1]?.length !== 0),
    )
    for (const panelUnits of open.toSorted((a, b) => a.length - b.length)) {
      attemptsLeft -= 1
      if (attemptsLeft < 0) return undefined
      panelUnits.push(unit)
      const found = assignUnit(next + 1, seated)
      if (found !== undefined) return found
      panelUnits.pop()
    }
    return undefined
  }
  const found = assignUnit(0, Array.from({ length: panels * seats.length }))
  if (found === undefined) return { what: attemptsLeft < 0 ? 'GAVE_UP' : 'CONFLICTS' }
  const ids = found.map((expert) => expert?.id ?? '')
  return unitsByPanel.map((panelUnits, at) => ({
    experts: ids.slice(at * seats.length, (at + 1) * seats.length),
    units: panelUnits.toSorted(),
  }))
}

function draw(input: DrawInput): Panel[] | DrawObstacle {
  const { panels, seats } = input
  if (input.units.length < panels) return { what: 'UNITS' }
  const random = new SeededRandom(input.seed)
  const units = random.shuffled(sortById(input.units)).map(({ id }) => id)
  const experts = random
    .shuffled(sortById(input.experts))
    .filter((expert) => units.filter((unit) => hasNoConflict(expert, [unit])).length >= Math.floor(units.length / panels))
  const lacking = findShortage(experts, seats, panels)
  if (lacking !== undefined) return { what: 'EXPERTS', ...lacking }
  const freeOf = (unit: string) => input.experts.filter((expert) => hasNoConflict(expert, [unit]))
  for (const unitId of units.toSorted()) {
    const short = findShortage(freeOf(unitId), seats, 1)
    if (short !== undefined) return { what: 'UNIT', unitId, ...short }
  }
  // Assign the units with the fewest eligible experts first, so that dead ends appear early.
  const choice = new Map(units.map((unit) => [unit, freeOf(unit).length]))
  const tight = (unit: string) => Math.min(choice.get(unit) ?? 0, Math.ceil(experts.length * 0.75))
  return searchPanels(
    input,
    experts,
    units.toSorted((a, b) => tight(a) - tight(b)),
  )
}

/**
 * Draws the panels, or explains why it cannot. Their unit counts differ by at most one. No expert is in two panels or has a conflict with a
 * unit of their panel.
 * @param fieldWords the label of each field
 */
export function drawPanels(input: DrawInput, fieldWords: Readonly<Record<string, LocalizedText>> = {}): DrawResult {
  const found = draw(input)
  return Array.isArray(found) ? { panels: found } : { obstacle: found, sentence: describeObstacle(found, input, fieldWords) }
}

function describeObstacle(
  obstacle: DrawObstacle,
  { panels, units, experts }: DrawInput,
  fieldLabels: Readonly<Record<string, LocalizedText>>,
): LocalizedText {
  if (obstacle.what === 'UNITS')
    return {
      zh: `仅有${units.length}个单位，无法分为${panels}组，请减少组数。`,
      en: `${units.length} units cannot be split among ${panels} panels. Reduce the number of panels.`,
    }
  if (obstacle.what === 'CONFLICTS')
    return {
      zh: '符合回避要求的专家不足，请增邀专家或减少每组人数。',
      en: 'Too few experts are free of conflicts. Invite more or reduce the panel size.',
    }
  if (obstacle.what === 'GAVE_UP')
    return {
      zh: `尝试${maxAttempts}次仍未完成分组，但不代表无法分组。请重新抽签或增邀专家。`,
      en: `No grouping was found in ${maxAttempts} attempts, but one may exist. Draw again or invite more experts.`,
    }
  const { fields, needed, have } = obstacle
  const named = (language: 'zh' | 'en') => fields.map((field) => fieldLabels[field]?.[language] ?? field)
  const who =
    fields.length === 0
      ? { zh: '专家', en: 'experts' }
      : { zh: `熟悉${named('zh').join('或')}的专家`, en: `experts in ${named('en').join(' or ')}` }
  const more = { zh: `请再邀请至少${needed - have}位`, en: `Invite at least ${needed - have} more` }
  if (obstacle.what === 'UNIT') {
    const name = units.find(({ id }) => id === obstacle.unitId)?.name
    return {
      zh: `考核${name}需${needed}位${who.zh}，无需回避的仅${have}位。${more.zh}无需回避的专家。`,
      en: `${name} needs ${needed} ${who.en}, and only ${have} have no conflict with it. ${more.en} who have none.`,
    }
  }
  const barred = experts.filter((expert) => fields.length === 0 || fields.some((field) => knowsField(expert, field))).length - have
  const aside = barred === 0 ? undefined : { zh: `（另有${barred}位回避单位过多）`, en: ` (${barred} others have too many conflicts)` }
  return {
    zh: `${panels}个组共需${needed}位${who.zh}，现有${have}位${aside?.zh ?? ''}。${more.zh}，或调整分组条件。`,
    en: `${panels} panels need ${needed} ${who.en}, and there are ${have}${aside?.en ?? ''}. ${more.en}, or lower the requirements.`,
  }
}

/** Draws a replacement among the experts without a conflict with the unit. Prefers experts who know the seat's field. */
export function drawReplacement(seed: string, experts: readonly Expert[], unitId: string, field: string | null): string | undefined {
  const able = new SeededRandom(seed).shuffled(sortById(experts)).filter((expert) => hasNoConflict(expert, [unitId]))
  return (able.find((expert) => knowsField(expert, field)) ?? able[0])?.id
}
