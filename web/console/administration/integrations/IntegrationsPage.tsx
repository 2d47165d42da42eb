/** 第三方接入: one tab of settings for each sign-in and message provider, the SMS fallback, and the delivery log. */
import { Alert, Button, Popconfirm, Tabs } from 'antd'
import type { ReactElement } from 'react'
import { useSearchParams } from 'wouter'
import {
  getProviderSettings,
  identityProviders,
  putProviderSettings,
  removeProviderSettings,
  testProvider,
} from '#contract/administration/integrations'
import type { BodyIn } from '#contract/operation'
import type { ProviderCode } from '../../../shared/administration/integrations/authorize.ts'
import { call } from '../../../shared/client.ts'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { SmsLog } from '../sms/SmsLog.tsx'
import '../sms/translations.ts'
import { type CredentialField, CredentialsForm } from './CredentialsForm.tsx'
import { SmsFallback } from './SmsFallback.tsx'
import { VerificationFiles } from './VerificationFiles.tsx'

type FieldName = Exclude<keyof BodyIn<typeof putProviderSettings>, 'version'>

/** In the order of the tabs. */
const fieldNames: Record<ProviderCode, FieldName[]> = {
  WECHAT: ['clientId', 'secret', 'templateId', 'textKey', 'timeKey', 'apiUrl', 'loginUrl'],
  WECOM: ['clientId', 'agentId', 'secret', 'apiUrl', 'loginUrl'],
  DINGTALK: ['clientId', 'secret', 'agentId', 'apiUrl', 'loginUrl'],
  OIDC: ['apiUrl', 'clientId', 'secret', 'label'],
}

export function IntegrationsPage(): ReactElement {
  const t = useT()
  const [search, setSearch] = useSearchParams()
  const items = [
    ...(Object.keys(fieldNames) as ProviderCode[]).map((key) => ({
      key,
      label: t(identityProviders.words[key]),
      children: <ProviderSettings provider={key} />,
    })),
    { key: 'fallback', label: t('integrations.fallback.title'), children: <SmsFallback /> },
    { key: 'log', label: t('sms.tabs.log'), children: <SmsLog /> },
  ]
  const activeKey = items.find(({ key }) => key === search.get('provider'))?.key ?? 'WECHAT'
  return (
    <div className="page">
      <Tabs items={items} activeKey={activeKey} destroyOnHidden onChange={(provider) => setSearch({ provider }, { replace: true })} />
    </div>
  )
}

function ProviderSettings({ provider }: { provider: ProviderCode }): ReactElement {
  const t = useT()
  const params = { organisationId: useSession().post?.organisationId ?? '', provider }
  const request = useOperation(getProviderSettings, { params })
  const removing = useAction(removeProviderSettings)
  const fields = fieldNames[provider].map((name): CredentialField<FieldName> => {
    const isOverride = provider !== 'OIDC' && (name === 'apiUrl' || name === 'loginUrl')
    const label = t(dynamicKey(isOverride ? `integrations.settings.${name}` : `integrations.fields.${provider}.${name}`))
    return { name, label, isSecret: name === 'secret', ...(isOverride && { hint: t('integrations.settings.overrideHint') }) }
  })
  return (
    <QueryBoundary request={request}>
      {({ settings, version, callbackUrl, linkedAccounts, fault }) => (
        <div className="sms-settings">
          <Alert
            showIcon
            type={settings === null ? 'info' : 'success'}
            title={settings === null ? t('integrations.settings.off') : t('integrations.settings.on', { count: linkedAccounts })}
            description={t(`integrations.guide.${provider}`, { url: callbackUrl, host: new URL(callbackUrl).host })}
          />
          {fault !== null && <Alert type="error" showIcon title={t(fault)} />}
          {linkedAccounts > 0 && <p className="quiet">{t('integrations.settings.relink')}</p>}
          {removing.problem && <Alert type="error" showIcon title={removing.problem.message} />}
          <CredentialsForm
            fields={fields}
            saved={settings ?? undefined}
            version={version}
            onSave={(values, editedVersion) => call(putProviderSettings, { params, body: { ...values, version: editedVersion } })}
            onTest={() => call(testProvider, { params })}
          >
            <Popconfirm title={t('integrations.settings.removeSure')} onConfirm={() => void removing.run({ params }).catch(() => {})}>
              <Button loading={removing.busy}>{t('integrations.form.disable')}</Button>
            </Popconfirm>
          </CredentialsForm>
          {(provider === 'WECHAT' || provider === 'WECOM') && <VerificationFiles organisationId={params.organisationId} />}
        </div>
      )}
    </QueryBoundary>
  )
}
