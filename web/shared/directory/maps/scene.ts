/** Projects a map's data into a scene that is ready to draw. */
import type { getMap } from '#contract/directory/maps'
import type { ReturnsOf } from '#contract/operation'
import type { Outline, Spot } from '#procedures'
import { boundingBox, projectSpot } from './view.ts'

export interface MapMark {
  id: string
  spot: Spot
  /** Each tone also has its own shape: square, circle, triangle and diamond, in this order. */
  tone: 'ok' | 'wait' | 'late' | 'accent'
  name: string
  /** The number of items that this mark represents. */
  count?: number
}

function projectShape(name: string, outlines: readonly Outline[]) {
  const rings = outlines.map((ring) => ring.map(projectSpot))
  return { name, rings, ...boundingBox(rings.flat()) }
}

export function buildScene(map: ReturnsOf<typeof getMap> | undefined, marks: readonly MapMark[] = []) {
  const { grids = [], sites = [], boundaries = [], bases = [], bounds } = map ?? {}
  const tilesOf = bases.find(({ kind }) => kind === 'TILES')?.areaCode
  const drawn = {
    grids: grids.map(({ name, outline }) => projectShape(name, [outline])),
    boundaries: boundaries.map(({ name, rings, own }) => ({ ...projectShape(name, rings), own })),
    sites: sites.map(({ name, spot }) => ({ name, at: projectSpot(spot) })),
    marks: marks.map((mark) => ({ ...mark, at: projectSpot(mark.spot) })),
  }
  const shapes = [...drawn.grids, ...drawn.boundaries.filter(({ own }) => own)]
  const tiled =
    tilesOf === undefined || bounds === undefined
      ? []
      : [projectSpot([bounds.west, bounds.north]), projectSpot([bounds.east, bounds.south])]
  return {
    ...drawn,
    tilesOf,
    approvals: [...new Set(bases.filter(({ kind }) => kind === 'TILES' || boundaries.length > 0).map(({ approval }) => approval))],
    /** The points that the initial view must include. */
    near: [...shapes.flatMap(({ rings }) => rings.flat()), ...[...drawn.sites, ...drawn.marks].map(({ at }) => at)],
    /** Used for the initial view if `near` is empty. */
    around: boundaries.length > 0 ? drawn.boundaries.flatMap(({ rings }) => rings.flat()) : tiled,
  }
}

export type Scene = ReturnType<typeof buildScene>
