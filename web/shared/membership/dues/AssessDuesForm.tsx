/** Dues assessment (核定). Known values are prefilled, and the calculation updates as the clerk types. */
import { useState } from 'react'
import { categories, putAssessments } from '#contract/membership/dues'
import {
  validateDuesDeclaration,
  duesCategories,
  type DuesCategory,
  parseYuanToFen,
  fixedDues,
  formatFenAsYuan,
  lastPayableMonth,
  monthlyDues,
  type RuleContext,
} from '#rules'
import { call } from '../../client.ts'
import { useT } from '../../i18n.ts'
import type { Account } from './Account.tsx'
import { type LedgerProps, monthOptions, payerName, type Payer } from './ledger.ts'
import { DuesField, CollapsibleForm, DuesForm } from './parts.tsx'
import { months, thisMonth, useWhen, yuan } from './translations.ts'

interface AssessmentInput {
  category: DuesCategory | ''
  amount: string
  from: string
}

const toFormInput = ({ category, fen, from }: NonNullable<Payer['proposed']>): AssessmentInput => ({
  category: category ?? '',
  amount: fen === null ? '' : formatFenAsYuan(fen),
  from,
})

/** Converts form input to a request item, or undefined while it is invalid. */
function toRequestItem({ category, amount, from }: AssessmentInput, ruleContext: RuleContext) {
  if (category === '') return undefined
  const item = { category, fen: parseYuanToFen(amount) ?? null, from }
  return validateDuesDeclaration(item, ruleContext) === undefined ? item : undefined
}

function AssessmentFields({ typed, onChange }: { typed: AssessmentInput; onChange: (typed: AssessmentInput) => void }) {
  const t = useT()
  const ruleContext = useWhen()
  const { category, amount, from } = typed
  const declared = category === '' ? undefined : { category, fen: parseYuanToFen(amount) ?? null }
  const { base, excluded } = declared === undefined ? {} : duesCategories[declared.category]
  const violation = declared && validateDuesDeclaration(declared, ruleContext)
  // A member who paid ahead before a transfer can start later than the prepayment limit.
  const [proposedFrom] = useState(from)
  const startMonths = monthOptions(`${Number(ruleContext.on.slice(0, 4)) - 1}-01`, lastPayableMonth(ruleContext))
  const choose = (next: string) =>
    onChange({ from, category: next as DuesCategory, amount: next === 'FARMER' ? formatFenAsYuan(fixedDues(ruleContext).least) : '' })
  return (
    <div className="dues-fields">
      <DuesField
        label={t('dues.assess.category')}
        optional
        value={category}
        onChange={choose}
        options={[['', t('dues.assess.later')], ...categories.map((each) => [each, t(categories.words[each])] as const)]}
      />
      {(base !== undefined || category === 'FARMER') && (
        <DuesField
          label={base === undefined ? t('dues.assess.ofFarmer') : t('dues.assess.base', { base: t(base) })}
          type="money"
          optional
          value={amount}
          onChange={(next) => onChange({ ...typed, amount: next })}
        />
      )}
      <DuesField
        label={t('dues.assess.from')}
        value={from}
        onChange={(next) => onChange({ ...typed, from: next })}
        options={proposedFrom > lastPayableMonth(ruleContext) ? [...monthOptions(proposedFrom, proposedFrom), ...startMonths] : startMonths}
      />
      {excluded !== undefined && <p className="quiet">{t(excluded)}</p>}
      {declared !== undefined && (
        <p className={violation === undefined ? 'quiet' : 'wait'}>
          {t(violation ?? monthlyDues(declared, { ...ruleContext, on: `${from}-01` }).sentence)}
        </p>
      )}
    </div>
  )
}

