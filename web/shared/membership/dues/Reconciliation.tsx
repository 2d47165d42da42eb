/** 微信对账: a committee's daily bills, and the differences that its clerks must handle. */
import { type ReactElement, useState } from 'react'
import { billDifferenceKinds, getReconciliation, resolveDifferences } from '#contract/administration/payments'
import { call } from '../../client.ts'
import { formatDate } from '../../dates.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'
import { Empty, Failed, Loading } from '../../states.tsx'
import { DuesField, DuesForm } from './parts.tsx'
import { Refunds } from './Refunds.tsx'
import { yuan } from './translations.ts'

export function Reconciliation({ organisationId }: { organisationId: string }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const params = { organisationId }
  const { data, error, refetch } = useOperation(getReconciliation, { params })
  const [ids, setIds] = useState<string[]>([])
  if (data === undefined) return error === null ? <Loading /> : <Failed problem={error} retry={() => void refetch()} />
  if (data.merchantIds.length === 0) return <Empty text={t('dues.reconcile.noMerchant')} />
  const differences = (
    <ul className="dues-lines">
      {data.differences.map(({ id, day, kind, reference, fen, note, resolvedBy, resolvedAt }) => (
        <li key={id}>
          <label className="dues-line">
            {resolvedAt === null && (
              <input
                type="checkbox"
                checked={ids.includes(id)}
                onChange={({ target }) => setIds(target.checked ? [...ids, id] : ids.filter((each) => each !== id))}
              />
            )}
            <span>
              {t(billDifferenceKinds.words[kind])}
              <small className="quiet dues-reference">{t('dues.reconcile.reference', { day: formatDate(day, language), reference })}</small>
              {resolvedAt !== null && <small className="ok">{t('dues.reconcile.resolved', { name: resolvedBy, note })}</small>}
            </span>
            <b>{yuan(fen)}</b>
          </label>
        </li>
      ))}
    </ul>
  )
  return (
    <>
      <section className="card">
        <h2>{t('dues.reconcile.differences')}</h2>
        {data.differences.length === 0 && <p>{t('dues.reconcile.noDifferences')}</p>}
        {data.differences.some(({ resolvedAt }) => resolvedAt === null) ? (
          <DuesForm
            act={t('dues.reconcile.resolve')}
            ready={ids.length > 0}
            draftName={`differences.${organisationId}`}
            send={(field) => call(resolveDifferences, { params, body: { ids, note: field('note') } })}
            onDone={() => setIds([])}
          >
            {differences}
            <DuesField label={t('dues.reconcile.note')} name="note" />
          </DuesForm>
        ) : (
          differences
        )}
      </section>
      <Refunds organisationId={organisationId} differences={data.differences} refunds={data.refunds} />
      <section className="card">
        <h2>{t('dues.reconcile.days')}</h2>
        <p className="quiet">{t('dues.reconcile.hint', { ids: data.merchantIds.join(t('dues.and')) })}</p>
        <ul className="dues-lines">
          {data.days.map(({ merchantId, day, count, fen, failure }) => (
            <li key={`${merchantId} ${day}`} className="dues-line">
              <span>
                {formatDate(day, language)}
                <small className={failure === null ? 'quiet' : 'late'}>
                  {failure === null ? t('dues.reconcile.count', { count }) : t(failure)}
                </small>
              </span>
              {failure === null && <b>{yuan(fen)}</b>}
            </li>
          ))}
        </ul>
      </section>
    </>
  )
}
