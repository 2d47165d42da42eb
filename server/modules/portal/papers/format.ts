/** The field's words and dates as they stand on paper. Paper is Chinese, whatever language the pages are read in. */
import type { z } from 'zod'
import { type Gathering as GatheringShape, segmentKinds } from '#contract/party-life/meetings'
import { bytesOf, cut } from '#contract/characters'
import { dayOf as dayOfDate } from '#rules'

export type Gathering = z.output<typeof GatheringShape>

/** 支部党员大会、主题党日 — the kinds of a gathering in the order of its segments. */
export const kindsOf = ({ segments }: Pick<Gathering, 'segments'>): string =>
  segments.map(({ kind }) => segmentKinds.words[kind].zh).join('、')

/** 王伟, or 王伟（第一党小组） where there are two. */
export const nameIn = ({ name, apart }: Pick<Gathering['roster'][number], 'name' | 'apart'>): string =>
  apart === null ? name : `${name}（${apart.zh}）`

/** Confirmed, so that it can no longer change unseen. */
export const isSettled = ({ state }: Pick<Gathering, 'state'>): boolean => state === 'CONFIRMED' || state === 'ARCHIVED'

const weekdays = ['日', '一', '二', '三', '四', '五', '六']

/** 2026年11月5日. @param day `YYYY-MM-DD` */
export function formatDay(day: string): string {
  const [year, month, date] = day.split('-').map(Number)
  return `${year}年${month}月${date}日`
}

/** The day of a moment in Asia/Shanghai, `YYYY-MM-DD`. */
export const dayOfMoment = (moment: string): string => dayOfDate(new Date(moment))

/** 19:30. */
export const timeOf = (moment: string): string => new Date(Date.parse(moment) + 8 * 3_600_000).toISOString().slice(11, 16)

/** 2026年11月5日（星期四）. */
export function dateOf(moment: string): string {
  const day = dayOfMoment(moment)
  return `${formatDay(day)}（星期${weekdays[new Date(`${day}T00:00:00Z`).getUTCDay()] ?? ''}）`
}

/** 2026年11月5日（星期四）19:30至21:00. */
export function spanOf(from: string, until: string | null): string {
  const start = `${dateOf(from)}${timeOf(from)}`
  if (until === null) return start
  return dayOfMoment(until) === dayOfMoment(from) ? `${start}至${timeOf(until)}` : `${start}至${dateOf(until)}${timeOf(until)}`
}

/** The day it counts for: on which it was held, or is to be. */
export const dayOf = ({ heldOn, plannedStart }: Pick<Gathering, 'heldOn' | 'plannedStart'>): string => heldOn ?? dayOfMoment(plannedStart)

/** A sentence of the platform as it is printed: no space between Chinese and a number. */
export const tight = (sentence: string): string =>
  sentence.replaceAll(/(?<=[\p{Script=Han}（，；。]) (?=\d)|(?<=\d) (?=\p{Script=Han})/gu, '')

/** File systems take 255 bytes for a name; a number before it and its ending fit too. */
const mostNameBytes = 200

/** A name for a file or a folder, without what a file system refuses, never too long. */
export function nameOnDisk(parts: readonly string[]): string {
  const name = parts
    .map((part) => part.replaceAll(/[\p{Cc}\p{Cf}<>:"/\\|?*]/gu, ' ').trim())
    .filter((part) => part !== '')
    .join('_')
  return cut(name, mostNameBytes, bytesOf).replace(/[. ]+$/, '')
}

export const fileName = (parts: readonly string[], ending: string): string => `${nameOnDisk(parts)}.${ending}`
