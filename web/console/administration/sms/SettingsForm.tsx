/** Provider, credentials and template ids. The stored secret is never shown. */
import { Alert, Button, Card, Checkbox, Collapse, Input, Popconfirm, Radio } from 'antd'
import { useState } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { type getSmsSettings, putSmsSettings, registeredTemplates, removeSmsSettings, smsProviders } from '#contract/administration/sms'
import { hasLink, type RegisteredTemplate, smsTemplates, templateText } from '#contract/administration/smsTemplates'
import type { ConflictLabels } from '../../../shared/form/EditConflict.tsx'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { Field } from '../../ui/field/Field.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useMemoryDraft } from '../../../shared/form/draft.ts'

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
  const edit = useMemoryDraft({ ...draftOf(settings?.provider ?? 'MAS', settings), version })
  const { value: draft, change } = edit
  const [isSaved, setSaved] = useState(false)
  const saving = useAction(putSmsSettings)
  const removing = useAction(removeSmsSettings)
  const { provider } = draft
  // The provider sends the registered text, so the choice takes effect only with other template ids.
  const needsNewTemplates =
    (draft.isLinkFree ?? false) !== (settings?.isLinkFree ?? false) &&
    registeredTemplates.some((name) => hasLink(name) && draft.templateIds[name] && draft.templateIds[name] === settings?.templateIds[name])

  async function save() {
    const { secret, ...rest } = draft
    await saving.run({ params, body: secret === '' ? rest : draft })
    edit.clear()
    setSaved(true)
  }

  const field = (name: TextField, label: string, hint?: string) =>
    ({
      type: 'own',
      label,
      hint,
      field: (
        <Input
          type={name === 'secret' ? 'password' : 'text'}
          autoComplete={name === 'secret' ? 'new-password' : 'off'}
          placeholder={name === 'secret' && provider === settings?.provider && provider !== 'GATEWAY' ? t('sms.secretKept') : ''}
          value={draft[name]}
          onChange={(event) => change({ [name]: event.target.value })}
        />
      ),
    }) as const

  const labelOf = (name: TextField) => t(dynamicKey(`sms.fields.${provider}.${name}`))
  const conflictLabels: ConflictLabels<typeof draft> = {
    secret: false,
    provider: { label: t('sms.provider'), format: (value) => t(smsProviders.words[value]) },
    isLinkFree: t('sms.linkFree.label'),
    templateIds: {
      label: t('sms.templates'),
      format: (ids) => registeredTemplates.flatMap((name) => (ids[name] ? `${t(smsTemplates.words[name])} ${ids[name]}` : [])).join('\n'),
    },
  }

  const templates = (
    <>
      <p className="quiet">{t(provider === 'MAS' ? 'sms.templatesOptional' : 'sms.templatesNeeded')}</p>
      <fieldset>
        {registeredTemplates.map((template) => (
          <Field
            key={template}
            label={t(smsTemplates.words[template])}
            hint={textToRegister(template, draft, site)}
            error={saving.problem?.of(`body.templateIds.${template}`)}
          >
            <Input
              placeholder={t('sms.templateId')}
              value={draft.templateIds[template] ?? ''}
              onChange={(event) => change({ templateIds: { ...draft.templateIds, [template]: event.target.value } })}
            />
          </Field>
        ))}
      </fieldset>
    </>
  )

  const providers = (
    <Radio.Group
      aria-label={t('sms.provider')}
      value={provider}
      options={smsProviders.map((value) => ({ value, label: t(smsProviders.words[value]) }))}
      onChange={(event) => {
        saving.reset()
        change(draftOf(event.target.value as Provider, settings))
      }}
    />
  )

  return (
    <Card>
      <Form
        className="sms-form"
        layout="compact"
        draft={edit}
        keepsDraft
        intro={
          <Field label={t('sms.provider')} group>
            {providers}
          </Field>
        }
        fields={{
          endpoint: field('endpoint', t('sms.endpoint'), t(`sms.endpointHint.${provider}`)),
          certificateSha256: field('certificateSha256', t('sms.certificate'), t('sms.certificateHint')),
          ...Object.fromEntries(forms[provider].fields.map((name) => [name, field(name, labelOf(name))])),
        }}
        conflictLabels={conflictLabels}
        action={{ busy: saving.busy, problem: saving.problem ?? removing.problem }}
        submitLabel={t('sms.save')}
        onSend={save}
        renderMore={() => (
          <>
            {settings !== null && (
              <Popconfirm title={t('sms.removeSure')} onConfirm={() => void removing.run({ params }).catch(() => {})}>
                <Button loading={removing.busy}>{t('sms.remove')}</Button>
              </Popconfirm>
            )}
            <span className="quiet">{t('sms.saveHint')}</span>
          </>
        )}
      >
        <div className="field">
          <Checkbox checked={draft.isLinkFree === true} onChange={({ target }) => change({ isLinkFree: target.checked })}>
            {t('sms.linkFree.label')}
          </Checkbox>
          <p className="hint">{t('sms.linkFree.hint')}</p>
        </div>
        {needsNewTemplates && <Alert type="warning" showIcon title={t('sms.linkFree.register')} />}
        {provider !== 'GATEWAY' && (
          <Collapse
            key={provider}
            defaultActiveKey={provider === 'MAS' || settings?.provider === provider ? [] : ['templates']}
            items={[{ key: 'templates', label: t('sms.templates'), children: templates }]}
          />
        )}
        {isSaved && !edit.changed && settings !== null && <Alert type="success" showIcon title={t('sms.saved')} />}
      </Form>
    </Card>
  )
}
