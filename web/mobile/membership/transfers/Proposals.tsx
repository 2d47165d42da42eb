/**
 * Suggested transfers (建议转接): offers a prefilled transfer form to a floating member who has settled at the destination, and to their
 * branch.
 */
import { useState } from 'react'
import { useLocation } from 'wouter'
import { openCase, openMyCase } from '#contract/core/cases'
import type { ReturnsOf } from '#contract/operation'
import { listProposals } from '#contract/membership/transfers'
import { newId } from '../../../shared/device.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import '../../../shared/membership/transfers/translations.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Facts } from '../../ui/Facts.tsx'
import { Field } from '../../ui/Field.tsx'
import { Page } from '../../ui/Page.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'

export function Proposals() {
  const t = useT()
  return (
    <Page title={t('transfers.proposed.title')} back="/">
      <QueryBoundary request={useOperation(listProposals, {})}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty text={t('transfers.proposed.none')} />
          ) : (
            <>
              {items.map((proposal) => (
                <Proposal key={proposal.memberId} {...proposal} />
              ))}
              <p className="note">{t('transfers.proposed.later')}</p>
            </>
          )
        }
      </QueryBoundary>
    </Page>
  )
}

function Proposal({ name, branchId, to, asksAddressee, why, opening }: ReturnsOf<typeof listProposals>['items'][number]) {
  const t = useT()
  const localize = useLocalize()
  const [, navigate] = useLocation()
  const [caseId] = useState(newId)
  const [addressee, setAddressee] = useState('')
  const body = asksAddressee ? { ...opening, answers: { ...opening.answers, addressee } } : opening
  const [openAsMember, openAsBranch] = [useAction(openMyCase), useAction(openCase)]
  const { busy, problem } = branchId === null ? openAsMember : openAsBranch
  async function requestTransfer() {
    await (branchId === null
      ? openAsMember.run({ params: { caseId }, body })
      : openAsBranch.run({ params: { organisationId: branchId, caseId }, body }))
    navigate(`/cases/${caseId}${branchId === null ? '' : `?of=${branchId}`}`, { replace: true })
  }
  return (
    <section className="card" aria-label={name}>
      <Facts
        rows={[
          [t('transfers.proposed.member'), name],
          [t('transfers.proposed.to'), localize(to)],
        ]}
      />
      {asksAddressee && (
        <Field label={t('transfers.proposed.addressee')}>
          {(attributes) => (
            <input {...attributes} maxLength={120} value={addressee} onChange={(event) => setAddressee(event.target.value)} />
          )}
        </Field>
      )}
      <p>{t('transfers.proposed.means')}</p>
      <p className="note">{localize(why)}</p>
      <ErrorMessage problem={problem} />
      <button type="button" className="button wide" disabled={busy} onClick={() => void requestTransfer().catch(() => {})}>
        {t('transfers.proposed.ask')}
      </button>
    </section>
  )
}
