/** A ledger's funds: amounts to remit, receipts from lower and higher organisations, spending, and each entry with its voucher. */
import { getBankFile, getReceipt, putBankAccount, putEntry, recountReversal, uses } from '#contract/membership/dues'
import type { BodyIn } from '#contract/operation'
import { formatDayWithYear, parseYuanToFen, formatFenAsYuan } from '#rules'
import { call } from '../../client.ts'
import { formatDate } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { LedgerEntries, type Entry } from './Account.tsx'
import type { Ledger, LedgerProps } from './ledger.ts'
import { DuesField, CollapsibleForm, DuesForm, DuesDownloadButton, Collapsible } from './parts.tsx'
import { yuan } from './translations.ts'
import { useFormValues } from '../../questions.ts'

type FieldReader = (name: string) => string

/** Creates a submit handler that posts a ledger entry. `bodyOf` receives the `fen` field in 分 and a reader for the other fields. */
export const createEntrySubmitter =
  (organisationId: string, bodyOf: (fen: number, field: FieldReader) => BodyIn<typeof putEntry>) => (field: FieldReader, entryId: string) =>
    call(putEntry, { params: { organisationId, entryId }, body: bodyOf(parseYuanToFen(field('fen')) ?? 0, field) })

export function EntryActions({ entry, organisationId, isOurs = true }: { entry: Entry; organisationId: string; isOurs?: boolean }) {
  const t = useT()
  const { id: entryId, number, reverses, reversed, way } = entry
  return (
    <>
      <DuesDownloadButton words={t('dues.receipt')} of={number} operation={getReceipt} input={{ params: { organisationId, entryId } }} />
      {isOurs && reverses === null && !reversed && way !== 'ONLINE' && (
        <CollapsibleForm
          title={t('dues.money.mistaken')}
          draftName={`reversal.${entryId}`}
          act={t('dues.money.reverse')}
          send={createEntrySubmitter(organisationId, (_fen, field) => ({ kind: 'REVERSAL', entryId, note: field('note') }))}
        >
          <DuesField label={t('dues.money.whyReversed')} name="note" />
          {entry.kind === 'DUES' && entry.fen >= 0 && (
            <p className="quiet">{t('dues.money.rebook', { day: t(formatDayWithYear(entry.on)) })}</p>
          )}
        </CollapsibleForm>
      )}
    </>
  )
}

