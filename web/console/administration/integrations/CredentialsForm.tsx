/** A form for an outside service's credentials, with a test button. Unlike the standard form it keeps no draft, because it holds secrets. */
import { Alert, Button, Card, Flex, Form, Input } from 'antd'
import { type ReactElement, type ReactNode, useId, useState } from 'react'
import type { z } from 'zod'
import type { TestResult } from '#contract/administration/integrations'
import { EditConflict } from '../../../shared/form/EditConflict.tsx'
import { useT } from '../../../shared/i18n.ts'
import { useAsyncAction } from '../../../shared/query.ts'
import { useMemoryDraft } from '../../ui/field/useMemoryDraft.ts'
import '../sms/sms.css'

export interface CredentialField<Name extends string> {
  name: Name
  label: string
  hint?: string
  /** It is never shown again. Left empty, the stored value is kept. */
  isSecret?: boolean
  isMultiline?: boolean
  disabled?: boolean
  /** Words the value in a conflict with another user's edit. */
  format?: (value: string) => string
  /** The form does not show it, but sends it and names it in a conflict. */
  isHidden?: boolean
  /** Replaces the text input. */
  render?: (props: { id: string; value: string; onChange: (value: string) => void }) => ReactNode
}

interface CredentialsFormProps<Name extends string> {
  fields: readonly CredentialField<Name>[]
  saved: Partial<Record<Name, string>> | undefined
  /** The version of `saved`; undefined for a new record. */
  version: number | undefined
  /** Gets the values without the empty secrets, and the version that the user started from. */
  onSave: (values: Record<Name, string>, version: number | undefined) => Promise<unknown>
  onTest: () => Promise<z.output<typeof TestResult>>
  /** More buttons, once it is saved. */
  children?: ReactNode
}

export function CredentialsForm<Name extends string>({
  fields,
  saved,
  version,
  onSave,
  onTest,
  children,
}: CredentialsFormProps<Name>): ReactElement {
  const t = useT()
  const formId = useId()
  const draft = useMemoryDraft<Record<string, string | number | undefined>>({
    ...Object.fromEntries(fields.map(({ name }) => [name, saved?.[name] ?? ''])),
    version,
  })
  const [result, setResult] = useState<{ ok: boolean; text: string }>()
  const valueOf = (name: Name): string => String(draft.value[name])
  const saving = useAsyncAction(async () => {
    setResult(undefined)
    const filled = fields.filter(({ name, isSecret }) => isSecret !== true || valueOf(name) !== '')
    await onSave(
      Object.fromEntries(filled.map(({ name }) => [name, valueOf(name)])) as Record<Name, string>,
      draft.value['version'] as number | undefined,
    )
  })
  const testing = useAsyncAction(async () => {
    setResult(undefined)
    const { ok, explanation, providerCode } = await onTest()
    setResult({ ok, text: `${t(explanation)} ${providerCode && t('integrations.form.code', { code: providerCode })}` })
  })
  async function save(): Promise<void> {
    await saving.run(undefined)
    draft.clear()
    setResult({ ok: true, text: t('integrations.form.saved') })
  }
  const problem = saving.problem ?? testing.problem
  // A secret needs no label: its stored value is never loaded, so it cannot conflict.
  const labels = Object.fromEntries(
    fields
      .filter(({ isSecret }) => isSecret !== true)
      .map(({ name, label, format }) => [name, format ? { label, format: (value: unknown) => format(String(value)) } : label]),
  )

  function renderField({ name, label, hint, isSecret, isMultiline, disabled, render }: CredentialField<Name>): ReactElement {
    const help = saving.problem?.of(`body.${name}`) ?? saving.problem?.of(`path.${name}`)
    const control = { id: `${formId}${name}`, value: valueOf(name), onChange: (value: string) => draft.change({ [name]: value }) }
    const input = {
      ...control,
      disabled,
      spellCheck: false,
      autoComplete: isSecret ? 'new-password' : 'off',
      placeholder: isSecret && saved !== undefined ? t('integrations.form.secretKept') : '',
      onChange: ({ target }: { target: { value: string } }) => control.onChange(target.value),
    }
    return (
      <Form.Item key={name} label={label} extra={hint} htmlFor={control.id} {...(help !== undefined && { help, validateStatus: 'error' })}>
        {render?.(control) ??
          (isMultiline ? <Input.TextArea rows={3} {...input} /> : <Input type={isSecret ? 'password' : 'text'} {...input} />)}
      </Form.Item>
    )
  }

  return (
    <Card>
      <Form layout="vertical" onFinish={() => void save().catch(() => {})}>
        <div className="sms-fields">{fields.filter(({ isHidden }) => isHidden !== true).map(renderField)}</div>
        <Flex vertical gap={12}>
          <EditConflict edit={draft} labels={labels} problem={problem}>
            {problem && <Alert type={problem.code === 'AGREEMENT_NEEDED' ? 'info' : 'error'} showIcon title={problem.message} />}
          </EditConflict>
          {result && <Alert type={result.ok ? 'success' : 'warning'} showIcon title={result.text} />}
          <Flex gap={8} wrap>
            <Button type="primary" htmlType="submit" loading={saving.busy}>
              {t('integrations.form.save')}
            </Button>
            {saved !== undefined && (
              <>
                <Button loading={testing.busy} disabled={draft.changed} onClick={() => void testing.run(undefined).catch(() => {})}>
                  {t('integrations.form.test')}
                </Button>
                {children}
              </>
            )}
          </Flex>
        </Flex>
      </Form>
    </Card>
  )
}
