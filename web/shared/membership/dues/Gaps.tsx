/** Earlier arrears (往期欠交): the months between 党费交至 on paper and the first month due here. The clerk settles or charges them. */
import { useState } from 'react'
import { putGapDecisions } from '#contract/membership/dues'
import { formatFenAsYuan, parseYuanToFen } from '#rules'
import { call } from '../../client.ts'
import { formatDate } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { useFormValues } from '../../questions.ts'
import { type Account, GapStatus } from './Account.tsx'
import { type LedgerProps, monthOptions, payerName } from './ledger.ts'
import { Collapsible, DuesField, DuesForm } from './parts.tsx'
import { months, yuan } from './translations.ts'

type Gap = NonNullable<Account['gap']>

/** Decides on the open gaps of several members at once. */
export function OpenGaps({ book, organisationId }: LedgerProps) {
  const t = useT()
  const [ticked, setTicked] = useState<readonly string[]>([])
  const [outcome, setOutcome] = useState('SETTLED')
  const isSettled = outcome === 'SETTLED'
  const rows = book.people.flatMap((payer) => (payer.gap?.openFrom ? { payer, gap: payer.gap, from: payer.gap.openFrom } : []))
  if (rows.length === 0) return null
  const selectable = rows.filter(({ gap }) => isSettled || gap.nextMonthly !== null).map(({ payer }) => payer.memberId)
  const chosen = rows.filter(({ payer: { memberId } }) => ticked.includes(memberId) && selectable.includes(memberId))
  const items = chosen.map(({ payer: { memberId }, gap: { until, nextMonthly, decision, version } }) => ({
    memberId,
    settledUntil: isSettled ? until : (decision?.settledUntil ?? null),
    monthly: isSettled ? null : nextMonthly,
    version,
  }))
  return (
    <section className="card">
      <h2>{t('dues.gap.title')}</h2>
      <p className="quiet">{t('dues.gap.hint')}</p>
      <DuesField
        label={t('dues.gap.outcome')}
        value={outcome}
        onChange={setOutcome}
        options={[
          ['SETTLED', t('dues.gap.settle')],
          ['DUE', t('dues.gap.charge')],
        ]}
      />
      <DuesForm
        act={t(isSettled ? 'dues.gap.settleAct' : 'dues.gap.chargeAct', { count: items.length })}
        ready={items.length > 0}
        draftName={`gaps.${organisationId}`}
        send={(field) => call(putGapDecisions, { params: { organisationId }, body: { items, reason: field('reason') || undefined } })}
        onDone={() => setTicked([])}
      >
        <ul className="dues-lines">
          {rows.map(({ payer, gap, from }) => (
            <li key={payer.memberId}>
              <label className="dues-line">
                <input
                  type="checkbox"
                  disabled={!selectable.includes(payer.memberId)}
                  checked={items.some(({ memberId }) => memberId === payer.memberId)}
                  onChange={({ target }) =>
                    setTicked(target.checked ? [...ticked, payer.memberId] : ticked.filter((id) => id !== payer.memberId))
                  }
                />
                <span>
                  {payerName(payer)}
                  <small>{months(from, gap.until)}</small>
                </span>
                {!isSettled && (
                  <b>{gap.nextMonthly === null ? t('dues.gap.unassessed') : t('dues.monthly', { amount: yuan(gap.nextMonthly) })}</b>
                )}
              </label>
            </li>
          ))}
        </ul>
        {selectable.length > 1 && (
          <button type="button" className="text" onClick={() => setTicked(selectable)}>
            {t('dues.collect.all')}
          </button>
        )}
        {isSettled && items.length > 0 && <DuesField label={t('dues.gap.reason')} name="reason" />}
      </DuesForm>
    </section>
  )
}

/** Settles a part of one member's gap, charges another amount, or withdraws the decision. */
export function GapDecision({ account, organisationId }: { account: Pick<Account, 'gap' | 'memberId'>; organisationId: string }) {
  const t = useT()
  const { gap, memberId } = account
  if (gap === undefined) return null
  return (
    <Collapsible title={t('dues.gap.change')}>
      {(close) => <GapForm gap={gap} memberId={memberId} organisationId={organisationId} onDone={close} />}
    </Collapsible>
  )
}

/** Decides on the gaps of members who have died or left the province. They are no longer in the list of members. */
export function FormerMemberGaps({ book: { formerGaps = [] }, organisationId }: LedgerProps) {
  const t = useT()
  const language = useLanguage()
  if (formerGaps.length === 0) return null
  return (
    <section className="card">
      <h2>{t('dues.gap.former')}</h2>
      <p className="quiet">{t('dues.gap.formerHint')}</p>
      {formerGaps.map(({ memberId, name, lastDay, gap }) => (
        <div key={memberId}>
          <p>{t('dues.former.name', { name, day: formatDate(lastDay, language) })}</p>
          <GapStatus gap={gap} />
          <GapDecision account={{ gap, memberId }} organisationId={organisationId} />
        </div>
      ))}
    </section>
  )
}

function GapForm({ gap, memberId, organisationId, onDone }: { gap: Gap; memberId: string; organisationId: string; onDone: () => void }) {
  const t = useT()
  const { from, until, decision } = gap
  const edit = useFormValues({
    settledUntil: decision?.settledUntil ?? '',
    monthly: decision?.monthly ? formatFenAsYuan(decision.monthly) : '',
    version: gap.version,
  })
  const { settledUntil, monthly, version } = edit.value
  const labels = {
    settledUntil: { label: t('dues.gap.settledUntil'), format: (month: string) => (month ? months(month) : t('dues.gap.noneSettled')) },
    monthly: t('dues.gap.monthly'),
  }
  const send = (field: (name: string) => string) => {
    const charged = settledUntil === until ? undefined : parseYuanToFen(monthly.trim())
    const item = { memberId, settledUntil: settledUntil || null, monthly: charged ?? null, version }
    return call(putGapDecisions, { params: { organisationId }, body: { items: [item], reason: field('reason') || undefined } })
  }
  return (
    <DuesForm act={t('dues.write')} conflict={{ edit, labels }} send={send} onDone={onDone}>
      <DuesField
        label={labels.settledUntil.label}
        optional
        value={settledUntil}
        onChange={(month) => edit.change({ settledUntil: month })}
        options={[['', t('dues.gap.noneSettled')], ...monthOptions(from, until)]}
      />
      {settledUntil !== '' && <DuesField label={t('dues.gap.reason')} name="reason" value={decision?.reason ?? ''} />}
      {settledUntil !== until && (
        <DuesField label={labels.monthly} type="money" optional value={monthly} onChange={(amount) => edit.change({ monthly: amount })} />
      )}
    </DuesForm>
  )
}
