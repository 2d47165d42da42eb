/** Shows, edits or withdraws a published study pack. Withdrawing cannot be undone. */
import { Button } from 'antd'
import { useState } from 'react'
import type { z } from 'zod'
import { getPack, type Pack as PackShape, partKinds, withdrawPack } from '#contract/party-life/study'
import { formatDate, formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { formatBytes } from '../../../shared/formatBytes.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useDraft } from '../../ui/field/draft.ts'
import { PackForm } from './PackForm.tsx'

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
  const t = useT()
  const language = useLanguage()
  return (
    <div className="stack">
      <h3 className="title">{pack.title}</h3>
      <p>{pack.summary}</p>
      <DescriptionList
        facts={[
          [t('console.study.published'), formatDateTime(pack.publishedAt, language)],
          [t('console.study.expires'), pack.expiresOn === null ? t('console.study.noEnd') : formatDate(pack.expiresOn, language)],
          [t('console.study.minutesField'), t('console.study.minutes', { minutes: pack.minutes })],
          [t('console.study.size'), formatBytes(pack.bytes)],
          pack.withdrawnAt !== null && [t('console.study.withdrawn'), formatDateTime(pack.withdrawnAt, language)],
          pack.withdrawnAt !== null && [t('console.study.withdrawReasonShown'), pack.withdrawReason],
        ]}
      />
      {pack.parts.map((part) => (
        <section key={part.id} className="card">
          <h4>
            {t(partKinds.words[part.kind])} · {part.title} <small>{formatBytes(part.bytes)}</small>
          </h4>
          {part.kind === 'ARTICLE' && <ArticleText text={part.text} />}
        </section>
      ))}
      {pack.withdrawnAt === null && (
        <>
          <div className="buttons">
            <Button onClick={onEdit}>{t('console.study.edit')}</Button>
          </div>
          <WithdrawPackForm pack={pack} />
        </>
      )}
    </div>
  )
}

/** Renders an article as the mobile app does. */
function ArticleText({ text }: { text: string }) {
  const lines = text.split('\n').filter((line) => line.trim() !== '')
  return (
    <div className="long stack">
      {lines.map((line, n) =>
        // Paragraphs are never reordered, so the index is a stable key.
        // oxlint-disable-next-line react/no-array-index-key
        line.startsWith('## ') ? <h5 key={n}>{line.slice(3)}</h5> : <p key={n}>{line}</p>,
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
