import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { type YearEndCell, yearEndStates, type YearEndStep } from '#contract/membership/yearEnd'
import { translate } from '../../../shared/i18n.ts'
import { offersPath, stepColumns, type Target } from './columns.ts'

interface StepCellProps {
  step: YearEndStep
  cell: YearEndCell
  target: Target
}

const isSingleUnit = ({ kind }: Target): boolean => kind === 'own' || kind === 'branch'

/** Returns the state of one step in words, and for an unfinished step a note on the units without data. */
export function describeStep({ step, cell: { state, left, unknown }, target }: StepCellProps): [text: string, note?: string] {
  const { done, countsOrganisations } = stepColumns[step]
  const isSingle = isSingleUnit(target)
  if (state === 'NOT_APPLICABLE') return [step === 'PLAN' && !isSingle ? translate('yearEnd.notOffered') : '—']
  if (state === 'DONE' && done) return [translate(`yearEnd.${done}`)]
  if (state === 'DONE' || state === 'NOT_YET') return [translate(yearEndStates.words[state])]
  const withoutData = isSingle ? translate(yearEndStates.words.UNKNOWN) : translate('yearEnd.unknown', { unknown })
  if (state === 'UNKNOWN') return [withoutData]
  const note = unknown > 0 ? withoutData : undefined
  if (step === 'LOCK' && target.kind !== 'total') return [translate('yearEnd.notLocked'), note]
  return [isSingle && countsOrganisations ? translate('yearEnd.notDone') : translate(`yearEnd.left.${step}`, { left }), note]
}

/** Shows what is left of one step, as a link if another page lists it. */
export function StepCell({ step, cell, target }: StepCellProps): ReactElement {
  const [text, note] = describeStep({ step, cell, target })
  const { state } = cell
  if (state === 'NOT_APPLICABLE' && step === 'PLAN' && !isSingleUnit(target)) return <Link href={offersPath(target)}>{text}</Link>
  if (state === 'NOT_APPLICABLE' || state === 'NOT_YET' || state === 'UNKNOWN') return <span className="quiet">{text}</span>
  if (state === 'DONE') return <span className="year-end-done">{text}</span>
  const href = stepColumns[step].hrefOf(target)
  return (
    <>
      <span className="year-end-left">{href === undefined ? text : <Link href={href}>{text}</Link>}</span>
      {note !== undefined && <small className="year-end-unknown quiet"> {note}</small>}
    </>
  )
}
