/**
 * Move simulation (模拟调整): checks one personnel move or a chain of moves and shows the objections to each. Allowed moves can prefill a
 * motion, singly or as a batch.
 */
import { Button, Checkbox } from 'antd'
import { useState } from 'react'
import { useLocation } from 'wouter'
import { findingWeights, type Move as MoveRequest, simulateMoves } from '#contract/intranet/appointments'
import type { ReturnsOf } from '#contract/operation'
import type { Chosen } from '#procedures'
import { NewCaseForm } from '../../console/core/cases/NewCaseForm.tsx'
import { DayField } from '../../console/ui/field/DayField.tsx'
import { EntryField } from '../../console/ui/field/EntryField.tsx'
import { Field } from '../../console/ui/field/Field.tsx'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { DescriptionList } from '../../console/ui/list/DescriptionList.tsx'
import { StatusBadge } from '../../console/ui/list/StatusBadge.tsx'
import { useLocalize, useT } from '../../shared/i18n.ts'
import { useAction } from '../../shared/query.ts'
import { BatchMotionForm } from './BatchMotionForm.tsx'

const procedureCode = 'cadre-appointment'
const tones = { BARS: 'bad', ASKS: 'wait', NOTE: 'calm' } as const

/** A move, with the same fields as the motion form. */
type Move = { key: number; candidate?: Chosen | undefined; position?: Chosen | undefined; leaves?: Chosen | undefined; keeps: boolean }

export interface MovePlan {
  moves: MoveRequest[]
  plannedOn?: string | undefined
}

interface MoveSimulationProps {
  organisationId: string
  /** Called with the moves and their day after each check. */
  onChecked?: (plan: MovePlan) => void
}

export function MoveSimulation({ organisationId, onChecked }: MoveSimulationProps) {
  const t = useT()
  const localize = useLocalize()
  const [, navigate] = useLocation()
  const simulation = useAction(simulateMoves)
  const [moves, setMoves] = useState<readonly Move[]>([{ key: 0, keeps: false }])
  const [result, setResult] = useState<ReturnsOf<typeof simulateMoves>>()
  const [motionMove, setMotionMove] = useState<Move>()
  const [isProposing, setProposing] = useState(false)
  const [plannedOn, setPlannedOn] = useState<string>()
  const change = (key: number, part: Partial<Move>) => {
    setMoves(moves.map((move) => (move.key === key ? { ...move, ...part } : move)))
    setResult(undefined)
  }
  const movesToCheck = moves.flatMap(({ candidate, position, leaves, keeps }) =>
    candidate
      ? [
          {
            cadreId: candidate.entryId,
            positionId: position?.entryId ?? null,
            leavesPositionId: (position ? null : leaves?.entryId) ?? null,
            keeps,
          },
        ]
      : [],
  )
  async function check() {
    const plan = { moves: movesToCheck, plannedOn }
    setResult(await simulation.run({ params: { organisationId }, body: plan }))
    onChecked?.(plan)
  }
  if (isProposing) {
    const named = movesToCheck.map((move) => ({
      ...move,
      name: moves.find(({ candidate }) => candidate?.entryId === move.cadreId)?.candidate?.name ?? '',
      needsException: result?.findings.some(({ cadreId, weight }) => cadreId === move.cadreId && weight === 'ASKS') ?? false,
    }))
    return <BatchMotionForm organisationId={organisationId} moves={named} plannedOn={plannedOn} onClose={() => setProposing(false)} />
  }
  if (motionMove !== undefined)
    return (
      <NewCaseForm
        organisationId={organisationId}
        procedure={procedureCode}
        known={{ position: motionMove.position, candidate: motionMove.candidate, keeps: motionMove.keeps, ...(plannedOn && { plannedOn }) }}
        onOpened={(id) => navigate(`/appointments?case=${id}`)}
        onClose={() => setMotionMove(undefined)}
      />
    )
  return (
    <div className="stack">
      <p className="quiet">{t('appointments.simulateNote')}</p>
      {moves.map((move, n) => {
        const findings = move.candidate && result?.findings.filter(({ cadreId }) => cadreId === move.candidate?.entryId)
        return (
          <div key={move.key} className="last-word stack" role="group" aria-label={t('appointments.move', { n: n + 1 })}>
            <div className="member-form">
              <Field label={t('appointments.who')}>
                <EntryField
                  code={procedureCode}
                  name="candidate"
                  value={move.candidate}
                  onEntry={(candidate) => change(move.key, { candidate })}
                />
              </Field>
              <Field label={t('appointments.to')}>
                <EntryField
                  code={procedureCode}
                  name="position"
                  value={move.position}
                  onEntry={(position) => change(move.key, { position })}
                />
              </Field>
              {move.candidate && !move.position && (
                <Field label={t('batches.onlyLeaves')}>
                  <EntryField code={procedureCode} name="position" value={move.leaves} onEntry={(leaves) => change(move.key, { leaves })} />
                </Field>
              )}
            </div>
            <div className="buttons">
              <Checkbox
                disabled={!move.position}
                checked={move.keeps}
                onChange={({ target }) => change(move.key, { keeps: target.checked })}
              >
                {t('appointments.keeps')}
              </Checkbox>
              {moves.length > 1 && (
                <Button size="small" type="link" onClick={() => (setMoves(moves.filter((each) => each !== move)), setResult(undefined))}>
                  {t('batches.removeMove')}
                </Button>
              )}
            </div>
            {findings?.map(({ weight, sentence }) => (
              <p key={sentence.zh}>
                <StatusBadge tone={tones[weight]}>{t(findingWeights.words[weight])}</StatusBadge> {localize(sentence)}
              </p>
            ))}
            {findings?.every(({ weight }) => weight !== 'BARS') && (
              <div className="buttons">
                {findings.length === 0 && <span>{t('appointments.fits')}</span>}
                {move.position && <Button onClick={() => setMotionMove(move)}>{t('appointments.motion')}</Button>}
              </div>
            )}
          </div>
        )
      })}
      <Field label={t('batches.plannedOn')}>
        <DayField value={plannedOn ?? null} onDay={(day) => (setPlannedOn(day ?? undefined), setResult(undefined))} />
      </Field>
      <FormError problem={simulation.problem} />
      <div className="buttons">
        <Button type="primary" disabled={movesToCheck.length === 0} loading={simulation.busy} onClick={() => void check().catch(() => {})}>
          {t('appointments.check')}
        </Button>
        <Button onClick={() => setMoves([...moves, { key: (moves.at(-1)?.key ?? 0) + 1, keeps: false }])}>
          {t('appointments.another')}
        </Button>
        {result?.findings.every(({ weight }) => weight !== 'BARS') && (
          <Button onClick={() => setProposing(true)}>{t('batches.motion')}</Button>
        )}
      </div>
      {result && (
        <DescriptionList
          facts={result.changes.map(({ title, places, before, after }) => [title, t('appointments.change', { places, before, after })])}
        />
      )}
    </div>
  )
}
