/** A ledger's funds: amounts to remit, receipts from lower and higher organisations, spending, and each entry with its voucher. */
import { getBankFile, getReceipt, putBankAccount, putEntry, uses } from '#contract/membership/dues'
import type { BodyIn } from '#contract/operation'
import { fenOf, inYuan } from '#rules'
import { call } from '../../client.ts'
import { showDay } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { Entries, type Entry } from './Account.tsx'
import type { Book, InBook } from './book.ts'
import { Ask, Seldom, Sending, Take } from './parts.tsx'
import { yuan } from './translations.ts'

type Said = (name: string) => string

/** Creates a submit handler that posts a ledger entry. `bodyOf` receives the `fen` field in 分 and a reader for the other fields. */
export const writing =
  (organisationId: string, bodyOf: (fen: number, said: Said) => BodyIn<typeof putEntry>) => (said: Said, entryId: string) =>
    call(putEntry, { params: { organisationId, entryId }, body: bodyOf(fenOf(said('fen')) ?? 0, said) })

export function EntryActs({ entry, organisationId, isOurs = true }: { entry: Entry; organisationId: string; isOurs?: boolean }) {
  const t = useT()
  const { id: entryId, number, reverses, reversed, way } = entry
  return (
    <>
      <Take words={t('dues.receipt')} of={number} operation={getReceipt} input={{ params: { organisationId, entryId } }} />
      {isOurs && reverses === null && !reversed && way !== 'ONLINE' && (
        <Seldom
          title={t('dues.money.mistaken')}
          act={t('dues.money.reverse')}
          send={writing(organisationId, (_fen, said) => ({ kind: 'REVERSAL', entryId, note: said('note') }))}
        >
          <Ask label={t('dues.money.whyReversed')} name="note" />
        </Seldom>
      )}
    </>
  )
}

export function Money({ book, organisationId }: InBook) {
  const t = useT()
  const { money, superior, collects, incoming, remitted, entries, below } = book
  if (money === null) return null
  const most = collects ? money.toRemit : money.balance
  const amount = <Ask label={t('dues.money.amount')} name="fen" type="money" />
  return (
    <>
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
        {most > 0 && (
          <Sending
            act={t('dues.money.remit', { name: superior.name, amount: collects ? yuan(most) : '' })}
            send={writing(organisationId, (fen) => ({ kind: 'REMITTED', fen: collects ? most : fen }))}
          >
            {!collects && (
              <Ask label={t('dues.money.toRemit')} name="fen" type="money" value={money.central > 0 ? inYuan(money.central) : ''} />
            )}
          </Sending>
        )}
        <Remittances rows={remitted} organisationId={organisationId} hasAccount={superior.account !== null} />
        {below.length > 0 && (
          <Seldom
            title={t('dues.money.allot')}
            act={t('dues.write')}
            send={writing(organisationId, (fen, said) => ({ kind: 'USED', use: 'ALLOTMENT', toId: said('to'), fen, note: said('note') }))}
          >
            <Ask label={t('dues.money.toWhom')} name="to" options={[['', ''], ...below.map(({ id, name }) => [id, name] as const)]} />
            {amount}
            <Ask label={t('dues.money.forWhat')} name="note" />
          </Seldom>
        )}
        {superior.isCentre && (
          <Seldom
            title={t('dues.money.allotted')}
            act={t('dues.write')}
            send={writing(organisationId, (fen, said) => ({ kind: 'ALLOTTED', fen, note: said('note') }))}
          >
            {amount}
            <Ask label={t('dues.money.byPaper')} name="note" />
          </Seldom>
        )}
        <Seldom
          title={t('dues.money.used')}
          act={t('dues.write')}
          send={writing(organisationId, (fen, said) => ({ kind: 'USED', fen, use: said('use') as 'TRAINING', note: said('note') }))}
        >
          <Ask
            label={t('dues.money.use')}
            name="use"
            options={uses.filter((use) => use !== 'ALLOTMENT').map((use) => [use, t(uses.words[use])])}
          />
          {amount}
          <Ask label={t('dues.money.forWhat')} name="note" />
        </Seldom>
        {!entries.some(({ kind, reverses, reversed }) => kind === 'CARRIED' && reverses === null && !reversed) && (
          <Seldom
            title={t(collects ? 'dues.money.carriedByBranch' : 'dues.money.carried')}
            act={t('dues.write')}
            send={writing(organisationId, (fen, said) => ({ kind: 'CARRIED', fen, note: said('note') }))}
          >
            {amount}
            <Ask label={t('dues.money.byPaper')} name="note" />
          </Seldom>
        )}
        {!collects && <BankAccount book={book} organisationId={organisationId} />}
      </section>
      {entries.length > 0 && (
        <details className="card dues-year">
          <summary>{t('dues.money.entries')}</summary>
          <Entries entries={entries} named renderActs={(entry) => <EntryActs entry={entry} organisationId={organisationId} />} />
        </details>
      )}
    </>
  )
}

function BankAccount({ book: { account }, organisationId }: InBook) {
  const t = useT()
  return (
    <Seldom
      title={account === null ? t('dues.account.none') : t('dues.account.change', { end: account.number.slice(-4) })}
      act={t('dues.write')}
      send={(said) =>
        call(putBankAccount, {
          params: { organisationId },
          body: { name: said('name'), bank: said('bank'), number: said('number').replaceAll(' ', '') },
        })
      }
    >
      <Ask label={t('dues.account.name')} name="name" value={account?.name ?? ''} />
      <Ask label={t('dues.account.bank')} name="bank" value={account?.bank ?? ''} />
      <Ask label={t('dues.account.number')} name="number" type="digits" value={account?.number ?? ''} />
    </Seldom>
  )
}

/** How many settled remittances to show below the pending ones. The rest are in the ledger. */
const mostSettled = 3

function Remittances(props: { rows: Book['remitted']; organisationId: string; isIncoming?: boolean; hasAccount?: boolean }) {
  const { rows, organisationId, isIncoming = false, hasAccount = false } = props
  const t = useT()
  const language = useLanguage()
  const shown = rows.slice(0, rows.filter(({ received }) => received === null).length + mostSettled)
  if (shown.length === 0) return null
  return (
    <ul className="dues-lines">
      {shown.map(({ id, isAllotment, number, on, from, to, fen, central, received, note }) => (
        <li key={id}>
          <div className="dues-line">
            <span>
              {isIncoming ? from : isAllotment ? t('dues.money.allottedTo', { to }) : to}
              <small>
                {showDay(on, language)} {central > 0 && t('dues.money.central', { amount: yuan(central) })}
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
                  <Sending
                    act={t('dues.money.arrived', { amount: yuan(fen) })}
                    send={writing(organisationId, () => ({ kind: 'RECEIVED', remittanceId: id, fen }))}
                  />
                  <Seldom
                    title={t('dues.money.differs')}
                    act={t('dues.write')}
                    send={writing(organisationId, (found, said) => ({
                      kind: 'RECEIVED',
                      remittanceId: id,
                      fen: found,
                      note: said('note'),
                    }))}
                  >
                    <Ask label={t('dues.money.found')} name="fen" type="money" />
                    <Ask label={t('dues.money.whatFound')} name="note" />
                  </Seldom>
                </>
              ) : (
                <>
                  <Take
                    words={t(isAllotment ? 'dues.money.voucher' : 'dues.money.slip')}
                    of={number}
                    operation={getReceipt}
                    input={{ params: { organisationId, entryId: id } }}
                  />
                  {hasAccount && !isAllotment && (
                    <Take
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
