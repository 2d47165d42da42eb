/** Formats names, dates and file names for documents. Documents are always in Chinese, regardless of the UI language. */
import type { z } from 'zod'
import { type Gathering as GatheringShape, segmentName } from '#contract/party-life/meetings'
import { bytesOf, cut } from '#contract/characters'
import { dayOf as dayOfDate } from '#rules'

export type Gathering = z.output<typeof GatheringShape>

/** 支部党员大会、主题党日 — the kinds of a gathering in the order of its segments. */
export const kindsOf = ({ segments, aboveBranches }: Pick<Gathering, 'segments' | 'aboveBranches'>): string =>
  segments.map(({ kind }) => segmentName(kind, { aboveBranches }).zh).join('、')

/** Formats a name as 王伟, or as 王伟（第一党小组） if two members share it. */
export const formatRosterName = ({ name, apart }: Pick<Gathering['roster'][number], 'name' | 'apart'>): string =>
  apart === null ? name : `${name}（${apart.zh}）`

/** Checks whether the record is confirmed or archived, so that it changes only by visible amendment. */
export const isConfirmedRecord = ({ state }: Pick<Gathering, 'state'>): boolean => state === 'CONFIRMED' || state === 'ARCHIVED'

const weekdays = ['日', '一', '二', '三', '四', '五', '六']

/** 2026年11月5日. @param day `YYYY-MM-DD` */
export function formatDay(day: string): string {
  const [year, month, date] = day.split('-').map(Number)
  return `${year}年${month}月${date}日`
}

/** The day of a moment in Asia/Shanghai, `YYYY-MM-DD`. */
export const dayOfMoment = (moment: string): string => dayOfDate(new Date(moment))

/** 19:30. */
export const formatClockTime = (moment: string): string => new Date(Date.parse(moment) + 8 * 3_600_000).toISOString().slice(11, 16)

/** 2026年11月5日（星期四）. */
export function formatDateWithWeekday(moment: string): string {
  const day = dayOfMoment(moment)
  return `${formatDay(day)}（星期${weekdays[new Date(`${day}T00:00:00Z`).getUTCDay()] ?? ''}）`
}

/** 2026年11月5日（星期四）19:30至21:00. */
export function formatTimeRange(from: string, until: string | null): string {
  const start = `${formatDateWithWeekday(from)}${formatClockTime(from)}`
  if (until === null) return start
  return dayOfMoment(until) === dayOfMoment(from)
    ? `${start}至${formatClockTime(until)}`
    : `${start}至${formatDateWithWeekday(until)}${formatClockTime(until)}`
}

/** Returns the day on which a gathering was held, or else its planned day. */
export const dayOf = ({ heldOn, plannedStart }: Pick<Gathering, 'heldOn' | 'plannedStart'>): string => heldOn ?? dayOfMoment(plannedStart)

/** Removes spaces between Chinese text and digits, as is usual in print. */
export const removeDigitSpacing = (sentence: string): string =>
  sentence.replaceAll(/(?<=[\p{Script=Han}（，；。]) (?=\d)|(?<=\d) (?=\p{Script=Han})/gu, '')

/** File systems allow 255 bytes. This leaves room for a number prefix and an extension. */
const maxNameBytes = 200

/** Builds a file or folder name without invalid characters, cut to a safe length. */
export function sanitizeFileName(parts: readonly string[]): string {
  const name = parts
    .map((part) => part.replaceAll(/[\p{Cc}\p{Cf}<>:"/\\|?*]/gu, ' ').trim())
    .filter((part) => part !== '')
    .join('_')
  return cut(name, maxNameBytes, bytesOf).replace(/[. ]+$/, '')
}

export const fileName = (parts: readonly string[], extension: string): string => `${sanitizeFileName(parts)}.${extension}`
