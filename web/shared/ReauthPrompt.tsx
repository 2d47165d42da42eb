/** Asks for an SMS code, the password or the PIN before a sensitive action (step-up authentication). The action then continues automatically. */
import { lazy, Suspense, useContext, useEffect, useId, useRef, useState } from 'react'
import { prove, requestProof } from '#contract/portal/identity'
import { call, type Input, registerReauthPrompt } from './client.ts'
import { InlineForm } from './form/InlineForm.tsx'
import { useT } from './i18n.ts'
import { CredentialField } from './portal/identity/CredentialField.tsx'
import { useProofAction } from './portal/identity/useProofAction.ts'
import { SessionContext } from './sessionContext.ts'
import './proof.css'

const PhoneKeyDialog = lazy(async () => ({ default: (await import('./portal/identity/phoneKey/PhoneKeyDialog.tsx')).PhoneKeyDialog }))

interface AuthMethods {
  hasPassword: boolean
  /** False on a real intranet, and while there is no SMS provider. */
  hasCodes: boolean
}

export function ReauthPrompt(methods: AuthMethods) {
  const hasPhoneKey = useContext(SessionContext)?.me.phoneKey === 'THIS_DEVICE'
  const [waiting, setWaiting] = useState<(proven: boolean) => void>()
  useEffect(() => registerReauthPrompt(() => new Promise((resolve) => setWaiting(() => resolve))), [])
  if (waiting === undefined) return null
  const end = (proven: boolean) => {
    setWaiting(undefined)
    waiting(proven)
  }
  return <Suspense>{hasPhoneKey ? <PhoneKeyDialog end={end} /> : <ReauthDialog {...methods} end={end} />}</Suspense>
}

function ReauthDialog({ hasPassword, hasCodes, end }: AuthMethods & { end: (proven: boolean) => void }) {
  const t = useT()
  const dialog = useRef<HTMLDialogElement>(null)
  const codeRequest = useProofAction(() => call(requestProof, {}))
  const verification = useProofAction((input: Input<typeof prove>) => call(prove, input))
  const [method, setMethod] = useState<'code' | 'password'>(hasCodes ? 'code' : 'password')
  const [sent, setSent] = useState<string>()
  const [secret, setSecret] = useState('')
  const id = useId()
  useEffect(() => dialog.current?.showModal(), [])

  async function submit() {
    if (method === 'code' && sent === undefined) {
      const { demoCode } = await codeRequest.run()
      setSent(demoCode === undefined ? t('shared.signIn.sent') : t('shared.signIn.demoCode', { code: demoCode }))
      setSecret(demoCode ?? '')
      return
    }
    await verification.run({ body: method === 'code' ? { code: secret } : { password: secret } })
    end(true)
  }

  function switchMethod() {
    setMethod(method === 'code' ? 'password' : 'code')
    setSecret('')
    setSent(undefined)
  }

  const problem = verification.problem ?? codeRequest.problem
  const showsInput = method === 'password' || sent !== undefined
  return (
    <dialog ref={dialog} className="proof" aria-labelledby={`${id}-title`} onClose={() => end(false)}>
      <InlineForm
        noValidate
        submitLabel={t(showsInput ? 'shared.proof.go' : 'shared.signIn.ask')}
        cancel={{ label: t('shared.proof.leave'), onClick: () => end(false) }}
        action={{ busy: codeRequest.busy || verification.busy, problem }}
        ready={!showsInput || secret !== ''}
        onSend={submit}
        footer={
          hasPassword &&
          hasCodes && (
            <button type="button" className="text" onClick={switchMethod}>
              {t(method === 'code' ? 'shared.proof.byPassword' : 'shared.proof.byCode')}
            </button>
          )
        }
      >
        <h2 id={`${id}-title`}>{t('shared.proof.title')}</h2>
        <p>{t('shared.proof.text')}</p>
        {showsInput && <CredentialField method={method} value={secret} onChange={setSecret} />}
        {method === 'code' && sent !== undefined && <p role="status">{sent}</p>}
      </InlineForm>
    </dialog>
  )
}
