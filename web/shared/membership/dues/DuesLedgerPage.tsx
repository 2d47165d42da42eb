/** The dues ledger (党费账) of the current post's organisation. The active tab is in the URL so that tasks can link to it. */
import { useState } from 'react'
import { useLocation, useSearch } from 'wouter'
import { getAccount, getBook, getLedger, getPublicationPaper, publishYear, putClerks } from '#contract/membership/dues'
import { calculatePaymentDue } from '#rules'
import { call } from '../../client.ts'
import { dynamicKey, useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'
import { Failed, Loading } from '../../states.tsx'
import { DuesCalculation, LedgerEntries, MonthlyPayments, PublishedStatement } from './Account.tsx'
import { AssessDuesForm, ReassessDuesForm } from './AssessDuesForm.tsx'
import { type LedgerProps, payerName } from './ledger.ts'
import { BankStatement } from './BankStatement.tsx'
import { Reconciliation } from './Reconciliation.tsx'
import { CollectDuesForm } from './CollectDuesForm.tsx'
import { FormerMemberDues } from './FormerMemberDues.tsx'
import { FormerMemberGaps, GapDecision, OpenGaps } from './Gaps.tsx'
import { LetterCorrection } from './LetterCorrection.tsx'
import { PaperPayment, UncheckedMonths } from './PaperPayments.tsx'
import { IncomingPrepayments, Prepayments } from './Prepayments.tsx'
import { EntryActions, LedgerFunds, createEntrySubmitter } from './LedgerFunds.tsx'
import { DuesField, CollapsibleForm, DuesForm, DuesDownloadButton, Collapsible } from './parts.tsx'
import { months, paidWords, thisMonth, useWhen } from './translations.ts'
import { useFormValues } from '../../questions.ts'

export function DuesLedgerPage({ organisationId }: { organisationId: string }) {
  const { data: book, error, refetch } = useOperation(getBook, { params: { organisationId } })
  if (book === undefined) return error === null ? <Loading /> : <Failed problem={error} retry={() => void refetch()} />
  const ledgerProps = { book, organisationId }
  return (
    <div className="dues stack">
      {book.keeps ? (
        <LedgerTabs {...ledgerProps} />
      ) : (
        <>
          <Clerks {...ledgerProps} />
          {book.day !== null && <PaymentStatusList {...ledgerProps} />}
          {book.publications.map((year) => (
            <PublishedStatement key={year.year} year={year} />
          ))}
        </>
      )}
    </div>
  )
}

function LedgerTabs(ledgerProps: LedgerProps) {
  const t = useT()
  const [path, navigate] = useLocation()
  const search = new URLSearchParams(useSearch())
  const { book, organisationId } = ledgerProps
  const parts = book.collects ? ['collect', 'statement', 'assess', 'people', 'money', 'year'] : ['money', 'reconcile', 'year']
  const defaultPart = book.collects && book.people.every(({ proposed }) => proposed !== null) ? 'assess' : parts[0]
  const part = parts.find((each) => each === search.get('part')) ?? defaultPart
  const [memberId, gatheringId] = [search.get('member'), search.get('gathering')]
  const show = (what: Record<string, string>) =>
    navigate(`${path}?${new URLSearchParams({ ...what, ...(gatheringId !== null && { gathering: gatheringId }) })}`, { replace: true })
  const unset = book.people.filter(({ proposed }) => proposed !== null).length
  return (
    <>
      <nav className="dues-parts" aria-label={t('dues.book')}>
        {parts.map((each) => (
          <button key={each} type="button" className="chip" aria-pressed={each === part} onClick={() => show({ part: each })}>
            {t(dynamicKey(`dues.part.${each}`))}
          </button>
        ))}
      </nav>
      {part === 'collect' && (
        <>
          {unset > 0 && <p className="card wait-edge">{t('dues.collect.unset', { count: unset })}</p>}
          <IncomingPrepayments {...ledgerProps} />
          <UncheckedMonths book={book} onOpen={(member) => show({ part: 'people', member })} />
          <CollectDuesForm {...ledgerProps} gatheringId={gatheringId ?? undefined} />
          <OpenGaps {...ledgerProps} />
          <FormerMemberGaps {...ledgerProps} />
          <FormerMemberDues {...ledgerProps} />
          <Prepayments {...ledgerProps} />
        </>
      )}
      {part === 'statement' && <BankStatement {...ledgerProps} />}
      {part === 'reconcile' && <Reconciliation organisationId={organisationId} />}
      {part === 'assess' && <AssessDuesForm {...ledgerProps} onDone={() => show({ part: 'collect' })} />}
      {part === 'people' && memberId !== null && <MemberDues key={memberId} organisationId={organisationId} memberId={memberId} />}
      {part === 'people' && memberId === null && (
        <>
          <PaymentStatusList {...ledgerProps} onOpen={(member) => show({ part, member })} />
          <Clerks {...ledgerProps} />
        </>
      )}
      {part === 'money' && <LedgerFunds {...ledgerProps} />}
      {part === 'year' && <YearlyStatements book={book} organisationId={organisationId} />}
    </>
  )
}

function Clerks(ledgerProps: LedgerProps) {
  const t = useT()
  const { officers, arranges, day } = ledgerProps.book
  const clerks = officers.filter(({ keeps }) => keeps)
  // Held in state, so that the open form stays if a colleague appoints the clerks first.
  const [isFirst, setFirst] = useState(clerks.length === 0)
  return (
    <section className="card">
      <p>
        {clerks.length === 0
          ? t('dues.clerks.none')
          : t('dues.clerks.are', { names: clerks.map(({ name }) => name).join(t('dues.and')), day })}
      </p>
      {arranges &&
        (isFirst ? (
          <ClerksForm {...ledgerProps} onDone={() => setFirst(false)} />
        ) : (
          <Collapsible title={t('dues.clerks.change')}>{(close) => <ClerksForm {...ledgerProps} onDone={close} />}</Collapsible>
        ))}
    </section>
  )
}

function ClerksForm({ book: { officers, day, clerksVersion }, organisationId, onDone }: LedgerProps & { onDone: () => void }) {
  const t = useT()
  const idsOf = (isChosen: (officer: (typeof officers)[number]) => boolean) => officers.filter(isChosen).map(({ accountId }) => accountId)
  const hasClerks = officers.some(({ keeps }) => keeps)
  const edit = useFormValues({
    clerks: idsOf(({ keeps, isMe }) => (hasClerks ? keeps : isMe)),
    day: String(day ?? 5),
    version: clerksVersion,
  })
  const { value, change } = edit
  const toggle = (id: string) => change({ clerks: idsOf(({ accountId }) => value.clerks.includes(accountId) !== (accountId === id)) })
  const formatClerks = (ids: string[]) =>
    officers.flatMap(({ accountId, name }) => (ids.includes(accountId) ? [name] : [])).join(t('dues.and'))
  const labels = { clerks: { label: t('dues.clerks.who'), format: formatClerks }, day: t('dues.clerks.day') }
  return (
    <DuesForm
      act={t('dues.clerks.act')}
      send={() => call(putClerks, { params: { organisationId }, body: { ...value, day: Number(value.day) } })}
      onDone={onDone}
      conflict={{ edit, labels }}
    >
      <fieldset className="dues-lines">
        <legend>{t('dues.clerks.who')}</legend>
        {officers.map(({ accountId, name }) => (
          <label key={accountId} className="dues-line">
            <input type="checkbox" checked={value.clerks.includes(accountId)} onChange={() => toggle(accountId)} />
            <span>{name}</span>
          </label>
        ))}
      </fieldset>
      <DuesField label={labels.day} name="day" type="digits" value={value.day} onChange={(next) => change({ day: next })} />
    </DuesForm>
  )
}

/** Shows how far each member has paid. Only the branch's officers may see this. */
function PaymentStatusList({ book, onOpen }: LedgerProps & { onOpen?: (memberId: string) => void }) {
  const t = useT()
  const ruleContext = useWhen()
  return (
    <section className="card">
      <p className="quiet">{t('dues.notPublic')}</p>
      <ul className="dues-lines">
        {book.people.map((payer) => {
          const { memberId, paidUntil, openFrom, openGap } = payer
          const { late } = calculatePaymentDue(openFrom === null ? [] : [{ month: openFrom, due: 1, paid: 0 }], thisMonth(), ruleContext)
          const line = (
            <>
              <span>
                {payerName(payer)}
                {openGap && <small className="wait">{t('dues.gap.short', { months: months(openGap.from, openGap.until) })}</small>}
                {late !== null && <small className="late">{t('dues.longOpen')}</small>}
              </span>
              <span className={openFrom !== null && openFrom <= thisMonth() ? 'wait' : undefined}>
                {paidUntil === null && openFrom === null ? t('dues.nothingOpen') : paidWords(paidUntil)}
              </span>
            </>
          )
          return (
            <li key={memberId}>
              {onOpen === undefined ? (
                <div className="dues-line">{line}</div>
              ) : (
                <button type="button" className="dues-line" onClick={() => onOpen(memberId)}>
                  {line}
                </button>
              )}
            </li>
          )
        })}
      </ul>
    </section>
  )
}

function MemberDues({ organisationId, memberId }: { organisationId: string; memberId: string }) {
  const t = useT()
  const { data: account, error } = useOperation(getAccount, { params: { organisationId, memberId } })
  if (account === undefined) return error === null ? <Loading /> : <Failed problem={error} />
  return (
    <>
      <section className="card">
        <h2>
          {account.name} · {paidWords(account.paidUntil)}
        </h2>
        <ReassessDuesForm account={account} organisationId={organisationId} />
        <GapDecision account={account} organisationId={organisationId} />
        <PaperPayment account={account} organisationId={organisationId} />
        <LetterCorrection account={account} organisationId={organisationId} />
        <CollapsibleForm
          title={t('dues.voluntary')}
          act={t('dues.write')}
          send={createEntrySubmitter(organisationId, (fen) => ({ kind: 'VOLUNTARY', memberId, fen }))}
        >
          <DuesField label={t('dues.money.amount')} name="fen" type="money" />
        </CollapsibleForm>
      </section>
      <DuesCalculation account={account} />
      <MonthlyPayments account={account} />
      {account.entries.length > 0 && (
        <section className="card">
          <h2>{t('dues.receipts')}</h2>
          <LedgerEntries
            entries={account.entries}
            renderActions={(entry) => (
              <EntryActions entry={entry} organisationId={organisationId} isOurs={entry.organisationId === organisationId} />
            )}
          />
        </section>
      )}
    </>
  )
}

function YearlyStatements({ book, organisationId }: LedgerProps) {
  const t = useT()
  const now = Number(thisMonth().slice(0, 4))
  const hasLast =
    book.entries.some(({ on }) => on < String(now)) && !book.publications.some(({ year, on }) => year === now - 1 && on > String(now))
  const [year, setYear] = useState(String(hasLast || thisMonth().endsWith('-01') ? now - 1 : now))
  const params = { organisationId, year }
  return (
    <>
      <section className="card">
        <DuesField
          label={t('dues.year.which')}
          value={year}
          onChange={setYear}
          options={[0, 1, 2, 3, 4].map((back) => [String(now - back), t('shared.period.year', { year: now - back })])}
        />
        <p className="quiet">{t('dues.year.hint')}</p>
        <DuesForm key={year} act={t('dues.year.publish', { year })} send={() => call(publishYear, { params, body: {} })} />
        <DuesDownloadButton words={t('dues.year.ledger', { year })} operation={getLedger} input={{ params }} />
      </section>
      {book.publications.map((each) => (
        <PublishedStatement key={each.year} year={each}>
          <DuesDownloadButton
            words={t('dues.year.paper')}
            operation={getPublicationPaper}
            input={{ params: { organisationId, year: String(each.year) } }}
          />
        </PublishedStatement>
      ))}
    </>
  )
}
