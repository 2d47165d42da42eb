/** The visitor's place in a tour. It is stored on the device, because each chapter loads a new page. */
import { loadLocal } from '../../device.ts'
import type { TourId } from '../tourStarts.ts'
import { assessment } from './scripts/assessment.ts'
import { county } from './scripts/county.ts'
import { floating } from './scripts/floating.ts'
import { report } from './scripts/report.ts'
import { village } from './scripts/village.ts'
import type { Chapter } from './steps.ts'

export const tours: Record<TourId, Chapter[]> = { village, floating, assessment, report, county }

export interface Position {
  tour: TourId
  /** The chapter and its step count from 0. */
  chapter: number
  step: number
  /** The value of `Step.remember`. */
  record: string
  /** The address at which this chapter last showed a target, or empty. */
  path: string
}

export const formatPosition = ({ chapter, step, ...rest }: Position): string =>
  new URLSearchParams({ ...rest, chapter: String(chapter), step: String(step) }).toString()

/** @returns undefined if no tour runs, or if the stored step does not exist in this release */
export function loadPosition(): Position | undefined {
  const { tour = '', chapter = '0', step = '0', record = '', path = '' } = Object.fromEntries(new URLSearchParams(loadLocal('tour') ?? ''))
  const position = { tour: tour as TourId, chapter: Number(chapter), step: Number(step), record, path }
  return tour in tours && tours[position.tour][position.chapter]?.steps[position.step] ? position : undefined
}