export function LedgerFunds({ book, organisationId }: LedgerProps) {
  const t = useT()
  const { money, superior, collects, incoming, remitted, entries, below } = book
  if (money === null) return null
  const remittable = collects ? money.toRemit : money.balance
  const amount = <DuesField label={t('dues.money.amount')} name="fen" type="money" />
  return (
    <>
      <LateReversals book={book} organisationId={organisationId} />
      {[true, false].map((isDown) => {
        const rows = incoming.filter(({ isAllotment }) => isAllotment === isDown)
        return (
          rows.length > 0 && (
            <section key={String(isDown)} className="card">
              <h2>{t(isDown ? 'dues.money.fromAbove' : 'dues.money.incoming')}</h2>
              <Remittances rows={rows} organisationId={organisationId} isIncoming />
            </section>
          )
        )
      })}
      <section className="card">
        <h2>{t('dues.money.balance', { amount: yuan(money.balance) })}</h2>
        <p>{t(collects ? 'dues.money.ofBranch' : 'dues.money.ofCommittee', { remit: yuan(money.toRemit), use: yuan(money.toUse) })}</p>
        {money.central > 0 && <p>{t('dues.money.central', { amount: yuan(money.central) })}</p>}
        {superior.account !== null && <p className="quiet">{t('dues.money.into', superior.account)}</p>}
        {remittable > 0 && (
          <DuesForm
            act={t('dues.money.remit', { name: superior.name, amount: collects ? yuan(remittable) : '' })}
            send={createEntrySubmitter(organisationId, (fen) => ({ kind: 'REMITTED', fen: collects ? remittable : fen }))}
          >
            {!collects && (
              <DuesField
                label={t('dues.money.toRemit')}
                name="fen"
                type="money"
                value={money.central > 0 ? formatFenAsYuan(money.central) : ''}
              />
            )}
          </DuesForm>
        )}
        <Remittances rows={remitted} organisationId={organisationId} hasAccount={superior.account !== null} />
        {below.length > 0 && (
          <CollapsibleForm
            title={t('dues.money.allot')}
            draftName={`allot.${organisationId}`}
            act={t('dues.write')}
            send={createEntrySubmitter(organisationId, (fen, field) => ({
              kind: 'USED',
              use: 'ALLOTMENT',
              toId: field('toId'),
              fen,
              note: field('note'),
            }))}
          >
            <DuesField
              label={t('dues.money.toWhom')}
              name="toId"
              options={[['', ''], ...below.map(({ id, name }) => [id, name] as const)]}
            />
            {amount}
            <DuesField label={t('dues.money.forWhat')} name="note" />
          </CollapsibleForm>
        )}
        {superior.isCentre && (
          <CollapsibleForm
            title={t('dues.money.allotted')}
            draftName={`allotted.${organisationId}`}
            act={t('dues.write')}
            send={createEntrySubmitter(organisationId, (fen, field) => ({ kind: 'ALLOTTED', fen, note: field('note') }))}
          >
            {amount}
            <DuesField label={t('dues.money.byPaper')} name="note" />
          </CollapsibleForm>
        )}
        <CollapsibleForm
          title={t('dues.money.used')}
          draftName={`used.${organisationId}`}
          act={t('dues.write')}
          send={createEntrySubmitter(organisationId, (fen, field) => ({
            kind: 'USED',
            fen,
            use: field('use') as 'TRAINING',
            note: field('note'),
          }))}
        >
          <DuesField
            label={t('dues.money.use')}
            name="use"
            options={uses.filter((use) => use !== 'ALLOTMENT').map((use) => [use, t(uses.words[use])])}
          />
          {amount}
          <DuesField label={t('dues.money.forWhat')} name="note" />
        </CollapsibleForm>
        {!entries.some(({ kind, reverses, reversed }) => kind === 'CARRIED' && reverses === null && !reversed) && (
          <CollapsibleForm
            title={t(collects ? 'dues.money.carriedByBranch' : 'dues.money.carried')}
            draftName={`carried.${organisationId}`}
            act={t('dues.write')}
            send={createEntrySubmitter(organisationId, (fen, field) => ({ kind: 'CARRIED', fen, note: field('note') }))}
          >
            {amount}
            <DuesField label={t('dues.money.byPaper')} name="note" />
          </CollapsibleForm>
        )}
        {!collects && <BankAccount book={book} organisationId={organisationId} />}
      </section>
      {entries.length > 0 && (
        <details className="card dues-year">
          <summary>{t('dues.money.entries')}</summary>
          <LedgerEntries
            entries={entries}
            named
            renderActions={(entry) => <EntryActions entry={entry} organisationId={organisationId} />}
          />
        </details>
      )}
    </>
  )
}

/** Offers to count each reversal of an earlier release in the year of its payment. */
function LateReversals({ book: { lateReversals = [] }, organisationId }: LedgerProps) {
  const t = useT()
  if (lateReversals.length === 0) return null
  return (
    <section className="card wait-edge">
      <h2>{t('dues.money.lateReversals')}</h2>
      <p className="quiet">{t('dues.money.lateReversalsHint')}</p>
      {lateReversals.map(({ id: entryId, number, name, on, fen, paidOn }) => {
        const [amount, year, from] = [yuan(-fen), paidOn.slice(0, 4), on.slice(0, 4)]
        const days = { paidOn: t(formatDayWithYear(paidOn)), on: t(formatDayWithYear(on)) }
        return (
          <CollapsibleForm
            key={entryId}
            title={t('dues.money.lateReversal', { name, amount, ...days })}
            act={t('dues.money.recount', { year })}
            send={() => call(recountReversal, { params: { organisationId, entryId } })}
          >
            <p>{t('dues.money.recountEffect', { number, amount, year, from })}</p>
          </CollapsibleForm>
        )
      })}
    </section>
  )
}

