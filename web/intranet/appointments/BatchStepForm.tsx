/** The form of a step that a batch takes for several people at once: the votes, the public notices, or the notice of appointments. */
import { Checkbox, Input } from 'antd'
import { useState } from 'react'
import { type BatchItem, type BatchStep, batchSteps, takeBatchStep } from '#contract/intranet/batches'
import { useDraft } from '../../shared/form/draft.ts'
import { Form } from '../../console/ui/field/Form.tsx'
import { useToday } from '../../console/ui/field/today.ts'
import { DataTable } from '../../console/ui/list/DataTable.tsx'
import { newId } from '../../shared/device.ts'
import { useT } from '../../shared/i18n.ts'
import { useAction } from '../../shared/query.ts'

const voteKeys = ['agree', 'disagree', 'defer', 'standAside'] as const

interface BatchStepFormProps {
  params: { organisationId: string; batchId: string }
  step: BatchStep
  /** The people who wait for this step. */
  items: readonly BatchItem[]
  onClose: () => void
}

export function BatchStepForm({ params, step, items, onClose }: BatchStepFormProps) {
  const t = useT()
  const [stepId] = useState(newId)
  const saving = useAction(takeBatchStep)
  const initial = {
    decidedOn: useToday(),
    members: '',
    contact: '',
    document: '',
    talkedBy: '',
    effectiveOn: null as string | null,
    issuedOn: null as string | null,
    skipped: [] as string[],
    votes: {} as Record<string, string>,
  }
  const draft = useDraft(`batch.${step}.${params.batchId}`, initial)
  const { skipped, votes } = draft.value
  const chosen = items.filter(({ caseId }) => !skipped.includes(caseId))
  const text = (key: 'contact' | 'document' | 'talkedBy') =>
    ({ type: 'text', label: t(`batches.${key}`), longest: 200, wide: true, sentAs: `answers.${key}` }) as const
  const day = (key: 'effectiveOn' | 'issuedOn') => ({ type: 'day', label: t(`batches.${key}`), sentAs: `answers.${key}` }) as const
  const fields = {
    decide: {
      decidedOn: { type: 'day', label: t('batches.decidedOn'), needed: true, sentAs: 'answers.decidedOn' },
      members: { type: 'digits', label: t('batches.members'), longest: 2, sentAs: 'answers.members' },
    } as const,
    publish: { contact: text('contact') },
    issue: {
      document: text('document'),
      talkedBy: chosen.some(({ toHold }) => toHold !== '') && text('talkedBy'),
      effectiveOn: day('effectiveOn'),
      issuedOn: day('issuedOn'),
    },
  }[step]
  function send({ decidedOn, members, contact, document, talkedBy, effectiveOn, issuedOn }: typeof initial) {
    const answers = {
      decide: { decidedOn, members: Number(members) },
      publish: { contact },
      issue: { document, talkedBy, effectiveOn, issuedOn },
    }[step]
    const votesOf = (caseId: string) => Object.fromEntries(voteKeys.map((key) => [key, Number(votes[`${key} ${caseId}`] ?? 0)]))
    const body = {
      step,
      answers,
      strict: true,
      items: chosen.map(({ caseId }) => ({ caseId, answers: step === 'decide' ? votesOf(caseId) : {} })),
    }
    return saving.run({ params: { ...params, stepId }, body })
  }
  const voteColumns = voteKeys.map((key) => ({
    key,
    title: t(`batches.votes.${key}`),
    cell: ({ caseId, name }: BatchItem) => (
      <Input
        type="number"
        min={0}
        max={99}
        className="batch-votes"
        required={key === 'agree'}
        disabled={skipped.includes(caseId)}
        placeholder={key === 'agree' ? '' : '0'}
        aria-label={`${name} ${t(`batches.votes.${key}`)}`}
        value={votes[`${key} ${caseId}`] ?? ''}
        onChange={({ target }) => draft.change({ votes: { ...votes, [`${key} ${caseId}`]: target.value } })}
      />
    ),
  }))
  const label = t(batchSteps.words[step])
  return (
    <Form
      label={label}
      submitLabel={label}
      draft={draft}
      fields={fields}
      ready={chosen.length > 0}
      action={saving}
      onSend={send}
      onDone={onClose}
      onLeave={onClose}
    >
      <DataTable
        embedded
        label={label}
        rows={items}
        idOf={({ caseId }) => caseId}
        columns={[
          {
            key: 'name',
            title: t('dossier.name'),
            cell: ({ caseId, name }) => (
              <Checkbox
                checked={!skipped.includes(caseId)}
                onChange={({ target }) =>
                  draft.change({ skipped: target.checked ? skipped.filter((id) => id !== caseId) : [...skipped, caseId] })
                }
              >
                {name}
              </Checkbox>
            ),
          },
          { key: 'move', title: t('batches.toHold'), cell: ({ toHold }) => toHold || t('batches.removal') },
          ...(step === 'decide' ? voteColumns : []),
        ]}
      />
    </Form>
  )
}