/** Assesses all members who have no assessment for this year. */
export function AssessDuesForm({ book, organisationId, onDone }: LedgerProps & { onDone: () => void }) {
  const t = useT()
  const ruleContext = useWhen()
  const [changed, setChanged] = useState<Record<string, AssessmentInput>>({})
  const rows = book.people.flatMap((payer) => {
    if (payer.proposed === null) return []
    const typed = changed[payer.memberId] ?? toFormInput(payer.proposed)
    return { payer, typed, item: toRequestItem(typed, ruleContext) }
  })
  const items = rows.flatMap(({ payer: { memberId }, item }) => (item === undefined ? [] : { memberId, ...item }))
  const differsFromLetter = rows.some(
    ({ payer, item }) => payer.letterPaidUntil !== undefined && item && item.from !== payer.proposed?.from,
  )
  const year = ruleContext.on.slice(0, 4)
  if (rows.length === 0) return <p className="card">{t('dues.assess.done', { year })}</p>
  return (
    <section className="card">
      <h2>{t('dues.assess.title', { year })}</h2>
      <p className="quiet">{t('dues.assess.hint')}</p>
      <DuesForm
        act={t('dues.assess.act', { count: items.length })}
        ready={items.length > 0}
        send={async (field, batchId) => {
          await call(putAssessments, { params: { organisationId, batchId }, body: { items, reason: field('reason') || undefined } })
          if (items.length === rows.length) onDone()
        }}
      >
        <div className="dues-lines">
          {rows.map(({ payer, typed, item }) => (
            <details key={payer.memberId} open={payer.proposed?.category === null || payer.proposed?.hasOldBase}>
              <summary className="dues-line">
                <span>
                  {payerName(payer)}
                  {payer.letterPaidUntil !== undefined && (
                    <small>{t('dues.assess.letter', { month: months(payer.letterPaidUntil) })}</small>
                  )}
                  {payer.proposed?.hasOldBase && <small className="wait">{t('dues.assess.oldBase')}</small>}
                  {item && (
                    <small>{t('dues.assess.since', { category: t(categories.words[item.category]), month: months(item.from) })}</small>
                  )}
                </span>
                {item === undefined ? (
                  <span className="wait">{t('dues.assess.unset')}</span>
                ) : (
                  <b>{yuan(monthlyDues(item, ruleContext).monthly)}</b>
                )}
              </summary>
              <AssessmentFields typed={typed} onChange={(next) => setChanged({ ...changed, [payer.memberId]: next })} />
            </details>
          ))}
        </div>
        {differsFromLetter && <DuesField label={t('dues.assess.letterReason')} name="reason" />}
      </DuesForm>
    </section>
  )
}

/** Changes one member's assessment during the year, with a reason. */
export function ReassessDuesForm({ account, organisationId }: { account: Account; organisationId: string }) {
  const t = useT()
  const { category = null, fen = null } = account.assessments[0] ?? {}
  const [typed, setTyped] = useState(() => toFormInput({ category, fen, from: thisMonth() }))
  const item = toRequestItem(typed, useWhen())
  /** The version at which the form opened. After a save or a conflict, the page loads and shows the latest one. */
  const [openedVersion, setOpenedVersion] = useState<number | undefined>(account.version)
  return (
    <CollapsibleForm
      title={t('dues.assess.change')}
      act={t('dues.assess.changeAct')}
      ready={item !== undefined}
      send={(field, batchId) =>
        call(putAssessments, {
          params: { organisationId, batchId },
          body: {
            items: item === undefined ? [] : [{ memberId: account.memberId, ...item, version: openedVersion ?? account.version }],
            reason: field('reason'),
            restart: field('restart') === '' ? undefined : true,
          },
        }).finally(() => setOpenedVersion(undefined))
      }
    >
      <AssessmentFields typed={typed} onChange={setTyped} />
      <DuesField label={t('dues.assess.reason')} name="reason" />
      {account.months.every(({ paid }) => paid === 0) && (
        <label className="dues-line">
          <input type="checkbox" name="restart" />
          <span>{t('dues.assess.restart')}</span>
        </label>
      )}
    </CollapsibleForm>
  )
}
