/** 银行流水: the clerk uploads the bank's statement, checks the matches and books them. */
import { type ReactElement, useState } from 'react'
import { bookStatement, correctStatement, matchStatement, statementLineStates } from '#contract/administration/payments'
import type { ReturnsOf } from '#contract/operation'
import { calculatePaymentDue } from '#rules'
import { call } from '../../client.ts'
import { formatDate } from '../../dates.ts'
import { ProblemMessage } from '../../form/ProblemMessage.tsx'
import { useLanguage, useT } from '../../i18n.ts'
import { useAsyncAction } from '../../query.ts'
import { type LedgerProps, payerName } from './ledger.ts'
import { DuesField, DuesForm } from './parts.tsx'
import { type Correction, StatementLeftOut } from './StatementLeftOut.tsx'
import { months, useWhen, yuan } from './translations.ts'

type Statement = ReturnsOf<typeof matchStatement>
type Line = Statement['lines'][number]

const maxAtOnce = 200

const toBase64 = async (file: File): Promise<string> =>
  btoa(Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCodePoint(byte)).join(''))

const rowKey = ({ sheet, line }: Line): string => `${sheet} ${line}`

export function BankStatement({ book, organisationId }: LedgerProps): ReactElement {
  const t = useT()
  const when = useWhen()
  const params = { organisationId }
  const [loaded, setLoaded] = useState<Statement & { file: File; corrections: Correction[] }>()
  /** The chosen member by row; '' if the clerk unticked it. A correction can change the ids of equal lines. */
  const [choices, setChoices] = useState<Record<string, string>>({})
  const [result, setResult] = useState<ReturnsOf<typeof bookStatement>>()
  async function match(file: File, corrections: Correction[] = [], keptChoices: Record<string, string> = {}): Promise<void> {
    const statement = await (corrections.length === 0
      ? call(matchStatement, { params, body: file })
      : call(correctStatement, { params, body: { file: await toBase64(file), corrections } }))
    setLoaded({ ...statement, file, corrections })
    const sure = statement.lines.filter((line) => line.state === 'MATCHED' && keptChoices[rowKey(line)] !== '').slice(0, maxAtOnce)
    setChoices({ ...Object.fromEntries(sure.map((line) => [rowKey(line), line.matches[0]?.memberId ?? ''])), ...keptChoices })
  }
  const reading = useAsyncAction(async (file: File) => {
    setLoaded(undefined)
    setResult(undefined)
    await match(file)
  })
  const lines = loaded?.lines ?? []
  const items = lines.flatMap((line) => {
    const { id, on, fen, time, referenceHash, matches } = line
    return matches
      .filter(({ memberId }) => memberId === choices[rowKey(line)])
      .map((chosen) => ({ id, on, fen, time, referenceHash, ...chosen }))
  })
  const unticked = Object.fromEntries(Object.entries(choices).filter(([, memberId]) => memberId === ''))
  const toConfirm = new Set(lines.filter(({ state }) => state === 'TO_CONFIRM').map(rowKey))
  const confirmed = Object.fromEntries(Object.entries(choices).filter(([key]) => toConfirm.has(key)))
  const payerOf = (memberId: string) => book.people.find((payer) => payer.memberId === memberId)
  const isAnyLate = items.some(
    ({ memberId, until, on }) => calculatePaymentDue(payerOf(memberId)?.months ?? [], until, { ...when, on }).late !== null,
  )

  return (
    <section className="card">
      <label className="dues-ask">
        <span>{t('dues.statement.file')}</span>
        <input
          type="file"
          accept=".xlsx,.xls,.csv,.txt"
          disabled={reading.busy}
          onChange={({ target }) => void (target.files?.[0] && reading.run(target.files[0]).catch(() => {}))}
          // Otherwise choosing the corrected file again would not count as a change.
          onClick={({ currentTarget }) => (currentTarget.value = '')}
        />
      </label>
      <p className="quiet">{t(reading.busy ? 'dues.statement.reading' : 'dues.statement.hint')}</p>
      <ProblemMessage problem={reading.problem} />
      {result !== undefined && (
        <div className="inset" role="status">
          <p className="ok">{t('dues.statement.booked', { count: result.booked.length })}</p>
          {result.passedOver.map(({ id, why }) => (
            <p key={id} className="late">
              {t('dues.statement.row', { line: lines.find((line) => line.id === id)?.line ?? '', why: t(why) })}
            </p>
          ))}
        </div>
      )}
      {loaded !== undefined && (
        <StatementLeftOut
          statement={loaded}
          onCorrect={(correction) => match(loaded.file, [...loaded.corrections, correction], { ...confirmed, ...unticked })}
        />
      )}
      {loaded !== undefined && (
        <DuesForm
          act={t('dues.statement.book', { count: items.length, amount: yuan(items.reduce((sum, { fen }) => sum + fen, 0)) })}
          ready={items.length > 0}
          draftName={`statement.${organisationId}`}
          send={async (field) => {
            setResult(await call(bookStatement, { params, body: { items, reason: field('reason') || undefined } }))
            await match(loaded.file, loaded.corrections, unticked)
          }}
        >
          <p>{t('dues.statement.summary', { count: lines.length, debits: loaded.debits })}</p>
          <ul className="dues-lines">
            {lines.map((line) => (
              <StatementRow
                key={line.id}
                line={line}
                book={book}
                chosen={choices[rowKey(line)]}
                onChoose={(memberId) => setChoices({ ...choices, [rowKey(line)]: memberId })}
              />
            ))}
          </ul>
          {isAnyLate && <DuesField label={t('dues.collect.whyLate')} name="reason" />}
        </DuesForm>
      )}
    </section>
  )
}

interface StatementRowProps extends Pick<LedgerProps, 'book'> {
  line: Line
  chosen: string | undefined
  onChoose: (memberId: string) => void
}

function StatementRow({
  line: { sheet, line, on, time, payer, memo, fen, state, matches, why },
  book,
  chosen,
  onChoose,
}: StatementRowProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  return (
    <li>
      <div className="dues-line">
        <span>
          {payer} <span className={state === 'MATCHED' || state === 'BOOKED' ? 'ok' : 'wait'}>{t(statementLineStates.words[state])}</span>
          <small className="quiet">
            {formatDate(on, language)} {time} {memo}
          </small>
          {why !== null && (
            <small>
              {sheet && t('dues.statement.sheet', { sheet })}
              {t('dues.statement.row', { line, why: t(why) })}
            </small>
          )}
        </span>
        <b>{yuan(fen)}</b>
      </div>
      {matches.map(({ memberId, until }) => {
        const member = book.people.find((each) => each.memberId === memberId)
        return (
          <label key={memberId} className="dues-line">
            <input type="checkbox" checked={chosen === memberId} onChange={({ target }) => onChoose(target.checked ? memberId : '')} />
            <span>{t('dues.statement.match', { name: member === undefined ? payer : payerName(member), month: months(until) })}</span>
          </label>
        )
      })}
    </li>
  )
}
