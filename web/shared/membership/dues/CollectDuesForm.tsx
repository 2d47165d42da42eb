/** Dues collection (收党费): the clerk ticks each member who paid. No member is preselected, because members must pay their own dues. */
import { useState } from 'react'
import { putCollection, ways } from '#contract/membership/dues'
import type { ReturnsOf } from '#contract/operation'
import { lastPayableMonth, calculatePaymentDue } from '#rules'
import { call } from '../../client.ts'
import { type TranslationKey, useT } from '../../i18n.ts'
import { type LedgerProps, monthOptions, payerName } from './ledger.ts'
import { DuesField, DuesForm } from './parts.tsx'
import { thisMonth, useWhen, yuan } from './translations.ts'

const byRelative = 'RELATIVE'

export function CollectDuesForm({ book, organisationId, gatheringId }: LedgerProps & { gatheringId: string | undefined }) {
  const t = useT()
  const ruleContext = useWhen()
  const [until, setUntil] = useState(thisMonth)
  const [ticked, setTicked] = useState<readonly string[]>([])
  const [bearer, setBearer] = useState('')
  const [done, setDone] = useState<ReturnsOf<typeof putCollection>>()
  const unpaid = book.people
    .map((payer) => ({ payer, ...calculatePaymentDue(payer.months, until, ruleContext) }))
    .filter(({ parts }) => parts.length > 0)
  const chosen = unpaid.filter(({ payer }) => ticked.includes(payer.memberId))
  const [first = ''] = [...book.people.flatMap(({ openFrom }) => openFrom ?? []), until, thisMonth()].toSorted()
  const isViaBearer = chosen.length === 1 && bearer !== ''

  async function send(field: (name: string) => string, batchId: string) {
    const brought = bearer === byRelative ? { relative: field('through.relative') } : { memberId: bearer }
    const body = {
      items: chosen.map(({ payer: { memberId }, fen }) => ({ memberId, until, fen })),
      way: field('way') as 'CASH',
      // Let the server decide today's date, because the phone's clock may be wrong.
      on: field('on') === ruleContext.on ? undefined : field('on'),
      reason: field('reason') || undefined,
      through: isViaBearer ? { ...brought, ownMoney: true as const } : undefined,
      gatheringId,
    }
    setDone(await call(putCollection, { params: { organisationId, batchId }, body }))
    setTicked([])
    setBearer('')
  }

  return (
    <section className="card">
      {done !== undefined && <CollectionResult {...done} written="dues.collect.written" />}
      <DuesField
        label={t('dues.collect.until')}
        value={until}
        onChange={setUntil}
        options={monthOptions(first, lastPayableMonth(ruleContext))}
      />
      {unpaid.length === 0 ? (
        <p>{t('dues.collect.nobody')}</p>
      ) : (
        <DuesForm
          act={chosen.length === 0 ? t('dues.collect.tick') : t('dues.collect.take', { count: chosen.length, amount: formatTotal(chosen) })}
          ready={chosen.length > 0}
          draftName={`collect.${organisationId}`}
          send={send}
        >
          <ul className="dues-lines">
            {unpaid.map(({ payer, fen, parts, sentence, late }) => (
              <li key={payer.memberId}>
                <label className="dues-line">
                  <input
                    type="checkbox"
                    checked={ticked.includes(payer.memberId)}
                    onChange={({ target }) =>
                      setTicked(target.checked ? [...ticked, payer.memberId] : ticked.filter((id) => id !== payer.memberId))
                    }
                  />
                  <span>
                    {payerName(payer)}
                    {(parts.length > 1 || !payer.months.some(({ month, paid }) => month === until && paid === 0)) && (
                      <small>{t(sentence)}</small>
                    )}
                    {late !== null && <small className="late">{t(late)}</small>}
                  </span>
                  <b>{yuan(fen)}</b>
                </label>
              </li>
            ))}
          </ul>
          {unpaid.length > 1 && (
            <button type="button" className="text" onClick={() => setTicked(unpaid.map(({ payer }) => payer.memberId))}>
              {t('dues.collect.all')}
            </button>
          )}
          {chosen.some(({ late }) => late !== null) && <DuesField label={t('dues.collect.whyLate')} name="reason" />}
          <details>
            <summary>{t('dues.collect.otherwise')}</summary>
            <div className="stack">
              <DuesField
                label={t('dues.collect.way')}
                name="way"
                options={(['CASH', 'TRANSFER'] as const).map((way) => [way, t(ways.words[way])])}
              />
              <DuesField label={t('dues.collect.on')} name="on" type="date" value={ruleContext.on} />
              {chosen.length === 1 && (
                <DuesField
                  label={t('dues.collect.bearer')}
                  optional
                  value={bearer}
                  onChange={setBearer}
                  options={[
                    ['', t('dues.collect.self')],
                    [byRelative, t('dues.collect.relative')],
                    ...book.people
                      .filter((other) => other !== chosen[0]?.payer)
                      .map((other) => [other.memberId, payerName(other)] as const),
                  ]}
                />
              )}
              {isViaBearer && bearer === byRelative && <DuesField label={t('dues.collect.relativeName')} name="through.relative" />}
              {isViaBearer && (
                <label className="dues-line">
                  <input type="checkbox" required />
                  <span>{t('dues.collect.ownMoney')}</span>
                </label>
              )}
              <p className="quiet">{t('dues.collect.never')}</p>
            </div>
          </details>
        </DuesForm>
      )}
    </section>
  )
}

const formatTotal = (some: readonly { fen: number }[]) => yuan(some.reduce((sum, { fen }) => sum + fen, 0))

/** Shows how many payments were recorded, and why any were passed over. @param written the text for the recorded ones */
export function CollectionResult({ booked, passedOver, written }: ReturnsOf<typeof putCollection> & { written: TranslationKey }) {
  const t = useT()
  return (
    <div className="inset" role="status">
      {booked.length > 0 && <p className="ok">{t(written, { count: booked.length, amount: formatTotal(booked) })}</p>}
      {passedOver.map(({ memberId, why }) => (
        <p key={memberId} className="late">
          {t(why)}
        </p>
      ))}
    </div>
  )
}