function BankAccount(ledgerProps: LedgerProps) {
  const t = useT()
  const { account } = ledgerProps.book
  return (
    <Collapsible title={account === null ? t('dues.account.none') : t('dues.account.change', { end: account.number.slice(-4) })}>
      {(close) => <BankAccountForm {...ledgerProps} onDone={close} />}
    </Collapsible>
  )
}

function BankAccountForm({ book: { account, accountVersion }, organisationId, onDone }: LedgerProps & { onDone: () => void }) {
  const t = useT()
  const edit = useFormValues({ name: '', bank: '', number: '', ...account, version: accountVersion })
  const { value, change } = edit
  const labels = { name: t('dues.account.name'), bank: t('dues.account.bank'), number: t('dues.account.number') }
  return (
    <DuesForm
      act={t('dues.write')}
      send={() => call(putBankAccount, { params: { organisationId }, body: { ...value, number: value.number.replaceAll(/\s/g, '') } })}
      onDone={onDone}
      conflict={{ edit, labels }}
    >
      <DuesField label={labels.name} name="name" value={value.name} onChange={(name) => change({ name })} />
      <DuesField label={labels.bank} name="bank" value={value.bank} onChange={(bank) => change({ bank })} />
      <DuesField label={labels.number} name="number" type="digits" value={value.number} onChange={(number) => change({ number })} />
    </DuesForm>
  )
}

/** How many settled remittances to show below the pending ones. The rest are in the ledger. */
const maxSettledRows = 3

function Remittances(props: { rows: Ledger['remitted']; organisationId: string; isIncoming?: boolean; hasAccount?: boolean }) {
  const { rows, organisationId, isIncoming = false, hasAccount = false } = props
  const t = useT()
  const language = useLanguage()
  const visibleRows = rows.slice(0, rows.filter(({ received }) => received === null).length + maxSettledRows)
  if (visibleRows.length === 0) return null
  return (
    <ul className="dues-lines">
      {visibleRows.map(({ id, isAllotment, number, on, from, to, fen, central, received, note }) => (
        <li key={id}>
          <div className="dues-line">
            <span>
              {isIncoming ? from : isAllotment ? t('dues.money.allottedTo', { to }) : to}
              <small>
                {formatDate(on, language)} {central > 0 && t('dues.money.central', { amount: yuan(central) })}
              </small>
              {received === null && <small className="wait">{t('dues.money.waits')}</small>}
              {received === fen && <small className="ok">{t('dues.money.agrees')}</small>}
              {received !== null && received !== fen && (
                <small className="late">
                  {t(isAllotment ? 'dues.money.less' : received < fen ? 'dues.money.short' : 'dues.money.over', {
                    amount: yuan(Math.abs(fen - received)),
                    note,
                  })}
                </small>
              )}
            </span>
            <b>{yuan(fen)}</b>
          </div>
          {received === null && (
            <div className="dues-acts">
              {isIncoming ? (
                <>
                  <DuesForm
                    act={t('dues.money.arrived', { amount: yuan(fen) })}
                    send={createEntrySubmitter(organisationId, () => ({ kind: 'RECEIVED', remittanceId: id, fen }))}
                  />
                  <CollapsibleForm
                    title={t('dues.money.differs')}
                    draftName={`received.${id}`}
                    act={t('dues.write')}
                    send={createEntrySubmitter(organisationId, (found, field) => ({
                      kind: 'RECEIVED',
                      remittanceId: id,
                      fen: found,
                      note: field('note'),
                    }))}
                  >
                    <DuesField label={t('dues.money.found')} name="fen" type="money" />
                    <DuesField label={t('dues.money.whatFound')} name="note" />
                  </CollapsibleForm>
                </>
              ) : (
                <>
                  <DuesDownloadButton
                    words={t(isAllotment ? 'dues.money.voucher' : 'dues.money.slip')}
                    of={number}
                    operation={getReceipt}
                    input={{ params: { organisationId, entryId: id } }}
                  />
                  {hasAccount && !isAllotment && (
                    <DuesDownloadButton
                      words={t('dues.money.bankFile')}
                      of={number}
                      operation={getBankFile}
                      input={{ params: { organisationId, entryId: id } }}
                    />
                  )}
                </>
              )}
            </div>
          )}
        </li>
      ))}
    </ul>
  )
}
