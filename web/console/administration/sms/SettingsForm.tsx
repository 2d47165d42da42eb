/** Provider, credentials and template ids. The stored secret is never shown. */
import { Alert, Button, Card, Checkbox, Collapse, Flex, Form, Input, Popconfirm, Radio } from 'antd'
import { useId, useState } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { type getSmsSettings, putSmsSettings, registeredTemplates, removeSmsSettings, smsProviders } from '#contract/administration/sms'
import { hasLink, type RegisteredTemplate, smsTemplates, templateText } from '#contract/administration/smsTemplates'
import { type ConflictLabels, EditConflict } from '../../../shared/form/EditConflict.tsx'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useMemoryDraft } from '../../ui/field/useMemoryDraft.ts'

type Overview = ReturnsOf<typeof getSmsSettings>
type Draft = NonNullable<Overview['settings']> & { secret: string }
type Provider = Draft['provider']
type TextField = Exclude<keyof Draft, 'provider' | 'templateIds' | 'isLinkFree'>

const forms: Record<Provider, { fields: TextField[]; defaults?: Partial<Draft> }> = {
  MAS: { fields: ['customer', 'account', 'secret', 'signature'] },
  ALIYUN: { fields: ['account', 'secret', 'signature'], defaults: { endpoint: 'https://dysmsapi.aliyuncs.com' } },
  TENCENT: {
    fields: ['account', 'secret', 'customer', 'region', 'signature'],
    defaults: { endpoint: 'https://sms.tencentcloudapi.com', region: 'ap-guangzhou' },
  },
  GATEWAY: { fields: ['secret', 'signature'] },
}

function draftOf(provider: Provider, saved: Overview['settings']): Draft {
  if (saved?.provider === provider) return { ...saved, secret: '' }
  const empty = { endpoint: '', account: '', secret: '', customer: '', signature: '', region: '', certificateSha256: '', templateIds: {} }
  return { provider, ...empty, isLinkFree: saved?.isLinkFree ?? false, ...forms[provider].defaults }
}

/** The text to register: Tencent numbers its variables, the others name them. */
function textToRegister(template: RegisteredTemplate, { provider, isLinkFree = false }: Draft, site: string): string {
  let position = 0
  return templateText(template, isLinkFree).replaceAll(/\{(\w+)\}/g, (place, name) => {
    if (name === 'site') return site
    position += 1
    return provider === 'TENCENT' ? `{${position}}` : provider === 'ALIYUN' ? `$${place}` : place
  })
}

