/** 数据共享: the unit's published analyses, and the API keys that can read them. */
import { Button, Typography } from 'antd'
import { type ReactElement, useState } from 'react'
import { Link } from 'wouter'
import { analysisAudiences, listAnalyses } from '#contract/data/analytics'
import { type ApiKey, getOpenDataset, getSharedDataset, listApiKeys, putApiKey, revokeApiKey } from '#contract/data/sharing'
import { buildApiUrl } from '../../../shared/client.ts'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { dayAfter } from '../../../shared/months.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { newIdFor, useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useToday } from '../../ui/field/today.ts'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { QueryTable } from '../../ui/list/QueryTable.tsx'
import { analysisPath } from './links.ts'
import './analytics.css'

export function SharingPage(): ReactElement {
  const t = useT()
  const language = useLanguage()
  const today = useToday()
  const request = useOperation(listApiKeys, {})
  const stateOf = ({ isRevoked, validUntil }: ApiKey) => (isRevoked ? 'revoked' : validUntil < today ? 'expired' : 'active')
  return (
    <ListPage
      label={t('analytics.keys.title')}
      above={<PublishedDatasets />}
      request={request}
      empty={t('analytics.keys.empty')}
      idOf={({ id }) => id}
      columns={[
        { key: 'name', title: t('analytics.keys.name'), isBold: true, cell: ({ name }) => name },
        {
          key: 'state',
          title: t('analytics.keys.state'),
          cell: (key) => t(`analytics.keys.${stateOf(key)}`),
          tone: (key) => (stateOf(key) === 'active' ? 'ok' : 'calm'),
        },
        { key: 'until', title: t('analytics.keys.validUntil'), cell: ({ validUntil }) => formatDate(validUntil, language) },
        {
          key: 'used',
          title: t('analytics.keys.lastUsed'),
          hideWhenNarrow: true,
          cell: ({ lastUsedAt }) => dateTimeText(lastUsedAt),
        },
      ]}
      adds={{ words: t('analytics.keys.new'), newId: () => newIdFor('apiKey') }}
      panes={{
        key(id) {
          const key = request.data?.items.find((each) => each.id === id)
          return key && { title: key.name, body: <KeyPane apiKey={key} /> }
        },
        new: (keyId, open) => ({ title: t('analytics.keys.new'), body: <NewKey keyId={keyId} onLeave={() => open()} /> }),
      }}
    />
  )
}

function PublishedDatasets(): ReactElement {
  const t = useT()
  const request = useOperation(listAnalyses, { query: {} })
  const items = request.data?.items.filter(({ audience, canEdit }) => canEdit && (audience === 'API' || audience === 'PUBLIC'))
  return (
    <section className="stack published-datasets">
      <h2>{t('analytics.published.title')}</h2>
      <p className="quiet">{t('analytics.published.hint')}</p>
      <QueryTable
        embedded
        label={t('analytics.published.title')}
        request={{ ...request, data: items && { items } }}
        empty={t('analytics.published.empty')}
        idOf={({ id }) => id}
        columns={[
          {
            key: 'title',
            title: t('analytics.title'),
            cell: ({ id, title, question }) => <Link href={analysisPath(question, id)}>{title}</Link>,
          },
          { key: 'audience', title: t('analytics.audience'), cell: ({ audience }) => t(analysisAudiences.words[audience]) },
          {
            key: 'address',
            title: t('analytics.published.address'),
            cell({ id, audience }) {
              const path = buildApiUrl(audience === 'PUBLIC' ? getOpenDataset : getSharedDataset, { params: { analysisId: id } })
              return audience === 'PUBLIC' ? <a href={path}>{location.origin + path}</a> : location.origin + path
            },
          },
        ]}
      />
      <h2>{t('analytics.keys.title')}</h2>
    </section>
  )
}

function NewKey({ keyId, onLeave }: { keyId: string; onLeave: () => void }): ReactElement {
  const t = useT()
  const draft = useDraft(`apiKey.${keyId}`, { name: '', validUntil: dayAfter(useToday(), 365) })
  const creating = useAction(putApiKey)
  const [key, setKey] = useState<string>()
  if (key !== undefined)
    return (
      <div className="stack" role="status">
        <p className="note">{t('analytics.keys.shownOnce')}</p>
        <Typography.Text code copyable>
          {key}
        </Typography.Text>
        <p>{t('analytics.keys.usage', { url: `${location.origin}/api/shared-datasets` })}</p>
      </div>
    )
  return (
    <Form
      label={t('analytics.keys.new')}
      draft={draft}
      fields={{
        name: { type: 'text', label: t('analytics.keys.name'), longest: 60, wide: true },
        validUntil: { type: 'day', label: t('analytics.keys.validUntil'), needed: true },
      }}
      action={creating}
      submitLabel={t('analytics.keys.create')}
      onSend={(body) => creating.run({ params: { keyId }, body })}
      onDone={(created) => setKey(created.key)}
      onLeave={onLeave}
    />
  )
}

function KeyPane({ apiKey: { id, createdBy, isRevoked } }: { apiKey: ApiKey }): ReactElement {
  const t = useT()
  const revoking = useAction(revokeApiKey)
  const [isConfirming, setConfirming] = useState(false)
  return (
    <div className="stack">
      <DescriptionList facts={[[t('analytics.keys.createdBy'), createdBy]]} />
      {isRevoked ? (
        <p>{t('analytics.keys.revoked')}</p>
      ) : isConfirming ? (
        <ConfirmPanel
          label={t('analytics.keys.revoke')}
          submitLabel={t('analytics.keys.revoke')}
          cancelLabel={t('console.cancel')}
          busy={revoking.busy}
          onConfirm={() => void revoking.run({ params: { keyId: id } }).catch(() => {})}
          onCancel={() => setConfirming(false)}
        >
          <p>{t('analytics.keys.revokeWarning')}</p>
        </ConfirmPanel>
      ) : (
        <Button danger onClick={() => setConfirming(true)}>
          {t('analytics.keys.revoke')}
        </Button>
      )}
      <FormError problem={revoking.problem} />
    </div>
  )
}
