import { Button } from 'antd'
import { removePassword, setPassword } from '#contract/portal/identity'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { Form } from '../../../ui/field/Form.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'
import { useToast } from '../../../ui/toast.tsx'

export function Password() {
  const t = useT()
  const toast = useToast()
  const { me } = useSession()
  const draft = useDraft('password', { password: '' }, ['password'])
  const setting = useAction(setPassword)
  const removing = useAction(removePassword)

  async function remove() {
    await removing.run({})
    toast(t('shared.password.removed'))
  }

  return (
    <div className="stack exact">
      <Form
        draft={draft}
        fields={{ password: { type: 'password', label: t('shared.password.new'), hint: t('shared.password.newHint'), longest: 200 } }}
        ready={draft.value.password.length >= 10}
        action={setting}
        onSend={(body) => setting.run({ body })}
        onDone={() => toast(t('shared.password.saved'))}
        submitLabel={t('shared.password.save')}
      />
      {me.hasPassword && me.zone !== 'intranet' && me.withoutSms !== true && (
        <>
          <p>{t('shared.password.has')}</p>
          <FormError problem={removing.problem} />
          <Button loading={removing.busy} onClick={() => void remove().catch(() => {})}>
            {t('shared.password.remove')}
          </Button>
        </>
      )}
    </div>
  )
}
