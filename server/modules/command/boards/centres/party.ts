/** The centre of the party board: flows of floating members, and published photos of activities. */
import type { CentreOf } from '#contract/command/boardCentres'
import { createFigureLookup, remainderOf } from '#contract/data/figures'
import { type Answer, type Figure, Question } from '#contract/data/question'
import { listPublicCovers } from '#modules/media/news'
import { mayShowCount } from '#platform'
import type { Source } from '../widgets/widget.ts'

type FlowGroups = NonNullable<CentreOf<'party'>['flows']>['origins']

const [maxNamedGroups, maxPhotos] = [5, 9]

/** Analytics answers have small groups hidden and follow the sign-in policy. The exact flows are only for readers of the registrations. */
const questions = ['unit', 'destination'].map((by) => Question.parse({ subject: 'floating', metrics: ['floating'], dimensions: [by] }))

const totalOf = (answer: Answer): Figure => createFigureLookup(answer)(null)[0] ?? { value: null }

/** Uses only figures that the answer shows, so the sum reveals nothing new. */
function sumOthers(total: Figure, named: readonly Figure[], others: readonly Figure[]): Figure {
  const value = others.some(({ isHidden }) => isHidden)
    ? remainderOf(total, named, { isAdditive: true })
    : others.reduce((sum, figure) => sum + (figure.value ?? 0), 0)
  return mayShowCount(value) ? { value, ...(total.isRounded && { isRounded: true }) } : { value: null, isHidden: true }
}

/** @returns no groups if all are hidden */
function toGroups(answer: Answer, { place }: Source): FlowGroups {
  const lookUp = createFigureLookup(answer)
  const groups = (answer.dimensions[0]?.values ?? []).flatMap(({ key, label }) => {
    const [members] = lookUp(key)
    const region = place.regions.find(({ party }) => party?.id === key)
    return members?.value || members?.isHidden ? { name: region ? { zh: region.name, en: region.name } : label, members } : []
  })
  const figures = groups.map(({ members }) => members)
  const largest = figures
    .filter(({ isHidden }) => !isHidden)
    .toSorted((a, b) => (b.value ?? 0) - (a.value ?? 0))
    .slice(0, maxNamedGroups)
  const named = groups.filter(({ members }) => largest.includes(members))
  const others = figures.filter((figure) => !largest.includes(figure))
  return named.length === 0 || others.length === 0
    ? named
    : [...named, { name: null, members: sumOthers(totalOf(answer), largest, others) }]
}

/** Every viewer gets the same content, because a whole room sees a big screen. */
export async function readPartyCentre(source: Source): Promise<CentreOf<'party'>> {
  const { party } = source.place
  if (party === undefined) return { kind: 'party', flows: null, isPending: false, photos: [] }
  const [from, to] = questions.map((question) => source.answers.peek(party, question))
  return {
    kind: 'party',
    flows: from && to ? { total: totalOf(from), origins: toGroups(from, source), destinations: toGroups(to, source) } : null,
    isPending: from === undefined || to === undefined,
    photos: await listPublicCovers(source.ctx, party, maxPhotos),
  }
}
