/** Dues collection (收党费): the clerk ticks each member who paid. No member is preselected, because members must pay their own dues. */
import { useState } from 'react'
import { putCollection, ways } from '#contract/membership/dues'
import type { ReturnsOf } from '#contract/operation'
import { lastMonthAhead, toPay } from '#rules'
import { call } from '../../client.ts'
import { useT } from '../../i18n.ts'
import { type InBook, monthOptions, nameOf } from './book.ts'
import { Ask, Sending } from './parts.tsx'
import { thisMonth, useWhen, yuan } from './translations.ts'

const byRelative = 'RELATIVE'

export function Collect({ book, organisationId, gatheringId }: InBook & { gatheringId: string | undefined }) {
  const t = useT()
  const when = useWhen()
  const [until, setUntil] = useState(thisMonth)
  const [ticked, setTicked] = useState<readonly string[]>([])
  const [bearer, setBearer] = useState('')
  const [done, setDone] = useState<ReturnsOf<typeof putCollection>>()
  const open = book.people.map((payer) => ({ payer, ...toPay(payer.months, until, when) })).filter(({ parts }) => parts.length > 0)
  const chosen = open.filter(({ payer }) => ticked.includes(payer.memberId))
  const [first = ''] = [...book.people.flatMap(({ openFrom }) => openFrom ?? []), until, thisMonth()].toSorted()
  const isBrought = chosen.length === 1 && bearer !== ''

  async function send(said: (name: string) => string, batchId: string) {
    const brought = bearer === byRelative ? { relative: said('relative') } : { memberId: bearer }
    const body = {
      items: chosen.map(({ payer: { memberId }, fen }) => ({ memberId, until, fen })),
      way: said('way') as 'CASH',
      // Let the server decide today's date, because the phone's clock may be wrong.
      on: said('on') === when.on ? undefined : said('on'),
      reason: said('reason') || undefined,
      through: isBrought ? { ...brought, ownMoney: true as const } : undefined,
      gatheringId,
    }
    setDone(await call(putCollection, { params: { organisationId, batchId }, body }))
    setTicked([])
    setBearer('')
  }

  return (
    <section className="card">
      {done !== undefined && <Written {...done} />}
      <Ask label={t('dues.collect.until')} value={until} onChange={setUntil} options={monthOptions(first, lastMonthAhead(when))} />
      {open.length === 0 ? (
        <p>{t('dues.collect.nobody')}</p>
      ) : (
        <Sending
          act={chosen.length === 0 ? t('dues.collect.tick') : t('dues.collect.take', { count: chosen.length, amount: total(chosen) })}
          ready={chosen.length > 0}
          send={send}
        >
          <ul className="dues-lines">
            {open.map(({ payer, fen, parts, sentence, late }) => (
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
                    {nameOf(payer)}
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
          {open.length > 1 && (
            <button type="button" className="text" onClick={() => setTicked(open.map(({ payer }) => payer.memberId))}>
              {t('dues.collect.all')}
            </button>
          )}
          {chosen.some(({ late }) => late !== null) && <Ask label={t('dues.collect.whyLate')} name="reason" />}
          <details>
            <summary>{t('dues.collect.otherwise')}</summary>
            <div className="stack">
              <Ask
                label={t('dues.collect.way')}
                name="way"
                options={(['CASH', 'TRANSFER'] as const).map((way) => [way, t(ways.words[way])])}
              />
              <Ask label={t('dues.collect.on')} name="on" type="date" value={when.on} />
              {chosen.length === 1 && (
                <Ask
                  label={t('dues.collect.bearer')}
                  optional
                  value={bearer}
                  onChange={setBearer}
                  options={[
                    ['', t('dues.collect.self')],
                    [byRelative, t('dues.collect.relative')],
                    ...book.people.filter((other) => other !== chosen[0]?.payer).map((other) => [other.memberId, nameOf(other)] as const),
                  ]}
                />
              )}
              {isBrought && bearer === byRelative && <Ask label={t('dues.collect.relativeName')} name="relative" />}
              {isBrought && (
                <label className="dues-line">
                  <input type="checkbox" required />
                  <span>{t('dues.collect.ownMoney')}</span>
                </label>
              )}
              <p className="quiet">{t('dues.collect.never')}</p>
            </div>
          </details>
        </Sending>
      )}
    </section>
  )
}

const total = (some: readonly { fen: number }[]) => yuan(some.reduce((sum, { fen }) => sum + fen, 0))

function Written({ booked, passedOver }: ReturnsOf<typeof putCollection>) {
  const t = useT()
  return (
    <div className="inset" role="status">
      {booked.length > 0 && <p className="ok">{t('dues.collect.written', { count: booked.length, amount: total(booked) })}</p>}
      {passedOver.map(({ memberId, why }) => (
        <p key={memberId} className="late">
          {t(why)}
        </p>
      ))}
    </div>
  )
}
