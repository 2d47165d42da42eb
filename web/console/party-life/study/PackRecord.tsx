/** Shows, edits or withdraws a study pack. Withdrawing cannot be undone. */
import { Button } from 'antd'
import { useState } from 'react'
import { Link } from 'wouter'
import type { z } from 'zod'
import { getPack, type Pack as PackShape, withdrawPack } from '#contract/party-life/study'
import { formatDate, formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { formatBytes } from '../../../shared/formatBytes.ts'
import { PackParts } from '../../../shared/party-life/study/PackParts.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { renderStatus } from '../../ui/list/renderCell.tsx'
import { useToday } from '../../ui/field/today.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { workPath } from '../../ui/urls.ts'
import { PackForm } from './LazyPackForm.tsx'
import { describePackStatus } from './packStatus.ts'

type Pack = z.output<typeof PackShape>

export function PackRecord({ packId }: { packId: string }) {
  const [editing, setEditing] = useState(false)
  const request = useOperation(getPack, { params: { packId } })
  return (
    <QueryBoundary request={request}>
      {(pack) =>
        editing ? (
          <PackForm organisationId={pack.organisationId} pack={pack} onDone={() => setEditing(false)} />
        ) : (
          <PackDetails pack={pack} onEdit={() => setEditing(true)} />
        )
      }
    </QueryBoundary>
  )
}

function PackDetails({ pack, onEdit }: { pack: Pack; onEdit: () => void }) {
  const today = useToday()
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const { review } = pack
  return (
    <div className="stack">
      <h3 className="title">{pack.title}</h3>
      <p>{pack.summary}</p>
      {review?.notice && <p className="late">{localize(review.notice)}</p>}
      <DescriptionList
        facts={[
          [t('console.study.state'), renderStatus(describePackStatus(pack, today))],
          review?.state === 'RETURNED' && [t('console.study.returnReason'), review.returnReason],
          pack.isPublished && [t('console.study.published'), formatDateTime(pack.publishedAt, language)],
          [t('console.study.expires'), pack.expiresOn === null ? t('console.study.noEnd') : formatDate(pack.expiresOn, language)],
          [t('console.study.minutesField'), t('console.study.minutes', { minutes: pack.minutes })],
          [t('console.study.size'), formatBytes(pack.bytes)],
          pack.withdrawnAt !== null && [t('console.study.withdrawn'), formatDateTime(pack.withdrawnAt, language)],
          pack.withdrawnAt !== null && [t('console.study.withdrawReasonShown'), pack.withdrawReason],
        ]}
      />
      <PackParts pack={pack} />
      {pack.withdrawnAt === null && (
        <>
          <div className="buttons">
            <Button onClick={onEdit}>{t('console.study.edit')}</Button>
            {review !== null && (
              <Link href={`${workPath('education', 'study-pack')}&case=${review.caseId}`}>{t('console.study.showReview')}</Link>
            )}
          </div>
          <WithdrawPackForm pack={pack} />
        </>
      )}
    </div>
  )
}

function WithdrawPackForm({ pack }: { pack: Pack }) {
  const t = useT()
  const withdrawing = useAction(withdrawPack)
  const draft = useDraft(`withdraw.${pack.id}`, { reason: '' })
  return (
    <div className="stack">
      <p>{t('console.study.withdrawConsequence')}</p>
      <Form
        draft={draft}
        fields={{ reason: { type: 'text', label: t('console.study.withdrawReason'), longest: 200, wide: true } }}
        ready={draft.value.reason.trim() !== ''}
        action={withdrawing}
        onSend={(body) => withdrawing.run({ params: { organisationId: pack.organisationId, packId: pack.id }, body })}
        submitLabel={t('console.study.withdraw')}
        danger
      />
    </div>
  )
}
