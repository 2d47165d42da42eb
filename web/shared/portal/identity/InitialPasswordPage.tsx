/** Replaces the whole app until the user has changed a password that the operator issued. */
import { type FormEvent, useId, useState } from 'react'
import { setPassword } from '#contract/portal/identity'
import { useT } from '../../i18n.ts'
import { useAction } from '../../query.ts'
import '../../sign-in.css'

export function InitialPasswordPage({ onChanged, signOut }: { onChanged: () => void; signOut: () => void }) {
  const t = useT()
  const id = useId()
  const [value, setValue] = useState('')
  const [isVisible, setVisible] = useState(false)
  const setting = useAction(setPassword)
  const { problem } = setting

  async function save(event: FormEvent) {
    event.preventDefault()
    await setting.run({ body: { password: value } })
    onChanged()
  }

  return (
    <main className="sign-in">
      <section>
        <h1>{t('shared.password.changeInitial')}</h1>
        <p className="quiet">{t('shared.password.newHint')}</p>
        <form onSubmit={(event) => void save(event).catch(() => {})} noValidate>
          <label htmlFor={id}>{t('shared.password.new')}</label>
          <input
            id={id}
            type={isVisible ? 'text' : 'password'}
            autoComplete="new-password"
            autoCapitalize="off"
            maxLength={200}
            value={value}
            onChange={(event) => setValue(event.target.value)}
          />
          {problem && (
            <p className="sign-in-problem" role="alert">
              {problem.fields[0]?.message ?? problem.message}
            </p>
          )}
          <button type="submit" className="button" disabled={setting.busy}>
            {t('shared.password.save')}
          </button>
          <div className="sign-in-other">
            <button type="button" className="text" aria-pressed={isVisible} onClick={() => setVisible(!isVisible)}>
              {t('shared.password.show')}
            </button>
            <button type="button" className="text" onClick={signOut}>
              {t('shared.password.signOut')}
            </button>
          </div>
        </form>
      </section>
    </main>
  )
}
