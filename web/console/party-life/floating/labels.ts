/** Labels and badge colours for registrations, deadlines and passes. */
import type { z } from 'zod'
import type { Clock as ClockShape, passStates, Registration as WholeShape, RegistrationRow } from '#contract/party-life/floating'
import { type FloatAction, type FloatState, floatStateLabels, floatSteps, tracingMethods } from '#rules'
import { formatDate } from '../../../shared/dates.ts'
import { dynamicKey, useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { isInProvince, useRegion } from '../../../shared/installation.ts'
import { findTilePosition } from '../../../shared/directory/maps/tileLayout.ts'
import { useToday } from '../../ui/field/today.ts'
import type { Tone } from '../../ui/list/StatusBadge.tsx'
import { divisionPrefix } from './flowMap.ts'

export type RegistrationListRow = z.output<typeof RegistrationRow>
export type Registration = z.output<typeof WholeShape>
export type Clock = z.output<typeof ClockShape>
export type PassState = (typeof passStates)[number]

export const stateTones: Record<FloatState, Tone> = {
  REGISTERED_OUT: 'calm',
  PASS_ISSUED: 'wait',
  REPORTED_IN: 'accent',
  ASSIGNED: 'accent',
  PARTICIPATING: 'ok',
  MOVED: 'wait',
  LOST_CONTACT: 'late',
  RETURNED: 'calm',
  CLOSED: 'calm',
}

export const passTones: Record<PassState, Tone> = { ACTIVE: 'ok', SUSPENDED: 'wait', REVOKED: 'bad', EXPIRED: 'late', CLOSED: 'calm' }

const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

const msPerDay = 86_400_000
const daysBetween = (from: string, until: string): number => Math.round((Date.parse(until) - Date.parse(from)) / msPerDay)
/** A deadline within this many days is shown as due soon. */
const soonDays = 30

/** The short name of the prefecture, or of a municipality's district, that an area lies in; '' when there is none. */
export function useDivisionName(): (areaCode: string) => string {
  const t = useT()
  const divisions = useRegion()?.divisions ?? []
  return (areaCode) => {
    const division = divisions.find(({ code }) => areaCode.startsWith(divisionPrefix(code)))
    if (division === undefined) return ''
    // Yunnan's prefectures have English names too.
    return findTilePosition(division.code) === undefined
      ? division.shortName
      : t(dynamicKey(`console.floating.prefecture.${division.code.slice(0, 4)}`))
  }
}

/** Returns a formatter for areas. If the server gave no name, it uses the name of the prefecture or province. */
export function useAreaLabel(): (areaCode: string, name: string) => string {
  const t = useT()
  const divisionName = useDivisionName()
  return (areaCode, name) => {
    if (isInProvince(areaCode)) return name || divisionName(areaCode)
    const province = t(dynamicKey(`console.floating.province.${areaCode.slice(0, 2)}`))
    return name.startsWith(province) ? name : [province, name].filter(Boolean).join(' ')
  }
}

export function useFloatingLabels() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const today = useToday()
  return {
    state: (state: FloatState): string => capitalize(localize(floatStateLabels[state])),
    step: (action: FloatAction): string => capitalize(localize(floatSteps[action])),
    /** Formats the method used to contact or find a member. */
    how(kind: string): string {
      const method = tracingMethods.find((each) => each.kind === kind)
      return method === undefined ? (kind === 'TALK' ? t('console.floating.how.TALK') : kind) : capitalize(localize(method))
    },
    clock: (ruleId: string): string => t(dynamicKey(`console.floating.clock.${ruleId}`)),
    /** Formats a deadline as days overdue, days left, or a date. */
    when({ dueOn, late }: Clock): { text: string; tone: Tone } {
      const days = daysBetween(today, dueOn)
      const day = formatDate(dueOn, language)
      if (late) return { text: t('console.floating.late', { count: Math.max(1, -days) }), tone: 'late' }
      if (days <= soonDays)
        return { text: days === 0 ? t('console.floating.dueToday') : t('console.floating.soon', { count: days }), tone: 'wait' }
      return { text: t('console.floating.dueOn', { day }), tone: 'calm' }
    },
  }
}
