/** Types, edit operations and validation for the scheme editor. */
import { useEffect, useState } from 'react'
import type { z } from 'zod'
import type { Indicator as Declared } from '#contract/appraisal/assessments'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { checkScheme, type getScheme, type putScheme } from '#contract/appraisal/schemes'
import { translate } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import type { SelectedAssessment } from '../WithAssessment.tsx'

export type SchemeDetail = ReturnsOf<typeof getScheme>
export type SchemeInput = BodyOf<typeof putScheme>
export type Scheme = SchemeInput['scheme']
export type Indicator = z.output<typeof Declared>
export type Fault = SchemeDetail['faults'][number]

/** Sums the weights of the given kinds. The default kinds are those that must total 100 points. */
export const weightOf = (indicators: readonly Indicator[], kinds: readonly Indicator['kind'][] = ['RECORDS', 'RUBRIC']): number =>
  indicators.reduce((all, { kind, weight }) => all + (kinds.includes(kind) ? weight : 0), 0)

/** Returns an indicator and all its descendants. */
export function subtreeOf(all: readonly Indicator[], head: Indicator): Indicator[] {
  const found = [head]
  for (const each of all.slice(all.indexOf(head) + 1)) if (found.some(({ code }) => code === each.parent)) found.push(each)
  return found
}

/**
 * Appends an indicator to a group, or a new group to the scheme. Existing codes never change, because results are compared with last year's
 * by code.
 */
export function addIndicator(all: readonly Indicator[], under?: Indicator): { indicators: Indicator[]; place: number } {
  const start = under === undefined ? '' : `${under.code}.`
  const numbers = all.filter(({ code }) => code.startsWith(start)).map(({ code }) => Number.parseInt(code.slice(start.length), 10) || 0)
  const place = under === undefined ? all.length : Math.max(...subtreeOf(all, under).map((each) => all.indexOf(each))) + 1
  const [code, kind] = [`${start}${Math.max(0, ...numbers) + 1}`, under === undefined ? ('GROUP' as const) : ('RECORDS' as const)]
  const one = { code, parent: under?.code ?? null, name: translate(`schemes.edit.new.${kind}`), kind, weight: 0 }
  return { indicators: [...all.slice(0, place), one, ...all.slice(place)], place }
}

/** Converts an indicator to another kind and drops the fields that this kind does not use. */
export function changeIndicatorKind({ formula, rubric, atMost, ...rest }: Indicator, kind: Indicator['kind']): Indicator {
  if (kind === 'RUBRIC') return { ...rest, kind, rubric: rubric ?? [{ from: 0, words: translate('schemes.edit.new.level') }] }
  return { ...rest, kind, formula, ...(kind === 'VETO' ? { weight: 0, atMost: atMost ?? 'POOR' } : {}) }
}

const debounceMilliseconds = 250

/**
 * Validates the scheme on the server when the user pauses typing.
 * @param saved the faults of the saved scheme; pass them only when there are no unsaved changes
 */
export function useSchemeFaults(
  params: SelectedAssessment['params'],
  scheme: Scheme,
  saved: readonly Fault[] | undefined,
): readonly Fault[] {
  const [debounced, setDebounced] = useState(scheme)
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(scheme), debounceMilliseconds)
    return () => clearTimeout(timer)
  }, [scheme])
  const { data, error } = useOperation(checkScheme, { params, body: { scheme: debounced } }, { enabled: saved === undefined, keep: true })
  // Schema validation errors, such as an empty name.
  const schemaFaults = error?.fields.map(({ path, message }): Fault => {
    const [, place, field = ''] = /indicators\.(\d+)\.(\w+)/.exec(path) ?? []
    return { place: place === undefined ? null : Number(place), field, says: { zh: message, en: message } }
  })
  return saved ?? schemaFaults ?? data?.faults ?? []
}
