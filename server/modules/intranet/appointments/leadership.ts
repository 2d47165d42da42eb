/** Analysis of a leading body (班子分析): its structure, vacancies, terms and coming retirements, before and after simulated moves. */
import { listMinorityCodes } from '#contract/codes'
import type { analyzeLeadership } from '#contract/intranet/appointments'
import { educationTiers, sexes } from '#contract/intranet/personnel'
import type { ReturnsOf } from '#contract/operation'
import {
  educationIndexOf,
  findPostStart,
  findRetirement,
  listCadreFacts,
  listCadreFiles,
  logCadreListAccess,
} from '#modules/intranet/cadres'
import { type Call, type Context, DomainError, type LocalizedText, type Services } from '#platform'
import { yearsOld } from '#rules'
import { leavesSeat, maxTenureYears, type Move } from '#rules/appointment'
import { loadPlannedStaffing, readMoves } from './establishment.ts'
import { listOwnAndKinFileIds, type Staffing, textOf } from './staffing.ts'

type Analysis = ReturnsOf<typeof analyzeLeadership>
type Seat = Staffing['seats'][number]

/** A person in a leading position. `since` is null if the file has no date. */
interface Tenure {
  id: string
  seat: Seat
  since: string | null
  /** The person's facts once the moves are made. */
  facts: Parameters<typeof findRetirement>[1]
}

const unknown = { zh: '不详', en: 'Unknown' }
const yearsAhead = 5
const bothLanguages = (text: string): LocalizedText => ({ zh: text, en: text })

/** Lists who holds these positions once the moves are made, in the order of the positions. */
function listTenures(staffing: Staffing, seats: readonly Seat[], moves: readonly Move[]): Tenure[] {
  const { holders, now, factsOf, factsOfKind, when } = staffing
  const stays = (id: string, seatId: string | null) => moves.every((move) => move.holderId !== id || !leavesSeat(move, seatId))
  const factsAfterMoves = (id: string): Tenure['facts'] => [
    ...factsOf(id).filter(({ kind, positionId }) => kind !== 'OFFICE' || stays(id, positionId)),
    ...moves.flatMap(({ holderId, seatId }) => {
      const position = holderId === id ? staffing.seats.find((seat) => seat.id === seatId)?.position : undefined
      return position ? { kind: 'OFFICE' as const, from: when.on, until: null, unitId: null, answers: { level: position.level } } : []
    }),
  ]
  const all = [
    ...holders.flatMap(({ id }) =>
      now(id, 'OFFICE').flatMap((fact) =>
        stays(id, fact.positionId) ? [{ id, positionId: fact.positionId, since: findPostStart(fact, factsOfKind(id, 'OFFICE')) }] : [],
      ),
    ),
    ...moves.map(({ holderId, seatId }) => ({ id: holderId, positionId: seatId, since: when.on })),
  ]
  const bySeat = Map.groupBy(all, ({ positionId }) => positionId)
  return seats.flatMap((seat) => (bySeat.get(seat.id) ?? []).map(({ id, since }) => ({ id, seat, since, facts: factsAfterMoves(id) })))
}

async function loadDescriber(ctx: Context, call: Call<typeof analyzeLeadership>, staffing: Staffing, ids: readonly string[]) {
  const files = new Map((await listCadreFiles(ctx, call.node)).map((file) => [file.id, file]))
  const education = Map.groupBy(await listCadreFacts(ctx, call.node, ['EDUCATION'], ids), ({ cadreId }) => cadreId)
  const { on } = staffing.when
  return ({ id, seat, since, facts }: Tenure) => {
    const { name = '', sex = 'MALE' } = files.get(id) ?? {}
    const { bornOn, ethnicity, joinedOn, otherParty } = staffing.particulars(id)
    return {
      id,
      name,
      title: seat.name,
      sex,
      age: bornOn === undefined ? null : yearsOld(textOf(bornOn), on),
      years: since === null ? null : yearsOld(since, on),
      retiresIn: findRetirement(sex, facts, on)?.month ?? null,
      education: educationIndexOf((education.get(id) ?? []).filter(({ until }) => (until ?? on) <= on)),
      isMinority: ethnicity === undefined ? null : listMinorityCodes().some((code) => code === ethnicity),
      isMember: joinedOn !== undefined || /^(中共|中国共产党|共产)?(正式|预备)?党员$/.test(textOf(otherParty)),
    }
  }
}
type Member = ReturnType<Awaited<ReturnType<typeof loadDescriber>>>

/** `groupOf` gives the index of a member's category. Null is unknown, and an index past the categories is not counted. */
type Breakdown = [key: string, title: LocalizedText, categories: LocalizedText[], groupOf: (member: Member) => number | null]