export function SettingsForm({
  params,
  overview: { settings, version, site },
}: {
  params: { organisationId: string }
  overview: Overview
}) {
  const t = useT()
  const id = useId()
  const edit = useMemoryDraft({ ...draftOf(settings?.provider ?? 'MAS', settings), version })
  const draft = edit.value
  const [isSaved, setSaved] = useState(false)
  const saving = useAction(putSmsSettings)
  const removing = useAction(removeSmsSettings)
  const { provider } = draft
  const problem = saving.problem ?? removing.problem
  // The provider sends the registered text, so the choice takes effect only with other template ids.
  const needsNewTemplates =
    (draft.isLinkFree ?? false) !== (settings?.isLinkFree ?? false) &&
    registeredTemplates.some((name) => hasLink(name) && draft.templateIds[name] && draft.templateIds[name] === settings?.templateIds[name])

  function change(part: Partial<Draft>) {
    edit.change(part)
    setSaved(false)
  }

  async function save() {
    const { secret, ...rest } = draft
    await saving.run({ params, body: secret === '' ? rest : draft })
    edit.clear()
    setSaved(true)
  }

  function item(path: string) {
    const help = saving.problem?.of(`body.${path}`)
    return { htmlFor: `${id}${path}`, ...(help === undefined ? {} : { help, validateStatus: 'error' as const }) }
  }

  const field = (name: TextField, label: string, hint?: string) => (
    <Form.Item key={name} label={label} extra={hint} {...item(name)}>
      <Input
        id={`${id}${name}`}
        type={name === 'secret' ? 'password' : 'text'}
        autoComplete={name === 'secret' ? 'new-password' : 'off'}
        placeholder={name === 'secret' && provider === settings?.provider && provider !== 'GATEWAY' ? t('sms.secretKept') : ''}
        value={draft[name]}
        onChange={(event) => change({ [name]: event.target.value })}
      />
    </Form.Item>
  )

  const labelOf = (name: TextField) => t(dynamicKey(`sms.fields.${provider}.${name}`))
  const conflictLabels: ConflictLabels<typeof draft> = {
    ...Object.fromEntries(forms[provider].fields.filter((name) => name !== 'secret').map((name) => [name, labelOf(name)])),
    provider: { label: t('sms.provider'), format: (value) => t(smsProviders.words[value]) },
    endpoint: t('sms.endpoint'),
    certificateSha256: t('sms.certificate'),
    isLinkFree: t('sms.linkFree.label'),
    templateIds: {
      label: t('sms.templates'),
      format: (ids) => registeredTemplates.flatMap((name) => (ids[name] ? `${t(smsTemplates.words[name])} ${ids[name]}` : [])).join('\n'),
    },
  }

  const templates = (
    <>
      <p className="quiet">{t(provider === 'MAS' ? 'sms.templatesOptional' : 'sms.templatesNeeded')}</p>
      <div className="sms-fields">
        {registeredTemplates.map((template) => (
          <Form.Item
            key={template}
            label={t(smsTemplates.words[template])}
            extra={textToRegister(template, draft, site)}
            {...item(`templateIds.${template}`)}
          >
            <Input
              id={`${id}templateIds.${template}`}
              placeholder={t('sms.templateId')}
              value={draft.templateIds[template] ?? ''}
              onChange={(event) => change({ templateIds: { ...draft.templateIds, [template]: event.target.value } })}
            />
          </Form.Item>
        ))}
      </div>
    </>
  )

  return (
    <Card>
      <Form layout="vertical" onFinish={() => void save().catch(() => {})}>
        <Form.Item label={t('sms.provider')}>
          <Radio.Group
            value={provider}
            options={smsProviders.map((value) => ({ value, label: t(smsProviders.words[value]) }))}
            onChange={(event) => {
              saving.reset()
              change(draftOf(event.target.value as Provider, settings))
            }}
          />
        </Form.Item>
        <div className="sms-fields">
          {field('endpoint', t('sms.endpoint'), t(`sms.endpointHint.${provider}`))}
          {field('certificateSha256', t('sms.certificate'), t('sms.certificateHint'))}
          {forms[provider].fields.map((name) => field(name, labelOf(name)))}
        </div>
        <Form.Item extra={t('sms.linkFree.hint')}>
          <Checkbox checked={draft.isLinkFree === true} onChange={({ target }) => change({ isLinkFree: target.checked })}>
            {t('sms.linkFree.label')}
          </Checkbox>
        </Form.Item>
        <Flex vertical gap={12}>
          {needsNewTemplates && <Alert type="warning" showIcon title={t('sms.linkFree.register')} />}
          {provider !== 'GATEWAY' && (
            <Collapse
              key={provider}
              defaultActiveKey={provider === 'MAS' || settings?.provider === provider ? [] : ['templates']}
              items={[{ key: 'templates', label: t('sms.templates'), children: templates }]}
            />
          )}
          <EditConflict edit={edit} labels={conflictLabels} problem={problem}>
            {problem && <Alert type="error" showIcon title={problem.message} />}
          </EditConflict>
          {isSaved && settings !== null && <Alert type="success" showIcon title={t('sms.saved')} />}
          <Flex gap={8} align="center" wrap>
            <Button type="primary" htmlType="submit" loading={saving.busy}>
              {t('sms.save')}
            </Button>
            {settings !== null && (
              <Popconfirm title={t('sms.removeSure')} onConfirm={() => void removing.run({ params }).catch(() => {})}>
                <Button loading={removing.busy}>{t('sms.remove')}</Button>
              </Popconfirm>
            )}
            <span className="quiet">{t('sms.saveHint')}</span>
          </Flex>
        </Flex>
      </Form>
    </Card>
  )
}
