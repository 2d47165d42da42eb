/** The first sign-in with a printed activation code. Loaded on demand, to keep the phone's first visit small. */
import { useState } from 'react'
import { activate, activateWithPhoneKey, checkActivationCode } from '#contract/administration/activation'
import { listDemoPeople } from '#contract/portal/identity'
import { call, Problem } from './client.ts'
import { deviceId } from './device.ts'
import { parsePhoneNumber } from './digits.ts'
import { InlineField, InlineForm } from './form/InlineForm.tsx'
import { addTranslations, useT } from './i18n.ts'
import en from './administration/activation/i18n/activate.en.json'
import zh from './administration/activation/i18n/activate.zh.json'
import { BindPhone } from './portal/identity/phoneKey/BindPhone.tsx'
import { canBindHere } from './portal/identity/phoneKey/keyStore.ts'
import { useAction, useOperation } from './query.ts'

addTranslations({ activate: zh }, { activate: en })

interface ActivateProps {
  initialPhone: string
  deviceName: string
  onSignedIn: () => void
  onBack: () => void
}

const inputs = [
  { name: 'phone', label: 'shared.signIn.phone', type: 'tel', autoComplete: 'username' },
  { name: 'code', label: 'activate.code', type: 'tel', autoComplete: 'off' },
  { name: 'password', label: 'activate.password', type: 'password', autoComplete: 'new-password' },
  { name: 'again', label: 'activate.again', type: 'password', autoComplete: 'new-password' },
] as const

export function Activate({ initialPhone, deviceName, onSignedIn, onBack }: ActivateProps) {
  const t = useT()
  const [values, setValues] = useState({ phone: initialPhone, code: '', password: '', again: '' })
  const [mismatch, setMismatch] = useState<Problem>()
  const activation = useAction(activate)
  const check = useAction(checkActivationCode)
  // With phone keys, the code decides which secret the user sets.
  const hasPhoneKeys = useOperation(listDemoPeople, {}).data?.phoneKeys === true
  const [offersPhoneKey, setOffersPhoneKey] = useState<boolean>()
  const [isDeclined, setDeclined] = useState(false)
  const asksPassword = !hasPhoneKeys || offersPhoneKey !== undefined
  const { busy, problem } = asksPassword ? activation : check
  const slip = () => ({
    phone: parsePhoneNumber(values.phone),
    code: values.code.normalize('NFKC').replaceAll(/\D/g, ''),
    deviceId: deviceId(),
  })

  function finish() {
    history.replaceState(history.state, '', location.pathname)
    onSignedIn()
  }

  async function submit() {
    if (!asksPassword) return setOffersPhoneKey((await check.run({ body: slip() })).offersPhoneKey)
    const { password, again } = values
    const message = t('activate.differs')
    if (password !== again) return setMismatch(new Problem('INVALID', 0, message, [{ path: 'body.again', message }]))
    setMismatch(undefined)
    await activation.run({ body: { ...slip(), password, deviceName } })
    finish()
  }

  if (offersPhoneKey === true && canBindHere() && !isDeclined)
    return (
      <>
        <h1>{t('phoneKey.title')}</h1>
        <BindPhone
          send={(key) => call(activateWithPhoneKey, { body: { ...slip(), ...key, deviceName } })}
          onBound={finish}
          onDecline={() => setDeclined(true)}
        />
      </>
    )
  return (
    <>
      <h1>{t('activate.title')}</h1>
      <InlineForm
        noValidate
        submitLabel={t(asksPassword ? 'activate.submit' : 'activate.next')}
        action={{ busy, problem: mismatch ?? problem }}
        onSend={submit}
        footer={
          <button type="button" className="text" onClick={onBack}>
            {t('activate.back')}
          </button>
        }
      >
        {inputs
          .filter(({ type }) => asksPassword || type !== 'password')
          .map(({ label, ...input }) => (
            <InlineField
              key={label}
              label={t(label)}
              {...input}
              maxLength={200}
              value={values[input.name]}
              onChange={(typed) => setValues({ ...values, [input.name]: typed })}
            />
          ))}
        <p className="sign-in-sent">{t(offersPhoneKey === true && !isDeclined ? 'phoneKey.notHere' : 'activate.hint')}</p>
      </InlineForm>
    </>
  )
}

declare global {
  interface TranslationKeys extends KeysOf<{ activate: typeof zh }> {}
}