function listBreakdowns({ when }: Staffing): Breakdown[] {
  const band = (value: number | null, limits: readonly number[]) => (value === null ? null : limits.filter((limit) => value > limit).length)
  const [year, most] = [Number(when.on.slice(0, 4)), maxTenureYears(when)]
  const ages = [
    { zh: '35岁及以下', en: 'Up to 35' },
    ...[36, 41, 46, 51].map((age) => ({ zh: `${age}–${age + 4}岁`, en: `${age}–${age + 4}` })),
    { zh: '56岁及以上', en: '56 and over' },
  ]
  const terms = [
    { zh: '不满3年', en: 'Under 3 years' },
    { zh: '3–4年', en: '3–4 years' },
    { zh: `5–${most - 1}年`, en: `5–${most - 1} years` },
    { zh: `满${most}年`, en: `${most} years or more` },
  ]
  const years = Array.from({ length: yearsAhead + 1 }, (_, n) =>
    n === 0 ? { zh: `${year}年及以前`, en: `By ${year}` } : bothLanguages(String(year + n)),
  )
  return [
    ['age', { zh: '年龄结构', en: 'Age' }, ages, ({ age }) => band(age, [35, 40, 45, 50, 55])],
    [
      'education',
      { zh: '学历结构', en: 'Education' },
      educationTiers.map((level) => educationTiers.words[level]),
      ({ education }) => education,
    ],
    ['sex', { zh: '性别结构', en: 'Sex' }, sexes.map((sex) => sexes.words[sex]), ({ sex }) => sexes.indexOf(sex)],
    [
      'ethnicity',
      { zh: '民族结构', en: 'Ethnicity' },
      [
        { zh: '汉族', en: 'Han' },
        { zh: '少数民族', en: 'Minorities' },
      ],
      ({ isMinority }) => (isMinority === null ? null : Number(isMinority)),
    ],
    [
      'party',
      { zh: '党内外结构', en: 'Party membership' },
      [
        { zh: '中共党员', en: 'Members' },
        { zh: '党外干部', en: 'Non-members' },
      ],
      ({ isMember }) => Number(!isMember),
    ],
    ['term', { zh: '任现职年限', en: 'Years in post' }, terms, (member) => band(member.years, [2, 4, most - 1])],
    [
      'retirement',
      { zh: `${yearsAhead}年内到退休年龄`, en: `Retirements within ${yearsAhead} years` },
      years,
      ({ retiresIn }) => (retiresIn === null ? null : Math.max(0, Number(retiresIn.slice(0, 4)) - year)),
    ],
  ]
}

/** @throws DomainError NOT_FOUND for another office's unit, and the errors of a simulation */
export async function getLeadershipAnalysis(ctx: Context, services: Services, call: Call<typeof analyzeLeadership>): Promise<Analysis> {
  const { node, body } = call
  const staffing = await loadPlannedStaffing(ctx, node, body.plannedOn)
  if (body.unitId !== undefined && !staffing.units.some(({ id }) => id === body.unitId)) throw new DomainError('NOT_FOUND')
  const moves = await readMoves(ctx, services, node, staffing, body.moves)
  const seats = staffing.seats.filter(({ leads, abolished, unitId }) => leads && !abolished && unitId === (body.unitId ?? unitId))
  const tenures = [listTenures(staffing, seats, []), listTenures(staffing, seats, moves)]
  const describe = await loadDescriber(
    ctx,
    call,
    staffing,
    tenures.flat().map(({ id }) => id),
  )
  const hiddenIds = await listOwnAndKinFileIds(ctx, node)
  const [before, after] = tenures.map((held) => {
    // A person with two leading positions counts once, in the first.
    const members = [...Map.groupBy(held, ({ id }) => id).values()].flatMap(([first]) => (first ? describe(first) : []))
    const ages = members.flatMap(({ age }) => age ?? [])
    const filled = Map.groupBy(held, ({ seat }) => seat)
    const vacancies = seats.flatMap((seat) => {
      const count = seat.places - (filled.get(seat)?.length ?? 0)
      return count === 0 ? [] : [{ title: seat.name, count }]
    })
    const listed = members.map(({ id, name, title, age, years, retiresIn }) =>
      hiddenIds.has(id) ? { id, name, title, age: null, years: null, retiresIn: null } : { id, name, title, age, years, retiresIn },
    )
    const averageAge = ages.length === 0 ? null : Math.round((10 * ages.reduce((sum, age) => sum + age, 0)) / ages.length) / 10
    return { members, team: { members: listed, filled: held.length, vacancies, averageAge } }
  })
  if (before === undefined || after === undefined) throw new Error('the analysis has two states')
  const charts = listBreakdowns(staffing).map(([key, title, named, groupOf]) => {
    const hasUnknown = [...before.members, ...after.members].some((member) => groupOf(member) === null)
    const count = (members: readonly Member[]) =>
      [...named.keys(), ...(hasUnknown ? [null] : [])].map((group) => members.filter((member) => groupOf(member) === group).length)
    return { key, title, categories: hasUnknown ? [...named, unknown] : named, before: count(before.members), after: count(after.members) }
  })
  const places = seats.reduce((sum, seat) => sum + seat.places, 0)
  const countPlaces = ({ filled, vacancies }: typeof before.team) => {
    const total = (sign: number) => vacancies.reduce((sum, { count }) => sum + Math.max(0, sign * count), 0)
    return [places, filled, total(1), total(-1)]
  }
  const categories = [
    { zh: '核定职数', en: 'Places' },
    { zh: '实配', en: 'Filled' },
    { zh: '空缺', en: 'Vacant' },
    { zh: '超配', en: 'Overfilled' },
  ]
  return {
    places,
    before: before.team,
    after: after.team,
    charts: [
      {
        key: 'places',
        title: { zh: '职数配备', en: 'Places' },
        categories,
        before: countPlaces(before.team),
        after: countPlaces(after.team),
      },
      ...charts,
    ],
    watermark: await logCadreListAccess(ctx, node, 'APPOINTMENT', ['BASIC', 'CAREER', 'EDUCATION'], null),
  }
}
