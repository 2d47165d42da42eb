/** Changes the sign-in phone number, after verifying the new number with a code. */
import { useState } from 'react'
import { changePhone, requestNewPhone } from '#contract/portal/identity'
import { parsePhoneNumber } from '../../../../shared/digits.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Field } from '../../../ui/Field.tsx'
import { Page } from '../../../ui/Page.tsx'
import { Form } from '../../../ui/form/Form.tsx'

export function NewPhone() {
  const t = useT()
  const { me } = useSession()
  const codeRequest = useAction(requestNewPhone)
  const changing = useAction(changePhone)
  const [phone, setPhone] = useState('')
  const [code, setCode] = useState('')
  const [sent, setSent] = useState<string>()
  const [done, setDone] = useState(false)
  const problem = changing.problem ?? codeRequest.problem

  async function send() {
    changing.reset()
    if (sent === undefined) {
      const { demoCode } = await codeRequest.run({ body: { phone } })
      setSent(t(demoCode === undefined ? 'mobile.newPhone.sent' : 'shared.signIn.demoCode', { code: demoCode ?? '' }))
      setCode(demoCode ?? '')
      return
    }
    await changing.run({ body: { phone, code } })
    setDone(true)
  }

  return (
    <Page title={t('mobile.newPhone.title')} back="/me">
      {done || me.withoutSms === true ? (
        <p className="card" role="status">
          {t(done ? 'mobile.newPhone.done' : 'mobile.newPhone.withoutSms')}
        </p>
      ) : (
        <Form
          className="card"
          action={{ busy: codeRequest.busy || changing.busy, problem }}
          errorFields={['body.phone', 'body.code']}
          submitLabel={t(sent === undefined ? 'shared.signIn.ask' : 'mobile.newPhone.save')}
          onSend={send}
        >
          <Field label={t('mobile.newPhone.phone')} hint={t('mobile.newPhone.hint')} error={problem?.of('body.phone')}>
            {(attributes) => (
              <input
                {...attributes}
                type="tel"
                inputMode="numeric"
                autoComplete="tel"
                value={phone}
                onChange={(event) => {
                  setPhone(parsePhoneNumber(event.target.value))
                  setSent(undefined)
                }}
              />
            )}
          </Field>
          {sent !== undefined && (
            <Field label={t('shared.signIn.code')} hint={sent} error={problem?.of('body.code')}>
              {(attributes) => (
                <input
                  {...attributes}
                  inputMode="numeric"
                  autoComplete="one-time-code"
                  maxLength={10}
                  value={code}
                  onChange={(event) => setCode(event.target.value)}
                />
              )}
            </Field>
          )}
        </Form>
      )}
    </Page>
  )
}
