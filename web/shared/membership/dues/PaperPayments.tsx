/** Months that the platform asks for although the member has paid them on paper (线下已交), usually in a branch without a ledger. */
import { putPaperPayment } from '#contract/membership/dues'
import { call } from '../../client.ts'
import { useT } from '../../i18n.ts'
import { useFormValues } from '../../questions.ts'
import type { Account } from './Account.tsx'
import { type LedgerProps, monthOptions, payerName } from './ledger.ts'
import { Collapsible, DuesField, DuesForm } from './parts.tsx'
import { months } from './translations.ts'

interface PaperPaymentProps {
  account: Account
  organisationId: string
}

/** Lists the members whose unpaid months the clerk should check before collecting them. */
export function UncheckedMonths({ book, onOpen }: Pick<LedgerProps, 'book'> & { onOpen: (memberId: string) => void }) {
  const t = useT()
  const rows = book.people.flatMap((payer) => (payer.uncheckedMonths ? { payer, ...payer.uncheckedMonths } : []))
  if (rows.length === 0) return null
  return (
    <section className="card wait-edge">
      <h2>{t('dues.paper.title')}</h2>
      <p className="quiet">{t('dues.paper.hint')}</p>
      <ul className="dues-lines">
        {rows.map(({ payer, from, until }) => (
          <li key={payer.memberId}>
            <button type="button" className="dues-line" onClick={() => onOpen(payer.memberId)}>
              <span>{payerName(payer)}</span>
              <span className="wait">{t('dues.gap.short', { months: months(from, until) })}</span>
            </button>
          </li>
        ))}
      </ul>
    </section>
  )
}

/** Lists the months that the record can cover: the unpaid ones, and those that it covers now. */
function listOpenMonths({ months: all, paperPayment }: Account): string[] {
  const unpaid = all.flatMap(({ month, due, paid }) => (due > 0 && paid === 0 ? month : []))
  return [...unpaid, paperPayment?.from, paperPayment?.settledUntil].filter((month) => typeof month === 'string').toSorted()
}

/** Records, corrects or withdraws one member's payments on paper. */
export function PaperPayment(props: PaperPaymentProps) {
  const t = useT()
  const { account } = props
  if (listOpenMonths(account).length === 0) return null
  return (
    <Collapsible title={t('dues.paper.change')} defaultOpen={account.uncheckedMonths !== undefined}>
      {(close) => <PaperPaymentForm {...props} onDone={close} />}
    </Collapsible>
  )
}

function PaperPaymentForm({ account, organisationId, onDone }: PaperPaymentProps & { onDone: () => void }) {
  const t = useT()
  const { memberId, paperPayment, uncheckedMonths } = account
  const edit = useFormValues({ settledUntil: paperPayment?.settledUntil ?? '', version: paperPayment?.version ?? 0 })
  const { settledUntil, version } = edit.value
  const labels = {
    settledUntil: { label: t('dues.paper.settledUntil'), format: (month: string) => (month ? months(month) : t('dues.paper.none')) },
  }
  const openMonths = listOpenMonths(account)
  const [first = '', last = ''] = [openMonths[0], openMonths.at(-1)]
  const send = (field: (name: string) => string) => {
    const body = { settledUntil: settledUntil || null, reason: field('reason') || undefined, version }
    return call(putPaperPayment, { params: { organisationId, memberId }, body })
  }
  const isUnchanged = settledUntil === paperPayment?.settledUntil
  return (
    <DuesForm act={t('dues.write')} conflict={{ edit, labels }} send={send} onDone={onDone}>
      {uncheckedMonths && <p className="wait">{t('dues.paper.check', { months: months(uncheckedMonths.from, uncheckedMonths.until) })}</p>}
      <DuesField
        label={labels.settledUntil.label}
        name="settledUntil"
        optional
        value={settledUntil}
        onChange={(month) => edit.change({ settledUntil: month })}
        options={[['', t('dues.paper.none')], ...monthOptions(first, last)]}
      />
      {settledUntil !== '' && (
        <>
          <p className="quiet">{t('dues.paper.effect', { months: months(first, settledUntil) })}</p>
          <DuesField label={t('dues.paper.reason')} name="reason" optional={isUnchanged} />
        </>
      )}
    </DuesForm>
  )
}
