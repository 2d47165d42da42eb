/** The dues ledger (党费账) of the current post's organisation. The active tab is in the URL so that tasks can link to it. */
import { useState } from 'react'
import { useLocation, useSearch } from 'wouter'
import { getAccount, getBook, getLedger, getPublicationPaper, publishYear, putClerks } from '#contract/membership/dues'
import { toPay } from '#rules'
import { call } from '../../client.ts'
import { dynamicKey, useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'
import { Failed, Loading } from '../../states.tsx'
import { Assessed, Entries, Months, Published } from './Account.tsx'
import { Assess, Reassess } from './Assess.tsx'
import { type InBook, nameOf } from './book.ts'
import { Collect } from './Collect.tsx'
import { EntryActs, Money, writing } from './Money.tsx'
import { Ask, Seldom, Sending, Take } from './parts.tsx'
import { paidWords, thisMonth, useWhen } from './translations.ts'

export function BookPage({ organisationId }: { organisationId: string }) {
  const { data: book, error, refetch } = useOperation(getBook, { params: { organisationId } })
  if (book === undefined) return error === null ? <Loading /> : <Failed problem={error} retry={() => void refetch()} />
  const inBook = { book, organisationId }
  return (
    <div className="dues stack">
      {book.keeps ? (
        <Kept {...inBook} />
      ) : (
        <>
          <Clerks {...inBook} />
          {book.day !== null && <People {...inBook} />}
          {book.publications.map((year) => (
            <Published key={year.year} year={year} />
          ))}
        </>
      )}
    </div>
  )
}

function Kept(inBook: InBook) {
  const t = useT()
  const [path, go] = useLocation()
  const address = new URLSearchParams(useSearch())
  const { book, organisationId } = inBook
  const parts = book.collects ? ['collect', 'assess', 'people', 'money', 'year'] : ['money', 'year']
  const usual = book.collects && book.people.every(({ proposed }) => proposed !== null) ? 'assess' : parts[0]
  const part = parts.find((each) => each === address.get('part')) ?? usual
  const [memberId, gatheringId] = [address.get('member'), address.get('gathering')]
  const show = (what: Record<string, string>) =>
    go(`${path}?${new URLSearchParams({ ...what, ...(gatheringId !== null && { gathering: gatheringId }) })}`, { replace: true })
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
      {part === 'collect' && unset > 0 && <p className="card wait-edge">{t('dues.collect.unset', { count: unset })}</p>}
      {part === 'collect' && <Collect {...inBook} gatheringId={gatheringId ?? undefined} />}
      {part === 'assess' && <Assess {...inBook} onDone={() => show({ part: 'collect' })} />}
      {part === 'people' && memberId !== null && <OneMember key={memberId} organisationId={organisationId} memberId={memberId} />}
      {part === 'people' && memberId === null && (
        <>
          <People {...inBook} onOpen={(member) => show({ part, member })} />
          <Clerks {...inBook} />
        </>
      )}
      {part === 'money' && <Money {...inBook} />}
      {part === 'year' && <Years book={book} organisationId={organisationId} />}
    </>
  )
}

function Clerks({ book: { officers, arranges, day }, organisationId }: InBook) {
  const t = useT()
  const clerks = officers.filter(({ keeps }) => keeps)
  const form = {
    act: t('dues.clerks.act'),
    send: (said: (name: string) => string) =>
      call(putClerks, {
        params: { organisationId },
        body: { day: Number(said('day')), clerks: officers.map(({ accountId }) => accountId).filter((id) => said(id) !== '') },
      }),
    children: (
      <>
        <fieldset className="dues-lines">
          <legend>{t('dues.clerks.who')}</legend>
          {officers.map(({ accountId, name, keeps, isMe }) => (
            <label key={accountId} className="dues-line">
              <input type="checkbox" name={accountId} defaultChecked={clerks.length === 0 ? isMe : keeps} />
              <span>{name}</span>
            </label>
          ))}
        </fieldset>
        <Ask label={t('dues.clerks.day')} name="day" type="digits" value={String(day ?? 5)} />
      </>
    ),
  }
  return (
    <section className="card">
      <p>
        {clerks.length === 0
          ? t('dues.clerks.none')
          : t('dues.clerks.are', { names: clerks.map(({ name }) => name).join(t('dues.and')), day })}
      </p>
      {arranges && (clerks.length === 0 ? <Sending {...form} /> : <Seldom title={t('dues.clerks.change')} {...form} />)}
    </section>
  )
}

/** Shows how far each member has paid. Only the branch's officers may see this. */
function People({ book, onOpen }: InBook & { onOpen?: (memberId: string) => void }) {
  const t = useT()
  const when = useWhen()
  return (
    <section className="card">
      <p className="quiet">{t('dues.notPublic')}</p>
      <ul className="dues-lines">
        {book.people.map((payer) => {
          const { memberId, paidUntil, openFrom } = payer
          const { late } = toPay(openFrom === null ? [] : [{ month: openFrom, due: 1, paid: 0 }], thisMonth(), when)
          const line = (
            <>
              <span>
                {nameOf(payer)}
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

function OneMember({ organisationId, memberId }: { organisationId: string; memberId: string }) {
  const t = useT()
  const { data: account, error } = useOperation(getAccount, { params: { organisationId, memberId } })
  if (account === undefined) return error === null ? <Loading /> : <Failed problem={error} />
  return (
    <>
      <section className="card">
        <h2>
          {account.name} · {paidWords(account.paidUntil)}
        </h2>
        <Reassess account={account} organisationId={organisationId} />
        <Seldom
          title={t('dues.voluntary')}
          act={t('dues.write')}
          send={writing(organisationId, (fen) => ({ kind: 'VOLUNTARY', memberId, fen }))}
        >
          <Ask label={t('dues.money.amount')} name="fen" type="money" />
        </Seldom>
      </section>
      <Assessed account={account} />
      <Months account={account} />
      {account.entries.length > 0 && (
        <section className="card">
          <h2>{t('dues.receipts')}</h2>
          <Entries
            entries={account.entries}
            renderActs={(entry) => (
              <EntryActs entry={entry} organisationId={organisationId} isOurs={entry.organisationId === organisationId} />
            )}
          />
        </section>
      )}
    </>
  )
}

function Years({ book, organisationId }: InBook) {
  const t = useT()
  const now = Number(thisMonth().slice(0, 4))
  const hasLast =
    book.entries.some(({ on }) => on < String(now)) && !book.publications.some(({ year, on }) => year === now - 1 && on > String(now))
  const [year, setYear] = useState(String(hasLast || thisMonth().endsWith('-01') ? now - 1 : now))
  const params = { organisationId, year }
  return (
    <>
      <section className="card">
        <Ask
          label={t('dues.year.which')}
          value={year}
          onChange={setYear}
          options={[0, 1, 2, 3, 4].map((back) => [String(now - back), t('shared.period.year', { year: now - back })])}
        />
        <p className="quiet">{t('dues.year.hint')}</p>
        <Sending key={year} act={t('dues.year.publish', { year })} send={() => call(publishYear, { params, body: {} })} />
        <Take words={t('dues.year.ledger', { year })} operation={getLedger} input={{ params }} />
      </section>
      {book.publications.map((each) => (
        <Published key={each.year} year={each}>
          <Take
            words={t('dues.year.paper')}
            operation={getPublicationPaper}
            input={{ params: { organisationId, year: String(each.year) } }}
          />
        </Published>
      ))}
    </>
  )
}
