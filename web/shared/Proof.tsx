/** Asks for an SMS code or the password before a sensitive action (step-up authentication). The action then continues automatically. */
import { type FormEvent, useEffect, useId, useRef, useState } from 'react'
import { prove, requestProof } from '#contract/portal/identity'
import { provideProof } from './client.ts'
import { useT } from './i18n.ts'
import { useAction } from './query.ts'
import './proof.css'

interface Ways {
  hasPassword: boolean
  /** False on a real intranet, and while there is no SMS provider. */
  hasCodes: boolean
}

export function Proof(ways: Ways) {
  const [waiting, setWaiting] = useState<(proven: boolean) => void>()
  useEffect(() => provideProof(() => new Promise((resolve) => setWaiting(() => resolve))), [])
  if (waiting === undefined) return null
  const end = (proven: boolean) => {
    setWaiting(undefined)
    waiting(proven)
  }
  return <Question {...ways} end={end} />
}

function Question({ hasPassword, hasCodes, end }: Ways & { end: (proven: boolean) => void }) {
  const t = useT()
  const dialog = useRef<HTMLDialogElement>(null)
  const asking = useAction(requestProof)
  const proving = useAction(prove)
  const [way, setWay] = useState<'code' | 'password'>(hasCodes ? 'code' : 'password')
  const [sent, setSent] = useState<string>()
  const [secret, setSecret] = useState('')
  const id = useId()
  useEffect(() => dialog.current?.showModal(), [])

  async function submit(event: FormEvent) {
    event.preventDefault()
    if (way === 'code' && sent === undefined) {
      const { demoCode } = await asking.run({})
      setSent(demoCode === undefined ? t('shared.signIn.sent') : t('shared.signIn.demoCode', { code: demoCode }))
      setSecret(demoCode ?? '')
      return
    }
    await proving.run({ body: way === 'code' ? { code: secret } : { password: secret } })
    end(true)
  }

  const problem = proving.problem ?? asking.problem
  const isAsked = way === 'password' || sent !== undefined
  return (
    <dialog ref={dialog} className="proof" aria-labelledby={`${id}-title`} onClose={() => end(false)}>
      <form onSubmit={(event) => void submit(event).catch(() => {})} noValidate>
        <h2 id={`${id}-title`}>{t('shared.proof.title')}</h2>
        <p>{t('shared.proof.text')}</p>
        {isAsked && (
          <>
            <label htmlFor={id}>{t(way === 'code' ? 'shared.signIn.code' : 'shared.signIn.password')}</label>
            <input
              id={id}
              type={way === 'code' ? 'text' : 'password'}
              inputMode={way === 'code' ? 'numeric' : 'text'}
              autoComplete={way === 'code' ? 'one-time-code' : 'current-password'}
              maxLength={way === 'code' ? 10 : 200}
              value={secret}
              onChange={(event) => setSecret(event.target.value)}
            />
          </>
        )}
        {way === 'code' && sent !== undefined && <p role="status">{sent}</p>}
        {problem && (
          <p className="proof-problem" role="alert">
            {problem.fields[0]?.message ?? problem.message}
          </p>
        )}
        <div className="proof-acts">
          <button type="submit" className="button" disabled={asking.busy || proving.busy || (isAsked && secret === '')}>
            {t(isAsked ? 'shared.proof.go' : 'shared.signIn.ask')}
          </button>
          <button type="button" className="button outline" onClick={() => end(false)}>
            {t('shared.proof.leave')}
          </button>
        </div>
        {hasPassword && hasCodes && (
          <button
            type="button"
            className="text"
            onClick={() => {
              setWay(way === 'code' ? 'password' : 'code')
              setSecret('')
              setSent(undefined)
            }}
          >
            {t(way === 'code' ? 'shared.proof.byPassword' : 'shared.proof.byCode')}
          </button>
        )}
      </form>
    </dialog>
  )
}
