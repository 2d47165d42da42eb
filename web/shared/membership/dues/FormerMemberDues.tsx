/** Records a payment that a member made before leaving the branch, usually one that was first booked to another member. */
import { useState } from 'react'
import { putCollection, ways } from '#contract/membership/dues'
import type { ReturnsOf } from '#contract/operation'
import { addMonths, calculatePaymentDue, ruleInteger } from '#rules'
import { call } from '../../client.ts'
import { formatDate } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { CollectionResult } from './CollectDuesForm.tsx'
import type { Ledger, LedgerProps } from './ledger.ts'
import { Collapsible, DuesField, DuesForm } from './parts.tsx'
import { months, useWhen, yuan } from './translations.ts'

type FormerPayer = NonNullable<Ledger['formerPeople']>[number]
type Collection = ReturnsOf<typeof putCollection>

/** Lists the former members with unpaid months, each with a collapsed form. The last result stays when the list becomes empty. */
export function FormerMemberDues({ book: { formerPeople = [] }, organisationId }: LedgerProps) {
  const t = useT()
  const language = useLanguage()
  const [result, setResult] = useState<Collection>()
  if (formerPeople.length === 0 && result === undefined) return null
  return (
    <section className="card">
      <h2>{t('dues.former.title')}</h2>
      <p className="quiet">{t('dues.former.hint')}</p>
      {result !== undefined && <CollectionResult {...result} written="dues.former.written" />}
      {formerPeople.map((payer) => (
        <Collapsible key={payer.memberId} title={t('dues.former.name', { name: payer.name, day: formatDate(payer.lastDay, language) })}>
          {(close) => <FormerPaymentForm payer={payer} organisationId={organisationId} onRecorded={setResult} onDone={close} />}
        </Collapsible>
      ))}
    </section>
  )
}

function FormerPaymentForm(props: {
  payer: FormerPayer
  organisationId: string
  onRecorded: (result: Collection) => void
  onDone: () => void
}) {
  const { payer, organisationId, onRecorded, onDone } = props
  const t = useT()
  const ruleContext = useWhen()
  const open = payer.months.flatMap(({ month, due, paid }) => (paid < due ? month : [])).toReversed()
  const [until, setUntil] = useState(open[0] ?? '')
  const [on, setOn] = useState(payer.lastDay)
  const { fen, sentence, late } = calculatePaymentDue(payer.months, until, { ...ruleContext, on: on || payer.lastDay })
  const isLongAgo = on < addMonths(ruleContext.on, -ruleInteger('FEE-TIMES', 'monthsBack', ruleContext))

  async function send(field: (name: string) => string, batchId: string) {
    const items = [{ memberId: payer.memberId, until, fen }]
    const body = { items, on, way: field('way') as 'CASH', reason: field('reason') || undefined }
    onRecorded(await call(putCollection, { params: { organisationId, batchId }, body }))
  }

  return (
    <DuesForm
      act={t('dues.former.record', { amount: yuan(fen) })}
      draftName={`formerPayment.${payer.memberId}`}
      send={send}
      onDone={onDone}
    >
      <DuesField label={t('dues.collect.on')} name="on" type="date" value={on} onChange={setOn} />
      <DuesField label={t('dues.collect.until')} value={until} onChange={setUntil} options={open.map((month) => [month, months(month)])} />
      <DuesField
        label={t('dues.collect.way')}
        name="way"
        options={(['CASH', 'TRANSFER'] as const).map((way) => [way, t(ways.words[way])])}
      />
      <p>{t(sentence)}</p>
      {late !== null && <p className="late">{t(late)}</p>}
      {(late !== null || isLongAgo) && (
        <DuesField label={t(late === null ? 'dues.former.whyLate' : 'dues.collect.whyLate')} name="reason" />
      )}
    </DuesForm>
  )
}
