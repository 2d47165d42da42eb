/** Prepaid dues of members who changed branch or left: the former branch returns or passes them on, and the new branch confirms them. */
import { ways } from '#contract/membership/dues'
import type { MonthPart } from '#rules'
import { formatDate } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'
import type { LedgerProps } from './ledger.ts'
import { createEntrySubmitter } from './LedgerFunds.tsx'
import { CollapsibleForm, DuesField, DuesForm } from './parts.tsx'
import { months, yuan } from './translations.ts'

const formatSpan = (parts: readonly MonthPart[]): string => months(parts[0]?.month ?? '', parts.at(-1)?.month)

export function Prepayments({ book: { prepayments = [] }, organisationId }: LedgerProps) {
  const t = useT()
  const language = useLanguage()
  if (prepayments.length === 0) return null
  return (
    <section className="card">
      <h2>{t('dues.prepaid.title')}</h2>
      <p className="quiet">{t('dues.prepaid.hint')}</p>
      {prepayments.map(({ memberId, name, lastDay, hasLeftProvince, newBranchName, months: parts, fen }) => (
        <CollapsibleForm
          key={memberId}
          title={t('dues.prepaid.name', { name, months: formatSpan(parts), amount: yuan(fen) })}
          act={t('dues.prepaid.record', { amount: yuan(fen) })}
          draftName={`prepayment.${memberId}`}
          send={createEntrySubmitter(organisationId, (_fen, field) => ({
            kind: field('outcome') === 'PASS_ON' ? 'PREPAYMENT_PASSED_ON' : 'PREPAYMENT_RETURNED',
            memberId,
            fen,
            way: field('way') as 'CASH',
            note: field('note'),
          }))}
        >
          <p className="quiet">
            {t('dues.prepaid.lastDay', { day: formatDate(lastDay, language) })} {hasLeftProvince && t('dues.prepaid.letter')}
          </p>
          <DuesField
            label={t('dues.prepaid.outcome')}
            name="outcome"
            options={[
              ...(hasLeftProvince ? [['PASS_ON', t('dues.prepaid.passOutside')] as const] : []),
              ...(newBranchName === null ? [] : [['PASS_ON', t('dues.prepaid.passOn', { name: newBranchName })] as const]),
              ['RETURN', t('dues.prepaid.return')],
            ]}
          />
          <DuesField
            label={t('dues.prepaid.way')}
            name="way"
            options={[
              ['CASH', t(ways.words.CASH)],
              ['TRANSFER', t('dues.prepaid.transfer')],
            ]}
          />
          <DuesField label={t('dues.prepaid.note')} name="note" />
        </CollapsibleForm>
      ))}
    </section>
  )
}

export function IncomingPrepayments({ book: { incomingPrepayments = [] }, organisationId }: LedgerProps) {
  const t = useT()
  if (incomingPrepayments.length === 0) return null
  return (
    <section className="card wait-edge">
      <h2>{t('dues.prepaid.incoming')}</h2>
      <p className="quiet">{t('dues.prepaid.incomingHint')}</p>
      {incomingPrepayments.map(({ id: entryId, name, organisationName, months: parts, fen }) => (
        <DuesForm
          key={entryId}
          act={t('dues.money.arrived', { amount: yuan(-fen) })}
          send={createEntrySubmitter(organisationId, () => ({ kind: 'PREPAYMENT_RECEIVED', entryId }))}
        >
          <p>{t('dues.prepaid.from', { branch: organisationName, name, months: formatSpan(parts) })}</p>
        </DuesForm>
      ))}
    </section>
  )
}
