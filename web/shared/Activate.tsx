/** The first sign-in with a printed activation code. Loaded on demand, to keep the phone's first visit small. */
import { type FormEvent, useId, useState } from 'react'
import { activate } from '#contract/administration/activation'
import { deviceId } from './device.ts'
import { parsePhoneNumber } from './digits.ts'
import { addTranslations, useT } from './i18n.ts'
import en from './administration/activation/i18n/activate.en.json'
import zh from './administration/activation/i18n/activate.zh.json'
import { useAction } from './query.ts'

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
  const id = useId()
  const [values, setValues] = useState({ phone: initialPhone, code: '', password: '', again: '' })
  const [differs, setDiffers] = useState(false)
  const { run, busy, problem } = useAction(activate)

  async function submit(event: FormEvent) {
    event.preventDefault()
    const { phone, code, password, again } = values
    setDiffers(password !== again)
    if (password !== again) return
    const digits = code.normalize('NFKC').replaceAll(/\D/g, '')
    await run({ body: { phone: parsePhoneNumber(phone), code: digits, password, deviceId: deviceId(), deviceName } })
    history.replaceState(history.state, '', location.pathname)
    onSignedIn()
  }

  const error = differs ? t('activate.differs') : (problem?.fields[0]?.message ?? problem?.message)
  return (
    <>
      <h1>{t('activate.title')}</h1>
      <form onSubmit={(event) => void submit(event).catch(() => {})} noValidate>
        {inputs.flatMap(({ name, label, ...input }) => [
          <label key={label} htmlFor={`${id}${name}`}>
            {t(label)}
          </label>,
          <input
            key={name}
            id={`${id}${name}`}
            {...input}
            maxLength={200}
            value={values[name]}
            aria-invalid={name === 'again' ? differs : problem?.of(`body.${name}`) !== undefined}
            onChange={(event) => setValues({ ...values, [name]: event.target.value })}
          />,
        ])}
        <p className="sign-in-sent">{t('activate.hint')}</p>
        {error !== undefined && (
          <p className="sign-in-problem" role="alert">
            {error}
          </p>
        )}
        <button type="submit" className="button" disabled={busy}>
          {t('activate.submit')}
        </button>
        <button type="button" className="text" onClick={onBack}>
          {t('activate.back')}
        </button>
      </form>
    </>
  )
}

declare global {
  interface TranslationKeys extends KeysOf<{ activate: typeof zh }> {}
}
