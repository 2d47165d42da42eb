/** 微信支付: the merchants that receive dues, one for each committee. */
import { Alert, Button, Checkbox, Flex, Input, Popconfirm, Select } from 'antd'
import { type ReactElement, useState } from 'react'
import { Link } from 'wouter'
import { listMerchants, putMerchant, testMerchant } from '#contract/administration/payments'
import type { BodyIn, ReturnsOf } from '#contract/operation'
import { call } from '../../../shared/client.ts'
import { formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { OrganisationField } from '../../ui/field/OrganisationField.tsx'
import { usePermission } from '../../ui/permissions.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { type CredentialField, CredentialsForm } from './CredentialsForm.tsx'

type Merchants = ReturnsOf<typeof listMerchants>
type Merchant = Merchants['items'][number]
type FieldName = Exclude<keyof BodyIn<typeof putMerchant>, 'pendingKeysId' | 'version'> | 'merchantId'

const fieldNames = [
  'committeeId',
  'merchantId',
  'appId',
  'serialNumber',
  'apiKey',
  'publicKeyId',
  'privateKey',
  'publicKey',
  'appSecret',
  'h5Enabled',
  'apiUrl',
  'oauthApiUrl',
  'enabled',
] as const

export function MerchantsPage(): ReactElement {
  const organisationId = useSession().post?.organisationId ?? ''
  const request = useOperation(listMerchants, { params: { organisationId } })
  return (
    <div className="page">
      <QueryBoundary request={request}>{(merchants) => <MerchantList organisationId={organisationId} {...merchants} />}</QueryBoundary>
    </div>
  )
}

function MerchantList({
  organisationId,
  items,
  idsWithAppSecret,
  serviceAccountId,
  pendingChanges,
}: Merchants & { organisationId: string }): ReactElement {
  const t = useT()
  const [selectedId, setSelectedId] = useState(items[0]?.merchantId)
  /** Changes when the user picks another merchant, but not when a new one is saved, so that the form keeps its message. */
  const [formKey, setFormKey] = useState(0)
  const merchant = items.find(({ merchantId }) => merchantId === selectedId)
  const hasAppSecret = idsWithAppSecret.includes(selectedId ?? '')
  function select(id: string | undefined): void {
    setSelectedId(id)
    setFormKey(formKey + 1)
  }
  const options = items.map(({ merchantId, committeeName, enabled }) => ({
    value: merchantId,
    label: `${committeeName} ${merchantId}${enabled ? '' : t('integrations.merchant.disabledMark')}`,
  }))
  return (
    <div className="sms-settings merchants">
      <Alert type="info" showIcon title={t(items.length === 0 ? 'integrations.merchant.none' : 'integrations.merchant.guide')} />
      {pendingChanges.map((change) => (
        <PendingChange key={change.agreementId} {...change} />
      ))}
      {items.length > 0 && (
        <Flex gap={8} wrap>
          <Select
            aria-label={t('integrations.merchant.select')}
            placeholder={t('integrations.merchant.select')}
            style={{ width: 360, maxWidth: '100%' }}
            showSearch={{ optionFilterProp: 'label' }}
            value={merchant?.merchantId}
            options={options}
            onChange={select}
          />
          <Button onClick={() => select(undefined)}>{t('integrations.merchant.add')}</Button>
        </Flex>
      )}
      {merchant !== undefined && merchant.appId !== serviceAccountId && !hasAppSecret && (
        <Alert type="warning" showIcon title={t('integrations.merchant.qrOnly')} />
      )}
      {merchant?.fault && <Alert type="error" showIcon title={t(merchant.fault)} />}
      <MerchantForm key={formKey} organisationId={organisationId} merchant={merchant} hasAppSecret={hasAppSecret} onSaved={setSelectedId} />
    </div>
  )
}

function PendingChange({ about, byName, goodUntil, approverNames, involvesMe }: Merchants['pendingChanges'][number]): ReactElement {
  const t = useT()
  const language = useLanguage()
  const approvers = new Intl.ListFormat(language, { type: 'disjunction' }).format(approverNames)
  return (
    <Alert
      type="warning"
      role="status"
      showIcon
      title={t(approvers === '' ? 'integrations.merchant.noApprover' : 'integrations.merchant.pending', { approvers })}
      description={
        <>
          <p>{t(about)}</p>
          <p>{t('integrations.merchant.pendingBy', { name: byName, time: formatDateTime(goodUntil, language) })}</p>
          {involvesMe && <Link href="/me/agreements">{t('integrations.merchant.openApproval')}</Link>}
        </>
      }
    />
  )
}

interface MerchantFormProps {
  organisationId: string
  merchant: Merchant | undefined
  hasAppSecret: boolean
  onSaved: (merchantId: string) => void
}

function MerchantForm({ organisationId, merchant, hasAppSecret, onSaved }: MerchantFormProps): ReactElement {
  const t = useT()
  const switching = useAction(putMerchant)
  const { post } = useSession()
  // System and security administrators may not read the organisation tree, so they are offered only their own committee.
  const canSearch = usePermission()('read:organisation')
  const knownCommittees = new Map([[organisationId, post?.organisationName]])
  if (merchant !== undefined) knownCommittees.set(merchant.committeeId, merchant.committeeName)
  const params = { organisationId, merchantId: merchant?.merchantId ?? '' }
  const formatFlag = (value: string) => t(value === 'true' ? 'formFields.conflict.yes' : 'formFields.conflict.no')
  const details: Partial<Record<FieldName, Partial<CredentialField<FieldName>>>> = {
    committeeId: {
      format: (id) => knownCommittees.get(id) ?? t('formFields.conflict.changed'),
      render: ({ value, onChange }) =>
        !canSearch ? (
          <Select
            value={value || null}
            options={Array.from(knownCommittees, ([key, label]) => ({ value: key, label }))}
            onChange={onChange}
          />
        ) : (
          <OrganisationField
            value={value || null}
            valueLabel={value === merchant?.committeeId ? merchant.committeeName : undefined}
            onOrganisation={(chosen) => onChange(chosen ?? '')}
          />
        ),
    },
    merchantId: { disabled: merchant !== undefined },
    apiKey: { isSecret: true },
    privateKey: { isSecret: true, isMultiline: true },
    publicKey: { isMultiline: true },
    appSecret: {
      isSecret: true,
      hint: t('integrations.merchant.appSecretHint'),
      render: ({ value, onChange }) => (
        <Input
          type="password"
          autoComplete="new-password"
          placeholder={hasAppSecret ? t('integrations.form.secretKept') : ''}
          value={value}
          onChange={({ target }) => onChange(target.value)}
        />
      ),
    },
    enabled: { isHidden: true, format: formatFlag },
    h5Enabled: {
      format: formatFlag,
      render: ({ value, onChange }) => (
        <Checkbox checked={value === 'true'} onChange={({ target }) => onChange(String(target.checked))}>
          {t('integrations.merchant.h5')}
        </Checkbox>
      ),
    },
  }
  async function save({ merchantId, ...body }: Record<FieldName, string>, version: number | undefined): Promise<void> {
    // An empty path segment would give "not found" instead of the field's error.
    await call(putMerchant, {
      params: { organisationId, merchantId: merchantId.trim() || '0' },
      body: { ...body, h5Enabled: body.h5Enabled === 'true', enabled: body.enabled !== 'false', version },
    })
    onSaved(merchantId.trim())
  }
  function toggle({ merchantId: _id, committeeName: _name, fault: _fault, enabled, ...body }: Merchant): void {
    switching.run({ params, body: { ...body, enabled: !enabled } }).catch(() => {})
  }
  return (
    <>
      {switching.problem && (
        <Alert
          type={switching.problem.code === 'AGREEMENT_NEEDED' ? 'info' : 'error'}
          showIcon
          title={switching.problem.fields[0]?.message ?? switching.problem.message}
        />
      )}
      <CredentialsForm
        fields={fieldNames.map((name) => ({
          name,
          label: t(name === 'enabled' ? 'integrations.form.enable' : `integrations.merchant.fields.${name}`),
          ...details[name],
        }))}
        saved={merchant && { ...merchant, h5Enabled: String(merchant.h5Enabled), enabled: String(merchant.enabled) }}
        version={merchant?.version}
        onSave={save}
        onTest={() => call(testMerchant, { params })}
      >
        {merchant !== undefined && (
          <Popconfirm
            title={t(merchant.enabled ? 'integrations.merchant.disableSure' : 'integrations.merchant.enableSure')}
            onConfirm={() => toggle(merchant)}
          >
            <Button loading={switching.busy}>{t(merchant.enabled ? 'integrations.form.disable' : 'integrations.form.enable')}</Button>
          </Popconfirm>
        )}
      </CredentialsForm>
    </>
  )
}
