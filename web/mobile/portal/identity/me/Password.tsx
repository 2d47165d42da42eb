/** Sets, changes or removes the user's optional password. Requires the same re-authentication as in the console. */
import { useState } from 'react'
import { removePassword, setPassword } from '#contract/portal/identity'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Field } from '../../../ui/Field.tsx'
import { Page } from '../../../ui/Page.tsx'
import { Form } from '../../../ui/form/Form.tsx'

export function Password() {
  const t = useT()
  const { me } = useSession()
  const [password, setNew] = useState('')
  const [isVisible, setVisible] = useState(false)
  const [done, setDone] = useState<'saved' | 'removed'>()
  const setting = useAction(setPassword)
  const removing = useAction(removePassword)

  async function save() {
    setDone(undefined)
    await setting.run({ body: { password } })
    setNew('')
    setDone('saved')
  }

  async function remove() {
    setDone(undefined)
    await removing.run({})
    setDone('removed')
  }

  return (
    <Page title={t('shared.signIn.password')} back="/me">
      {done !== undefined && (
        <p className="card ok-edge" role="status">
          {t(`shared.password.${done}`)}
        </p>
      )}
      <Form
        className="card"
        action={{ busy: setting.busy, problem: setting.problem ?? removing.problem }}
        ready={password.length >= 10}
        errorFields={['body.password']}
        submitLabel={t('shared.password.save')}
        onSend={save}
      >
        <Field label={t('shared.password.new')} hint={t('shared.password.newHint')} error={setting.problem?.of('body.password')}>
          {(attributes) => (
            <input
              {...attributes}
              type={isVisible ? 'text' : 'password'}
              autoComplete="new-password"
              autoCapitalize="off"
              maxLength={200}
              value={password}
              onChange={(event) => setNew(event.target.value)}
            />
          )}
        </Field>
        <label className="tick">
          <input type="checkbox" checked={isVisible} onChange={(event) => setVisible(event.target.checked)} />
          <span>{t('shared.password.show')}</span>
        </label>
      </Form>
      {me.hasPassword && me.withoutSms !== true && (
        <section className="card">
          <p>{t('shared.password.has')}</p>
          <button type="button" className="button outline wide" disabled={removing.busy} onClick={() => void remove().catch(() => {})}>
            {t('shared.password.remove')}
          </button>
        </section>
      )}
    </Page>
  )
}
