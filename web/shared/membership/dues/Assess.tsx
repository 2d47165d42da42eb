/** Dues assessment (核定). Known values are prefilled, and the calculation updates as the clerk types. */
import { useState } from 'react'
import { categories, putAssessments } from '#contract/membership/dues'
import {
  declaredAmiss,
  duesCategories,
  type DuesCategory,
  fenOf,
  fixedDues,
  inYuan,
  lastMonthAhead,
  monthlyDues,
  type RuleContext,
} from '#rules'
import { call } from '../../client.ts'
import { useT } from '../../i18n.ts'
import type { Account } from './Account.tsx'
import { type InBook, monthOptions, nameOf, type Payer } from './book.ts'
import { Ask, Seldom, Sending } from './parts.tsx'
import { months, thisMonth, useWhen, yuan } from './translations.ts'

interface Typed {
  category: DuesCategory | ''
  amount: string
  from: string
}

const typedOf = ({ category, fen, from }: NonNullable<Payer['proposed']>): Typed => ({
  category: category ?? '',
  amount: fen === null ? '' : inYuan(fen),
  from,
})

/** Converts form input to a request item, or undefined while it is invalid. */
function itemOf({ category, amount, from }: Typed, when: RuleContext) {
  if (category === '') return undefined
  const item = { category, fen: fenOf(amount) ?? null, from }
  return declaredAmiss(item, when) === undefined ? item : undefined
}

function Fields({ typed, onChange }: { typed: Typed; onChange: (typed: Typed) => void }) {
  const t = useT()
  const when = useWhen()
  const { category, amount, from } = typed
  const declared = category === '' ? undefined : { category, fen: fenOf(amount) ?? null }
  const base = declared && duesCategories[declared.category].base
  const amiss = declared && declaredAmiss(declared, when)
  const choose = (next: string) =>
    onChange({ from, category: next as DuesCategory, amount: next === 'FARMER' ? inYuan(fixedDues(when).least) : '' })
  return (
    <div className="dues-fields">
      <Ask
        label={t('dues.assess.category')}
        optional
        value={category}
        onChange={choose}
        options={[['', t('dues.assess.later')], ...categories.map((each) => [each, t(categories.words[each])] as const)]}
      />
      {(base !== undefined || category === 'FARMER') && (
        <Ask
          label={base === undefined ? t('dues.assess.ofFarmer') : t('dues.assess.base', { base: t(base) })}
          type="money"
          optional
          value={amount}
          onChange={(next) => onChange({ ...typed, amount: next })}
        />
      )}
      <Ask
        label={t('dues.assess.from')}
        value={from}
        onChange={(next) => onChange({ ...typed, from: next })}
        options={monthOptions(`${Number(when.on.slice(0, 4)) - 1}-01`, lastMonthAhead(when))}
      />
      {declared !== undefined && (
        <p className={amiss === undefined ? 'quiet' : 'wait'}>
          {t(amiss ?? monthlyDues(declared, { ...when, on: `${from}-01` }).sentence)}
        </p>
      )}
    </div>
  )
}

/** Assesses all members who have no assessment for this year. */
export function Assess({ book, organisationId, onDone }: InBook & { onDone: () => void }) {
  const t = useT()
  const when = useWhen()
  const [changed, setChanged] = useState<Record<string, Typed>>({})
  const rows = book.people.flatMap((payer) => {
    if (payer.proposed === null) return []
    const typed = changed[payer.memberId] ?? typedOf(payer.proposed)
    return { payer, typed, item: itemOf(typed, when) }
  })
  const items = rows.flatMap(({ payer: { memberId }, item }) => (item === undefined ? [] : { memberId, ...item }))
  const year = when.on.slice(0, 4)
  if (rows.length === 0) return <p className="card">{t('dues.assess.done', { year })}</p>
  return (
    <section className="card">
      <h2>{t('dues.assess.title', { year })}</h2>
      <p className="quiet">{t('dues.assess.hint')}</p>
      <Sending
        act={t('dues.assess.act', { count: items.length })}
        ready={items.length > 0}
        send={async (_said, batchId) => {
          await call(putAssessments, { params: { organisationId, batchId }, body: { items } })
          if (items.length === rows.length) onDone()
        }}
      >
        <div className="dues-lines">
          {rows.map(({ payer, typed, item }) => (
            <details key={payer.memberId} open={payer.proposed?.category === null}>
              <summary className="dues-line">
                <span>
                  {nameOf(payer)}
                  {item && (
                    <small>{t('dues.assess.since', { category: t(categories.words[item.category]), month: months(item.from) })}</small>
                  )}
                </span>
                {item === undefined ? (
                  <span className="wait">{t('dues.assess.unset')}</span>
                ) : (
                  <b>{yuan(monthlyDues(item, when).monthly)}</b>
                )}
              </summary>
              <Fields typed={typed} onChange={(next) => setChanged({ ...changed, [payer.memberId]: next })} />
            </details>
          ))}
        </div>
      </Sending>
    </section>
  )
}

/** Changes one member's assessment during the year, with a reason. */
export function Reassess({ account, organisationId }: { account: Account; organisationId: string }) {
  const t = useT()
  const { category = null, fen = null } = account.assessments[0] ?? {}
  const [typed, setTyped] = useState(() => typedOf({ category, fen, from: thisMonth() }))
  const item = itemOf(typed, useWhen())
  return (
    <Seldom
      title={t('dues.assess.change')}
      act={t('dues.assess.changeAct')}
      ready={item !== undefined}
      send={(said, batchId) =>
        call(putAssessments, {
          params: { organisationId, batchId },
          body: {
            items: item === undefined ? [] : [{ memberId: account.memberId, ...item }],
            reason: said('reason'),
            anew: said('anew') === '' ? undefined : true,
          },
        })
      }
    >
      <Fields typed={typed} onChange={setTyped} />
      <Ask label={t('dues.assess.reason')} name="reason" />
      {account.months.every(({ paid }) => paid === 0) && (
        <label className="dues-line">
          <input type="checkbox" name="anew" />
          <span>{t('dues.assess.anew')}</span>
        </label>
      )}
    </Seldom>
  )
}
