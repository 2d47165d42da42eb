import { BellOutlined } from '@ant-design/icons'
import { Button, Modal } from 'antd'
import { type ReactElement, useState } from 'react'
import { maxRemindersAtOnce, putReminders, reminderOutcomes, withdrawReminders } from '#contract/party-life/supervision'
import { call } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useAsyncAction } from '../../../shared/query.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import type { Column } from '../../ui/list/DataTable.tsx'
import { ResultTable } from '../../ui/list/ResultTable.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import type { Selection } from '../../ui/list/useSelection.ts'
import { useToast } from '../../ui/toast.tsx'
import { type Duty, keyOf, useDutyColumns, useReminderText } from './columns.tsx'

type ResultRow = Duty & { outcome: (typeof reminderOutcomes)[number] }

const sentOutcomes: readonly ResultRow['outcome'][] = ['NOT_ACTIVATED', 'SENT']

interface Batch {
  params: { organisationId: string; batchId: string }
  rows: ResultRow[]
}

/** Reminds the selected duties at once, without a confirmation; the result offers to withdraw them. */
export function RemindButton({ organisationId, selection }: { organisationId: string; selection: Selection<Duty> }): ReactElement {
  const t = useT()
  const toast = useToast()
  // It changes only after a success, so that a second click after a lost response is a retry.
  const [batchId, setBatchId] = useState(newId)
  const [batch, setBatch] = useState<Batch>()
  const sending = useAsyncAction<void, void>(async () => {
    const rows = await selection.read(maxRemindersAtOnce)
    if (rows.length === 0) return selection.clear()
    const params = { organisationId, batchId }
    const duties = rows.map((row) => ({ organisationId: row.organisationId, ruleId: row.ruleId, period: row.period }))
    const { items } = await call(putReminders, { params, body: { duties } })
    setBatch({ params, rows: rows.map((row, n) => ({ ...row, outcome: 'NOT_FOUND', ...items[n] })) })
    setBatchId(newId())
    return selection.clear()
  })
  function send(): void {
    if (selection.count > maxRemindersAtOnce) toast(t('lists.tooManySelected', { max: maxRemindersAtOnce }))
    else sending.run().catch(() => {})
  }
  return (
    <>
      <FormError problem={sending.problem} />
      <Button type="primary" icon={<BellOutlined aria-hidden />} disabled={selection.count === 0} loading={sending.busy} onClick={send}>
        {t('console.duties.remind')}
      </Button>
      {batch && <ResultDialog {...batch} onClose={() => setBatch(undefined)} />}
    </>
  )
}

function ResultDialog({ params, rows, onClose }: Batch & { onClose: () => void }): ReactElement {
  const t = useT()
  const toast = useToast()
  const formatReminder = useReminderText()
  const withdrawing = useAction(withdrawReminders)
  const sent = sentOutcomes.flatMap((each) => rows.filter(({ outcome }) => outcome === each))
  const skipped = reminderOutcomes.flatMap((reason) => rows.filter(({ outcome }) => outcome === reason && !sentOutcomes.includes(outcome)))
  const columns: Column<ResultRow>[] = [
    ...useDutyColumns(true).filter(({ key }) => ['organisation', 'rule', 'period'].includes(key)),
    {
      key: 'outcome',
      title: t('lists.result'),
      cell: ({ outcome, reminder }) => (
        <>
          <StatusBadge tone={outcome === 'SENT' ? 'ok' : outcome === 'NO_RECIPIENT' || outcome === 'NOT_ACTIVATED' ? 'wait' : 'calm'}>
            {t(reminderOutcomes.words[outcome])}
          </StatusBadge>{' '}
          {outcome === 'ALREADY_REMINDED' && <small>{formatReminder(reminder)}</small>}
        </>
      ),
    },
  ]
  async function withdraw(): Promise<void> {
    toast(t('console.duties.withdrawn', await withdrawing.run({ params })))
    onClose()
  }
  const title = t('console.duties.result')
  const organisations = new Set(sent.map(({ organisationId }) => organisationId)).size
  const footer = (
    <>
      {sent.length > 0 && (
        <Button loading={withdrawing.busy} onClick={() => void withdraw().catch(() => {})}>
          {t('console.duties.withdraw')}
        </Button>
      )}
      <Button type="primary" onClick={onClose}>
        {t('lists.finish')}
      </Button>
    </>
  )
  return (
    <Modal open title={title} width={900} footer={footer} onCancel={onClose}>
      <p role="status">{t('console.duties.sent', { organisations, sent: sent.length, skipped: skipped.length })}</p>
      <ResultTable
        label={title}
        columns={columns}
        rows={[...sent, ...skipped]}
        idOf={keyOf}
        outcomeOf={({ outcome }) => t(reminderOutcomes.words[outcome])}
      />
      <FormError problem={withdrawing.problem} />
    </Modal>
  )
}
