/** A form for an outside service's credentials, with a test button. Its draft stays in memory, because it holds secrets. */
import { Alert, Button, Card, Input } from 'antd'
import { type ReactElement, type ReactNode, useState } from 'react'
import type { z } from 'zod'
import type { TestResult } from '#contract/administration/integrations'
import { useT } from '../../../shared/i18n.ts'
import { useAsyncAction } from '../../../shared/query.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useMemoryDraft } from '../../../shared/form/draft.ts'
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
  render?: (props: { value: string; onChange: (value: string) => void }) => ReactElement<object>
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
  // A secret needs no label: its stored value is never loaded, so it cannot conflict.
  const labels = Object.fromEntries(
    fields
      .filter(({ isSecret }) => isSecret !== true)
      .map(({ name, label, format }) => [name, format ? { label, format: (value: unknown) => format(String(value)) } : label]),
  )

  function renderControl({ name, isSecret, isMultiline, disabled, render }: CredentialField<Name>): ReactElement<object> {
    const control = { value: valueOf(name), onChange: (value: string) => draft.change({ [name]: value }) }
    const input = {
      ...control,
      disabled,
      spellCheck: false,
      autoComplete: isSecret ? 'new-password' : 'off',
      placeholder: isSecret && saved !== undefined ? t('integrations.form.secretKept') : '',
      onChange: ({ target }: { target: { value: string } }) => control.onChange(target.value),
    }
    return (
      render?.(control) ??
      (isMultiline ? <Input.TextArea rows={3} {...input} /> : <Input type={isSecret ? 'password' : 'text'} {...input} />)
    )
  }

  const shown = fields.filter(({ isHidden }) => isHidden !== true)
  return (
    <Card>
      <Form
        className="sms-form"
        layout="compact"
        draft={draft}
        keepsDraft
        fields={Object.fromEntries(
          shown.map((each) => [each.name, { type: 'own', label: each.label, hint: each.hint, field: renderControl(each) }] as const),
        )}
        conflictLabels={labels}
        action={{ busy: saving.busy, problem: saving.problem ?? testing.problem }}
        submitLabel={t('integrations.form.save')}
        onSend={save}
        renderMore={() =>
          saved !== undefined && (
            <>
              <Button loading={testing.busy} disabled={draft.changed} onClick={() => void testing.run(undefined).catch(() => {})}>
                {t('integrations.form.test')}
              </Button>
              {children}
            </>
          )
        }
      >
        {result && <Alert type={result.ok ? 'success' : 'warning'} showIcon title={result.text} />}
      </Form>
    </Card>
  )
}
