/** Replaces the whole app until the user has changed a password that the operator issued. */
import { useState } from 'react'
import { setPassword } from '#contract/portal/identity'
import { InlineField, InlineForm } from '../../form/InlineForm.tsx'
import { useT } from '../../i18n.ts'
import { useAction } from '../../query.ts'
import '../../sign-in.css'

export function InitialPasswordPage({ onChanged, signOut }: { onChanged: () => void; signOut: () => void }) {
  const t = useT()
  const [value, setValue] = useState('')
  const [isVisible, setVisible] = useState(false)
  const setting = useAction(setPassword)
  return (
    <main className="sign-in">
      <section>
        <h1>{t('shared.password.changeInitial')}</h1>
        <p className="quiet">{t('shared.password.newHint')}</p>
        <InlineForm
          noValidate
          submitLabel={t('shared.password.save')}
          action={setting}
          onSend={() => setting.run({ body: { password: value } }).then(onChanged)}
          footer={
            <div className="sign-in-other">
              <button type="button" className="text" aria-pressed={isVisible} onClick={() => setVisible(!isVisible)}>
                {t('shared.password.show')}
              </button>
              <button type="button" className="text" onClick={signOut}>
                {t('shared.password.signOut')}
              </button>
            </div>
          }
        >
          <InlineField
            label={t('shared.password.new')}
            name="password"
            type={isVisible ? 'text' : 'password'}
            autoComplete="new-password"
            autoCapitalize="off"
            maxLength={200}
            value={value}
            onChange={setValue}
          />
        </InlineForm>
      </section>
    </main>
  )
}
