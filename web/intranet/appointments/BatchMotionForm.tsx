/** Turns checked moves into one motion. It asks only for what the simulation does not know: a title and the grounds. */
import { useState } from 'react'
import { useLocation } from 'wouter'
import type { Move } from '#contract/intranet/appointments'
import { putBatch } from '#contract/intranet/batches'
import { useDraft } from '../../shared/form/draft.ts'
import { Form } from '../../console/ui/field/Form.tsx'
import { newId } from '../../shared/device.ts'
import { useT } from '../../shared/i18n.ts'
import { useAction } from '../../shared/query.ts'
import type { Question } from '../../shared/questions.ts'

interface BatchMotionFormProps {
  organisationId: string
  moves: readonly (Move & { name: string; needsException: boolean })[]
  plannedOn: string | undefined
  onClose: () => void
}

export function BatchMotionForm({ organisationId, moves, plannedOn, onClose }: BatchMotionFormProps) {
  const t = useT()
  const [, navigate] = useLocation()
  const [batchId] = useState(newId)
  const saving = useAction(putBatch)
  const questions = moves.flatMap(({ cadreId, name, needsException }, n) =>
    (needsException ? (['grounds', 'exception'] as const) : (['grounds'] as const)).map((key) => {
      const question: Question<unknown> = {
        type: 'text',
        label: t(`batches.${key}`, { name }),
        longest: 2000,
        wide: true,
        sentAs: `moves.${n}.${key}`,
      }
      return [`${key} ${cadreId}`, question] as const
    }),
  )
  const draft = useDraft<Record<string, string>>(`batch.${moves.map(({ cadreId }) => cadreId).join()}`, {
    title: '',
    ...Object.fromEntries(questions.map(([key]) => [key, ''])),
  })
  function send({ title = '', ...answers }: Record<string, string>) {
    const all = moves.map(({ name: _name, needsException: _needsException, ...move }) => ({
      ...move,
      grounds: answers[`grounds ${move.cadreId}`] ?? '',
      exception: answers[`exception ${move.cadreId}`],
    }))
    return saving.run({ params: { organisationId, batchId }, body: { title, plannedOn, moves: all } })
  }
  return (
    <Form
      label={t('batches.motion')}
      submitLabel={t('batches.submit')}
      draft={draft}
      fields={{
        title: { type: 'text', label: t('batches.name'), example: t('batches.nameExample'), longest: 60, wide: true },
        ...Object.fromEntries(questions),
      }}
      action={saving}
      onSend={send}
      onDone={() => navigate(`/batches?batch=${batchId}`)}
      onLeave={onClose}
    />
  )
}
