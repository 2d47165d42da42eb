/** Reads a board for a viewer: a signed-in post or a wall. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Board, type BoardFigure, type BoardKey, boardKeys } from '#contract/command/boards'
import type { NamedArea } from '#contract/command/jurisdictions'
import type { DashboardPeriod } from '#contract/data/periods'
import { isAgency, type Role } from '#contract/roles'
import { listScreenPins } from '#modules/data/analytics'
import { rollupsName } from '#modules/portal/overview'
import { type Context, domainError, type LocalizedText, type Node, projectionStatus, type RunInTransaction } from '#platform'
import { dayOf } from '#rules'
import type { AnswerCache } from './answerCache.ts'
import { definitions } from './definitions.ts'
import { readForces } from './forces.ts'
import { getPlace, type Place } from './place.ts'
import { readPinnedCharts } from './widgets/questions.ts'
import { periods, type Reading, type Source } from './widgets/widget.ts'

const [maxFigures, maxCharts] = [8, 4]
/** How long a board waits for analytics answers that it has never had. Later ones are marked as pending. */
const answerWaitMilliseconds = 400

export interface BoardRequest {
  viewer: Node
  /** Undefined for a wall. */
  role?: Role | undefined
  /** By default the viewer's first board. */
  board?: BoardKey | undefined
  area?: string | undefined
  /** By default each figure has its own. */
  period?: DashboardPeriod | undefined
}

const overviewNames: Record<NamedArea['level'], string> = {
  PROVINCE: '全省',
  PREFECTURE: '全州',
  COUNTY: '全县',
  TOWNSHIP: '全乡',
  VILLAGE: '全村',
}

/** The overview is named after the kind of area: 全省总览, 全市总览, 全镇总览. */
function titleOf(key: BoardKey, area: NamedArea | undefined): LocalizedText {
  const words = boardKeys.words[key]
  if (key !== 'overview' || area === undefined) return words
  const kind = /(街道|社区)$|[市区镇盟旗]$/.exec(area.name)
  return { ...words, zh: (kind === null ? overviewNames[area.level] : (kind[1] ?? `全${kind[0]}`)) + words.zh }
}

const mayShow = (viewer: Node, hasArea: boolean) => (part: { needs: 'party' | 'area' }) =>
  part.needs === 'party' ? !isAgency(viewer) : hasArea

/** Lists the boards that a unit has, in the order of rotation. */
export async function listBoardKeys(ctx: Context, viewer: Node, hasArea: boolean): Promise<BoardKey[]> {
  const hasPins = (await listScreenPins(ctx, viewer.id)).length > 0
  return boardKeys.filter((key) => (key === 'analyses' ? hasPins : mayShow(viewer, hasArea)(definitions[key])))
}

export const noBoardError = (): Error =>
  domainError(
    'KIND_NOT_APPLICABLE',
    '当前岗位没有这个看板。党建类看板仅对党组织开放，其他看板须有辖区，请选择其他看板或切换岗位。',
    'Your post does not have this board. Party boards are for party organisations, and the others need a jurisdiction. Choose another board or post.',
  )

function toFigure({ metric, period, isEmptyAt, asOf, href, recordsNote, ...reading }: Reading, place: Place, now: string): BoardFigure {
  const parts = place.regions.map((region) => {
    const part = reading.figureAt(region)
    return part?.value === 0 && isEmptyAt?.(region) ? { ...part, isEmpty: true as const } : part
  })
  const byRegion = parts.some((part) => part !== undefined) ? parts.map((part) => part ?? { value: null }) : []
  return {
    value: null,
    ...reading.figureAt(place),
    metric,
    period,
    ...(period === periods.LAST_YEAR && { isPeriodOver: true }),
    ...(isEmptyAt?.(place) && { isEmpty: true }),
    asOf: asOf === undefined ? now : asOf,
    byRegion,
    href: href ?? null,
    recordsNote,
  }
}

async function buildBoard(ctx: Context, answers: AnswerCache, { viewer, role, board, area, period }: BoardRequest): Promise<Board> {
  const [place, { lag }] = await Promise.all([getPlace(ctx, viewer, area), projectionStatus(ctx, rollupsName)])
  const hasArea = place.areaCode !== null
  const keys = await listBoardKeys(ctx, viewer, hasArea)
  const key = board ?? keys[0]
  // The board of pinned charts also opens while it is empty, and then says how to pin one.
  if (key === undefined || (key !== 'analyses' && !keys.includes(key))) throw noBoardError()
  const rollupsAsOf = new Date(ctx.now.getTime() - lag * 1000).toISOString()
  const source: Source = { ctx, viewer, role, place, answers, rollupsAsOf, period, month: dayOf(ctx.now).slice(0, 7) }
  const read = <Result>(widgets: readonly { needs: 'party' | 'area'; read(source: Source): Promise<Result> }[], most: number) =>
    Promise.all(
      widgets
        .filter(mayShow(viewer, hasArea))
        .slice(0, most)
        .map((widget) => widget.read(source)),
    )
  const [readings, charts] =
    key === 'analyses'
      ? [[], await readPinnedCharts(source)]
      : await Promise.all([read(definitions[key].figures, maxFigures), read(definitions[key].charts, maxCharts)])
  const asOf = ctx.now.toISOString()
  return {
    key,
    title: titleOf(key, place.trail.at(-1)),
    period: key === 'analyses' || key === 'assessment' ? undefined : period,
    boards: keys.map((each) => ({ key: each, title: titleOf(each, place.trail.at(-1)) })),
    placeName: place.name,
    trail: place.trail,
    organisationId: place.party?.id ?? null,
    dutyOfficeId: place.dutyOfficeId ?? null,
    regions: place.regions.map(({ name, areaCode, party, dutyOfficeId }) => ({
      name,
      areaCode,
      organisationId: party?.id ?? null,
      dutyOfficeId: dutyOfficeId ?? null,
    })),
    figures: readings.map((reading) => toFigure(reading, place, asOf)),
    charts,
    centre: key === 'analyses' ? undefined : await definitions[key].centre?.(source),
    ...(key === 'command' && { forces: await readForces(source) }),
    asOf,
  }
}

export const hasPendingParts = ({ figures, charts, centre }: Board): boolean =>
  figures.some(({ asOf }) => asOf === null) || charts.some(({ isPending }) => isPending) || (centre?.kind === 'party' && centre.isPending)

/**
 * Reads a board. A part whose analytics answer takes longer than a moment is marked as pending; a later call has it.
 * @param waits false: do not wait for such answers at all
 * @throws DomainError NOT_FOUND for an area outside the jurisdiction; KIND_NOT_APPLICABLE if the viewer does not have the board
 */
export async function readBoard(within: RunInTransaction, answers: AnswerCache, request: BoardRequest, waits = true): Promise<Board> {
  const build = () => within((ctx) => buildBoard(ctx, answers, request))
  const board = await build()
  const refreshed = answers.refresh()
  if (!waits || refreshed === undefined || !hasPendingParts(board)) return board
  await Promise.race([refreshed, sleep(answerWaitMilliseconds)])
  return build()
}
